package dev.siaga.rules.failover;

import java.util.Arrays;
import java.util.stream.Collectors;

/**
 * Why something was decided: one word, the same in conditions, Events and metrics. Each reason says here all that
 * follows from it, so that a new one is added in one place.
 */
public enum Reason {
    ADOPTED(Event.NORMAL, Holding.STILL, Standstill.NOTHING),
    ADOPTION_AWAITS_CITIES(Event.NORMAL, Holding.ADOPTING, Standstill.GUARD),
    ADOPTION_AWAITS_PRIMARY(Event.NORMAL, Holding.ADOPTING, Standstill.GUARD),
    AWAITING_APPROVAL(Event.WARNING, Holding.STILL, Standstill.NOTHING),
    AWAITING_FENCE(Event.WARNING, Holding.STILL, Standstill.NOTHING),
    AWAITING_LOCAL_MEMBERS(Event.NORMAL, Holding.REJOINING, Standstill.NOTHING),
    AWAITING_LOCAL_PRIMARY(Event.NORMAL, Holding.DATABASE, Standstill.NOTHING),
    AWAITING_NEW_PRIMARY(Event.NORMAL, Holding.AWAITING_PRIMARY, Standstill.NOTHING),
    CATCHING_UP(Event.NORMAL, Holding.CATCHING_UP, Standstill.NOTHING),
    DATABASE_DOWN(Event.WARNING, Holding.STILL, Standstill.NOTHING),
    DISCARD_REFUSED(Event.WARNING, Holding.STILL, Standstill.NOTHING),
    DRY_RUN(Event.WARNING, Holding.PAUSED, Standstill.WRITES),
    EPOCH_WON(Event.NORMAL, Holding.STILL, Standstill.NOTHING),
    FENCE_UNSOUND(Event.WARNING, Holding.STILL, Standstill.NOTHING),
    FENCING(Event.NORMAL, Holding.FENCING, Standstill.NOTHING),
    FOLLOWING(Event.NORMAL, Holding.STANDBY, Standstill.NOTHING),
    FORKED(Event.WARNING, Holding.FORKED, Standstill.NOTHING),
    GUARD_KEPT(Event.NORMAL, Holding.STILL, Standstill.NOTHING),
    GUARD_REPAIRED(Event.NORMAL, Holding.STILL, Standstill.NOTHING),
    COMMITS_AWAITED(Event.NORMAL, Holding.STILL, Standstill.NOTHING),
    COMMITS_NOT_WAITING(Event.WARNING, Holding.STILL, Standstill.NOTHING),
    HOLDER_LOST(Event.WARNING, Holding.STILL, Standstill.NOTHING),
    HOLDER_SEALED(Event.WARNING, Holding.STILL, Standstill.NOTHING),
    HOLDER_SUSPECTED(Event.WARNING, Holding.YIELDING, Standstill.NOTHING),
    KEEPING_COPY(Event.NORMAL, Holding.STILL, Standstill.NOTHING),
    LOCAL_CITY_UNOBSERVED(Event.WARNING, Holding.DATABASE, Standstill.NOTHING),
    NO_CANDIDATE(Event.WARNING, Holding.CHOOSING, Standstill.WRITES),
    NO_DATA(Event.WARNING, Holding.STILL, Standstill.NOTHING),
    NO_SECOND_COPY(Event.WARNING, Holding.STILL, Standstill.NOTHING),
    NO_SUCCESSOR(Event.WARNING, Holding.DATABASE, Standstill.WRITES),
    OLDER_DATA(Event.WARNING, Holding.STILL, Standstill.NOTHING),
    OTHER_DATABASE(Event.WARNING, Holding.STILL, Standstill.GUARD),
    PAUSED(Event.WARNING, Holding.PAUSED, Standstill.WRITES),
    PERMIT_ENDED(Event.WARNING, Holding.STILL, Standstill.NOTHING),
    QUORUM_FULL(Event.WARNING, Holding.CUT_OFF, Standstill.NOTHING),
    QUORUM_REFUSES(Event.WARNING, Holding.CUT_OFF, Standstill.NOTHING),
    QUORUM_UNREACHABLE(Event.WARNING, Holding.CUT_OFF, Standstill.NOTHING),
    QUORUM_WIPED(Event.WARNING, Holding.STILL, Standstill.WRITES),
    RECOVERY_POINT_EXCEEDED(Event.WARNING, Holding.CHOOSING, Standstill.WRITES_BY_POLICY),
    REJOINING(Event.NORMAL, Holding.STILL, Standstill.NOTHING),
    SERVICES_BACK(Event.NORMAL, Holding.STILL, Standstill.NOTHING),
    SERVICES_DOWN(Event.WARNING, Holding.STILL, Standstill.NOTHING),
    SERVING(Event.NORMAL, Holding.STILL, Standstill.NOTHING),
    SILENT_MEMBERS(Event.WARNING, Holding.STILL, Standstill.NOTHING),
    STALE_VIEW(Event.NORMAL, Holding.STILL, Standstill.WRITES),
    START_FAILED(Event.WARNING, Holding.STILL, Standstill.NOTHING),
    STREAMS_FROM_REPLICA(Event.WARNING, Holding.STILL, Standstill.NOTHING),
    SUPERSEDED(Event.WARNING, Holding.STILL, Standstill.NOTHING),
    SWITCHED_OVER(Event.NORMAL, Holding.STILL, Standstill.NOTHING),
    SWITCHING(Event.NORMAL, Holding.SWITCHING, Standstill.NOTHING),
    SWITCHOVER_CALLED_OFF(Event.WARNING, Holding.STILL, Standstill.NOTHING),
    SWITCHOVER_WAITS(Event.WARNING, Holding.STILL, Standstill.NOTHING),
    TWO_PRIMARIES(Event.WARNING, Holding.ADOPTING, Standstill.GUARD),
    UPSTREAM_DOWN(Event.WARNING, Holding.STANDBY, Standstill.NOTHING),
    UPSTREAM_UNKNOWN(Event.WARNING, Holding.STILL, Standstill.NOTHING),
    WAL_REMOVED(Event.WARNING, Holding.STILL, Standstill.NOTHING),
    YIELDING(Event.NORMAL, Holding.YIELDING, Standstill.WRITES);

    private final Event event;
    private final Holding holding;
    private final Standstill standstill;
    private final String word = Arrays.stream(name().split("_"))
            .map(part -> part.charAt(0) + part.substring(1).toLowerCase(java.util.Locale.ROOT))
            .collect(Collectors.joining());

    /** How Kubernetes tells apart what somebody should look at. */
    private enum Event {
        NORMAL,
        WARNING
    }

    Reason(Event event, Holding holding, Standstill standstill) {
        this.event = event;
        this.holding = holding;
        this.standstill = standstill;
    }

    /** Whether its Event is a warning. */
    public boolean warning() {
        return event == Event.WARNING;
    }

    /** What a city is about while it holds for this reason. */
    public Holding holding() {
        return holding;
    }

    /** What waits for a human when a city goes on holding for this reason. */
    Standstill standstill() {
        return standstill;
    }

    /**
     * Whether a failover with this reason relied on synchronous commits. It lost no acknowledged write if they waited
     * until the end. Nobody can know that: only the old primary's WAL can show that nothing was lost.
     */
    public static boolean synchronousFailover(String word) {
        return HOLDER_SEALED.word.equals(word);
    }

    /** The word as Kubernetes writes reasons: CamelCase. */
    public String word() {
        return word;
    }
}
