package dev.siaga.rules.failover;

import dev.siaga.rules.failover.FailoverDecision.Contend;
import dev.siaga.rules.failover.FailoverDecision.Hold;
import dev.siaga.rules.failover.FailoverDecision.MarkStandby;
import dev.siaga.rules.failover.FailoverDecision.Release;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** What a city is about while primacy moves, as its decision says. */
public enum Stage {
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

    Stage(Part... tellers) {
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
    public static Optional<Stage> of(FailoverDecision decision, Permit permit, boolean won) {
        return switch (decision) {
            case FailoverDecision.Serve _, FailoverDecision.CloseWrites _ -> Optional.empty();
            case FailoverDecision.OpenWrites _, FailoverDecision.Note _ -> Optional.empty();
            case FailoverDecision.CallOff _ -> Optional.empty();
            case FailoverDecision.AllowRewind _ -> Optional.empty();
            case FailoverDecision.AwaitDiscard waiting -> of(waiting.held(), permit, won);
            case FailoverDecision.AwaitFence _ -> Optional.of(AWAIT_FENCE);
            case FailoverDecision.AwaitReceipts _ -> Optional.empty();
            case FailoverDecision.WriteReceipts w ->
                w.reason() == Reason.HOLDER_SUSPECTED ? Optional.of(CHOOSE) : Optional.empty();
            case FailoverDecision.StopReceiving _, FailoverDecision.TellSeal _ -> Optional.of(CHOOSE);
            case Contend _ -> Optional.of(ELECT);
            case FailoverDecision.Promote _ -> Optional.of(PROMOTE);
            case FailoverDecision.Demote _ -> Optional.of(DEMOTE);
            case FailoverDecision.StepDown _, FailoverDecision.Expel _ -> Optional.of(STOP);
            case Release release -> Optional.of(release.reason() == Reason.SWITCHING ? DEMOTE : STOP);
            case MarkStandby mark -> Optional.of(mark.reason() == Reason.SWITCHING ? DEMOTE : FOLLOW);
            case FailoverDecision.Follow _, FailoverDecision.Reclone _ -> Optional.of(FOLLOW);
            case FailoverDecision.CloneAnew _ -> Optional.of(FOLLOW);
            case FailoverDecision.NameLeader _, FailoverDecision.Reinitialize _, FailoverDecision.Restart _ ->
                Optional.empty();
            case Hold hold -> hold.reason().holding().stage(permit, won);
        };
    }
}
