package dev.siaga.rules.failover.report;

import dev.siaga.rules.failover.CityState;
import dev.siaga.rules.failover.RuleResult;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.FailoverDecision.AcquireEpoch;
import dev.siaga.rules.failover.model.Reason;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** What a city is about while primacy moves, as its state says. */
public enum TraceStage {
    /** The holder has no primary, and its own Patroni may yet bring one back. */
    DATABASE_DOWN(Part.OLD),
    /** No majority of the quorum answers the holder, or takes what it writes. */
    CUT_OFF(Part.OLD),
    /** A clean demotion, for a planned move. */
    DEMOTE(Part.OLD),
    /** The holder's permit has ended: until no member accepts writes, and the quorum knows. */
    STOP(Part.OLD),
    /** Until the last holder has certainly stopped. */
    AWAIT_FENCE(Part.NEW),
    /** Nobody may take over yet, or another city has the better claim. */
    CHOOSE(Part.NEW),
    /** The successor of a planned move receives what the holder wrote last. */
    CATCH_UP(Part.NEW),
    /** One transaction at the quorum. */
    ELECT(Part.NEW),
    /** Permit, then Patroni, until the first look that shows a primary. */
    PROMOTE(Part.NEW),
    /** A city turns to the new primary. */
    FOLLOW(Part.OLD, Part.OTHER);

    /** Whose a stage is to tell: of what all cities go through, one tells. */
    public enum Part {
        NEW,
        OLD,
        OTHER
    }

    private final Set<Part> tellers;

    TraceStage(Part... tellers) {
        this.tellers = Set.of(tellers);
    }

    public boolean toldBy(Part part) {
        return tellers.contains(part);
    }

    /** As its span is called. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /**
     * Empty while nothing is under way.
     *
     * @param won whether this city has won an epoch, and its primary is yet to be seen
     */
    public static Optional<TraceStage> of(RuleResult result, boolean won) {
        FailoverDecision decision = result.decision();
        // These acts are the first step of the next stage.
        return switch (decision) {
            case AcquireEpoch _ -> Optional.of(ELECT);
            case FailoverDecision.Demote _ -> Optional.of(DEMOTE);
            case FailoverDecision.StepDown _, FailoverDecision.DeleteUnfencedPods _ -> Optional.of(STOP);
            default -> of(result.state(), decision.reason(), won);
        };
    }

    private static Optional<TraceStage> of(CityState state, Reason reason, boolean won) {
        return switch (state) {
            case CityState.Primary _ -> Optional.of(DEMOTE).filter(_ -> reason == Reason.SWITCHING);
            case CityState.SwitchingOver _, CityState.HandingOver _ -> Optional.of(DEMOTE);
            case CityState.PrimaryDown _ -> Optional.of(won ? PROMOTE : DATABASE_DOWN);
            case CityState.NoQuorum _ -> Optional.of(CUT_OFF);
            case CityState.Fencing _, CityState.Superseded _ -> Optional.of(reason == Reason.SWITCHING ? DEMOTE : STOP);
            case CityState.AwaitingFence _ -> Optional.of(AWAIT_FENCE);
            case CityState.PrimarySuspected _ -> Optional.of(reason == Reason.FENCING ? STOP : CHOOSE);
            case CityState.Electing _ -> Optional.of(reason == Reason.CATCHING_UP ? CATCH_UP : CHOOSE);
            case CityState.EpochAcquired _, CityState.Promoting _ -> Optional.of(PROMOTE);
            case CityState.Rejoining _, CityState.BecomingStandby _ -> Optional.of(FOLLOW);
            case CityState.Adopting _, CityState.QuorumOutdated _, CityState.Detached _, CityState.Standby _ ->
                Optional.empty();
        };
    }
}
