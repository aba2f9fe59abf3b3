package dev.siaga.rules.failover.model;

import dev.siaga.rules.words.City;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** What a majority of the quorum said at the last look. */
public sealed interface Quorum {

    /** Whether an operator that has just started can't know yet if it answers and takes writes. Nobody is elected meanwhile, but that is no news. */
    default boolean untried() {
        return false;
    }

    /**
     * Nobody can be elected, for how long: no majority answers, or it answers and takes nothing that this city writes. What it says of the others is
     * old then, for they may be refused as well.
     */
    record Unreachable(String why, Duration since, Reason reason, boolean untried) implements Quorum {
        public Unreachable(String why, Duration since, boolean untried) {
            this(why, since, Reason.QUORUM_UNREACHABLE, untried);
        }

        /** What is wrong, in a few words. */
        public String fault() {
            return switch (reason) {
                case QUORUM_FULL -> "the quorum has no space left and takes no writes";
                case QUORUM_REFUSES -> "the quorum answers, and doesn't take what this city writes";
                default -> "no majority of the quorum answers";
            };
        }
    }

    /**
     * One linearizable read of the estate. Both durations count on this operator's own clock: {@code holderGoneFor} since it first saw
     * the epoch's holder missing, zero while there is one; {@code lastRenewalSeen} since it first saw the epoch's record as it is now.
     *
     * @param reportable the last position of the primary that a city in step with it has had the time to report
     */
    record Reachable(
            Optional<Holder> holder,
            Optional<EpochRecord> epoch,
            Map<City, Heartbeat> heartbeats,
            Duration holderGoneFor,
            Duration lastRenewalSeen,
            View view,
            Optional<Lsn> reportable)
            implements Quorum {

        /** Whether a city holds primacy. */
        public boolean holds(City city) {
            return holder.filter(h -> h.city().equals(city)).isPresent();
        }

        /**
         * The record by which reports are judged while its holder lives; no failover goes by it. A replica of the holder that has just started knows of
         * no earlier position, and so gives the present one as the floor: no report can show that one yet.
         */
        public Optional<EpochRecord> epochForReports() {
            return epoch.map(record -> reportable
                    .filter(_ -> holder.isPresent())
                    .map(record::flooredAtMost)
                    .orElse(record));
        }

        /** The record of the holder's epoch. */
        public Optional<EpochRecord> holdersRecord() {
            return holder.flatMap(h -> epoch.filter(record -> record.epoch() == h.epoch()));
        }

        /** The switchover that the holder has begun. */
        public Optional<EpochRecord.Handover> openHandover() {
            return holdersRecord().flatMap(EpochRecord::handover).filter(EpochRecord.Handover::open);
        }

        /** Whether the holder says that it accepts writes. */
        public boolean holderWrites() {
            return holdersRole().filter(Heartbeat.Role.PRIMARY::equals).isPresent();
        }

        /** Whether the holder says that it doesn't. Of a silent one neither is known. */
        public boolean holderLacksPrimary() {
            return holdersRole().isPresent() && !holderWrites();
        }

        private Optional<Heartbeat.Role> holdersRole() {
            return holder.map(h -> heartbeats.get(h.city())).map(Heartbeat::role);
        }

        public boolean setBack() {
            return view == View.SET_BACK;
        }
    }

    /** How far what is read can be gone by: a quorum that was restored from a backup looks as if nothing had happened since. */
    enum View {
        /** Every city whose beacon is there has spoken since this one is in touch with the quorum, but for the holder. */
        CURRENT,
        /** This city has just come in touch, and beacons may be older than what it missed. */
        CATCHING_UP,
        /** The quorum counts its revisions from further back than before, and not every city has spoken since. */
        SET_BACK
    }

    /** Who holds primacy, under which epoch: there is at most one, kept alive by that city's session. */
    record Holder(City city, long epoch) {}
}
