package dev.siaga.rules.failover.model;

import dev.siaga.rules.words.Longer;
import java.time.Duration;

/**
 * A member that receives no WAL. Patroni sees no fault in that, and PostgreSQL tries for ever.
 *
 * @param time how long it has stood in that place
 * @param unkept for how long of that time nothing has kept the WAL that it needs next
 * @param clones how often it was cloned for this in the present epoch
 */
public record Stall(Place place, Duration time, Duration unkept, int clones) {
    /** An archive may have what the source has removed, and be out of order for a while. */
    private static final Duration FOR_AN_ARCHIVE = Duration.ofHours(1);

    private static final int MOST_DOUBLINGS = 10;

    /**
     * With another leader or epoch it has another source, which may have more.
     *
     * @param leader who leads its city, which may be itself
     */
    public record Place(String member, Lsn position, String leader, long epoch, Kind kind) {
        public boolean leads() {
            return member.equals(leader);
        }
    }

    public enum Kind {
        RUNS,
        /** It runs, and has a {@code restore_command}. */
        RESTORES,
        /** Its whole city was rewound to that position, and no member has got through its start since. */
        REWOUND
    }

    /** Each move interrupts the streams for a while. Of a standby leader, its city's lag tells already. */
    public boolean worthTelling(Timing timing) {
        return !place.leads() && time.compareTo(timing.recoveryTime()) >= 0;
    }

    /**
     * PostgreSQL removes WAL only at a checkpoint, so the member first gets time to try. If its clones fall behind
     * too, each next one waits twice as long.
     */
    public boolean hopeless(Timing timing) {
        Duration first = place.kind() == Kind.RESTORES
                ? Longer.of(FOR_AN_ARCHIVE, timing.recoveryTime())
                : timing.recoveryTime();
        return unkept.compareTo(first.multipliedBy(1L << Math.min(clones, MOST_DOUBLINGS))) >= 0;
    }
}
