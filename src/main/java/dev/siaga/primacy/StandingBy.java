package dev.siaga.primacy;

import dev.siaga.engine.Engines;
import dev.siaga.estate.EstateState;
import dev.siaga.fence.Guard;
import dev.siaga.fence.Permits;
import dev.siaga.rules.failover.fencing.AgentFence;
import dev.siaga.rules.failover.fencing.Fence;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Timing;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Optional;

/**
 * The permit of a city on its way down: ended, then one to stand by, and none to lead while its data is cloned again. Each step answers whether it
 * took effect. Safe to repeat, and safe when two replicas do them at once.
 */
@Singleton
public class StandingBy {
    private final Permits permits;
    private final Guard guard;
    private final Engines engines;

    public StandingBy(Permits permits, Guard guard, Engines engines) {
        this.permits = permits;
        this.guard = guard;
        this.engines = engines;
    }

    /** Rewrites the permit as ended, early enough that also a member whose clock is behind may not renew from now on, and as closed. */
    public boolean stepDown(EstateState estate, long epoch, Reason reason) {
        Permits.Stored stored = PermitRequest.timed(estate, () -> permits.read(estate.key()));
        Instant now = estate.clock().now();
        if (!(stored.permit() instanceof Permit.Primary held) || held.epoch() != epoch || held.endedAt(now)) {
            return false;
        }
        Permit.Primary ended =
                new Permit.Primary(epoch, now.minus(estate.estate().timing().margin()), true, held.member());
        boolean done = PermitRequest.timed(estate, () -> write(estate, stored, ended));
        if (done) {
            estate.permitSealed(ended, held);
            if (reason == Reason.DATABASE_DOWN) {
                estate.lastReign().gaveUp(epoch);
            }
        }
        return done;
    }

    /**
     * Has the API server keep this city on standby, before a planned move makes it one: nobody can undo that then, and no time is lost with it while no city writes.
     * Answers whether it does so by now.
     */
    public boolean willStay(EstateState estate, long epoch, Instant move) {
        if (estate.permit() instanceof Permit.Primary known && known.handing().equals(Optional.of(move))) {
            return estate.permitSight().keptOnStandby(estate.clock().now());
        }
        rewrite(estate, epoch, Optional.of(move));
        return false;
    }

    /** Whether the API server lets this city follow another one: it refuses that while the permit is open, though it has run out, for it has no clock. */
    public boolean mayTurn(EstateState estate) {
        return !(estate.permit() instanceof Permit.Primary last)
                || last.closed()
                || permits.seal(estate, permits.read(estate.key()));
    }

    /** Lets the city leave standby again: the planned move is over, and it goes on as primary. */
    public void mayLeave(EstateState estate, long epoch) {
        rewrite(estate, epoch, Optional.empty());
    }

    private void rewrite(EstateState estate, long epoch, Optional<Instant> move) {
        Permits.Stored stored = permits.read(estate.key());
        if (stored.permit() instanceof Permit.Primary held
                && held.epoch() == epoch
                && !held.closed()
                && !held.endedAt(estate.clock().now())
                && !held.handing().equals(move)) {
            write(estate, stored, held.handing(move));
        }
    }

    /** Says that this city's data is made anew: until it is a standby again, no member may hold the lock. */
    public boolean reclone(EstateState estate, FailoverDecision.Reclone decision) {
        long epoch = decision.epoch();
        Permits.Stored stored = permits.read(estate.key());
        if (stored.permit() instanceof Permit.Recloning) {
            return true;
        }
        Permit last = stored.permit() instanceof Permit.Absent ? estate.permit().lastKnown() : stored.permit();
        boolean due = switch (last) {
            case Permit.Recloning _, Permit.Absent _ -> true;
            case Permit.Primary held ->
                held.epoch() < epoch && held.endedAt(estate.clock().now());
            case Permit.Standby standby ->
                standby.epoch() < epoch || standby.epoch() == epoch && anew(estate, decision);
        };
        return due && write(estate, stored, new Permit.Recloning(epoch, decision.olderThan()));
    }

    /**
     * A fork is told before a city follows, but removed WAL, a diverged standby and a failed start also afterwards. So its permit doesn't show whether it was
     * cloned since, as by another replica while this one slept: only a decision of this moment counts.
     */
    private static boolean anew(EstateState estate, FailoverDecision.Reclone decision) {
        return EnumSet.of(Reason.WAL_REMOVED, Reason.DIVERGED, Reason.START_FAILED)
                        .contains(decision.reason())
                && decision.olderThan().isAfter(estate.clock().now());
    }

