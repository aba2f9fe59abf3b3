package dev.siaga.rules.failover.model;

import java.time.Instant;
import java.util.Optional;

/**
 * What the Lease in the city's own Kubernetes API says: the one thing by which the API server lets Patroni renew its leader lock or not.
 * An ended permit is never revived under its epoch: another city may already count on it.
 */
public sealed interface Permit {
    /** {@code former}: what this replica saw before somebody deleted it. Nothing is allowed by that, but it tells whose log the city's data is. */
    record Absent(Optional<Permit> former) implements Permit {
        /** Of a city that never had one, as far as this replica knows. */
        public Absent() {
            this(Optional.empty());
        }
    }

    record Standby(long epoch) implements Permit {}

    /**
     * The data of this city can't follow the epoch's holder, and what was there at {@code until} is made anew: no member may hold the lock
     * meanwhile.
     */
    record Recloning(long epoch, Instant until) implements Permit {}

    /**
     * {@code closed}: its city has ended it for good, and the API server neither lets a lock be renewed nor the city leave standby by it.
     * {@code member}: the only one that may hold the lock, where commits wait for other cities: another member of this one may lack what they have.
     * {@code handing}: when the planned move was begun for whose sake the API server doesn't let the city leave standby, once it stands by.
     */
    record Primary(long epoch, Instant until, boolean closed, Optional<String> member, Optional<Instant> handing)
            implements Permit {
        public Primary(long epoch, Instant until, boolean closed, Optional<String> member) {
            this(epoch, until, closed, member, Optional.empty());
        }

        public Primary(long epoch, Instant until, boolean closed) {
            this(epoch, until, closed, Optional.empty());
        }

        /** One that runs, or has run out. */
        public Primary(long epoch, Instant until) {
            this(epoch, until, false);
        }

        /** The same for a planned move, or for none. */
        public Primary handing(Optional<Instant> move) {
            return new Primary(epoch, until, closed, member, move);
        }

        /** When the session's renewal was sent from which it is counted. */
        public Instant renewedAt(Timing timing) {
            return until.minus(timing.permit());
        }

        public boolean endedAt(Instant now) {
            return !now.isBefore(until);
        }
    }

    /** The permit, or the one that was deleted. */
    default Permit lastKnown() {
        return this instanceof Absent absent ? absent.former().orElse(this) : this;
    }

    /** What is there once this one is deleted. */
    default Absent deleted() {
        return this instanceof Absent absent ? absent : new Absent(Optional.of(this));
    }

    /** The epoch the permit speaks of; zero when there is none. */
    default long epoch() {
        return switch (this) {
            case Absent _ -> 0;
            case Standby s -> s.epoch;
            case Recloning r -> r.epoch;
            case Primary p -> p.epoch;
        };
    }
}