    /**
     * Lets Patroni keep its lock as a standby leader, for good: over a permit that has ended, of a city whose members have all been seen in
     * recovery behind a standby configuration. What another replica has begun to make anew only {@link #recloned} ends. In a planned move the permit is still renewed, and no city writes: if a renewal comes
     * between the two steps of this, it is done again at once.
     */
    public boolean markStandby(EstateState estate, long epoch) {
        Optional<Instant> move = keepingMove(estate);
        return markStandby(estate, epoch, move) || move.isPresent() && markStandby(estate, epoch, move);
    }

    /** @param move since when nobody can undo what makes this city a standby: as long as the permit names it */
    private boolean markStandby(EstateState estate, long epoch, Optional<Instant> move) {
        Permits.Stored stored = permits.read(estate.key());
        if (stored.permit() instanceof Permit.Primary former && former.epoch() < epoch && !former.closed()) {
            // An operator that slept may still have the promotion on its way, and a permit to stand by would guard it.
            permits.seal(estate, stored);
            return false;
        }
        if (stored.permit().epoch() > epoch) {
            return false;
        }
        boolean due = switch (stored.permit()) {
            case Permit.Recloning _ -> false;
            case Permit.Primary held
            when !held.endedAt(estate.clock().now()) ->
                held.epoch() == epoch && move.isPresent() && held.handing().equals(move);
            case Permit.Primary held ->
                held.epoch() < epoch ? settled(estate) || launchersRefuse(estate, held) : standsByForGood(estate);
            case Permit.Standby _, Permit.Absent _ -> true;
        };
        return due && standby(estate, stored, epoch);
    }

    /** The same, once all of the city's data has been made anew. */
    public boolean recloned(EstateState estate, long epoch) {
        Permits.Stored stored = permits.read(estate.key());
        boolean done = stored.permit() instanceof Permit.Recloning
                && stored.permit().epoch() <= epoch
                && standby(estate, stored, epoch);
        if (done) {
            estate.replication().stalls().recloned();
        }
        return done;
    }

    private boolean standby(EstateState estate, Permits.Stored stored, long epoch) {
        boolean done = write(estate, stored, new Permit.Standby(epoch));
        if (done) {
            guard.ensureIfDue(estate);
        }
        return done;
    }

    /**
     * A member of a city without a leader may have read the configuration before it said standby, and its wish for the lock be on its way: the
     * permit to stand by would grant it, and the member promote itself. Within the grace such a wish has come to its end.
     */
    private static boolean settled(EstateState estate) {
        return estate.members().standingByFor().compareTo(grace(estate)) >= 0;
    }

    /**
     * Such a member may get the lock, but its launcher refuses the promotion. An agent may have read the permit just before its early end,
     * so that deadline must have passed too.
     */
    private boolean launchersRefuse(EstateState estate, Permit.Primary ended) {
        Timing timing = estate.estate().timing();
        Instant stopped =
                ended.until().plus(timing.lease()).plus(timing.guardedGrace(timing.lock(estate.observation())));
        return estate.agentFence() instanceof AgentFence.Guarded
                && estate.members().agents().allExpired()
                && estate.clock().now().isAfter(stopped)
                && standsByForGood(estate);
    }

    private static Duration grace(EstateState estate) {
        return estate.estate().timing().demotionGrace(estate.observation());
    }

    /** How long this decision's act may wait when all is well: only a city that was primary in an earlier epoch has to be {@link #settled}. */
    static Duration plannedWait(EstateState estate, FailoverDecision decision) {
        return decision instanceof FailoverDecision.MarkStandby mark
                        && estate.permit() instanceof Permit.Primary former
                        && former.epoch() < mark.epoch()
                ? grace(estate)
                : Duration.ZERO;
    }

    /**
     * A holder may leave standby until its permit is closed, and the API server has taken notice of that: what was seen before may be undone, and
     * Patroni's members may answer with what they read before.
     */
    private boolean standsByForGood(EstateState estate) {
        return estate.permitSight().closedFor().compareTo(Fence.ADMISSION_LAG) >= 0
                && engines.of(estate).configuredAsStandby(estate.local());
    }

    /** When the planned move began that keeps this city on standby. What was seen before the API server did so may have been undone. */
    private Optional<Instant> keepingMove(EstateState estate) {
        return estate.permit() instanceof Permit.Primary handing
                        && estate.observation() instanceof Observation.Observed seen
                        && estate.permitSight().keptOnStandby(seen.at())
                        && engines.of(estate).configuredAsStandby(estate.local())
                ? handing.handing()
                : Optional.empty();
    }

    /** Writes the next permit over the one that was read, and makes it the one this replica goes by; false when another wrote first. */
    private boolean write(EstateState estate, Permits.Stored stored, Permit next) {
        boolean done = permits.replace(
                estate.key(),
                estate.self().name(),
                stored,
                next,
                estate.estate().timing().permit());
        if (done) {
            estate.permitSeen(next);
        }
        return done;
    }
}
