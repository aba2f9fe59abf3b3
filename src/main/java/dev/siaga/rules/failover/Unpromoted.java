package dev.siaga.rules.failover;

import dev.siaga.rules.failover.FailoverDecision.Hold;
import dev.siaga.rules.failover.FailoverDecision.Promote;
import dev.siaga.rules.failover.FailoverDecision.StepDown;
import dev.siaga.rules.failover.Quorum.Holder;
import dev.siaga.rules.failover.Quorum.Reachable;
import java.time.Duration;
import java.util.Optional;

/** What a city does that holds primacy while its Patroni is still a standby cluster. */
final class Unpromoted {
    /** An operator that starts in the middle of a failover must not give the epoch back for that alone (I5). */
    static final Hold AWAITS_CHECK =
            new Hold(Reason.FENCE_UNSOUND, "this city's promotion waits: " + Soundness.UNCHECKED);

    private Unpromoted() {}

    static FailoverDecision decide(Snapshot s, Reachable q, Holder h, Optional<EpochRecord> record) {
        boolean readOnly = s.evidence().certainlyReadOnly();
        if (readOnly && Soundness.unchecked(s.unsound())) {
            return AWAITS_CHECK;
        }
        if (readOnly && s.unsound().isPresent()) {
            return new StepDown(
                    h.epoch(),
                    Reason.FENCE_UNSOUND,
                    "this city may not be promoted after all: " + s.unsound().get());
        }
        if (readOnly && record.filter(won -> overdue(s, won)).isPresent() && anotherTakesOver(s, q)) {
            return new StepDown(
                    h.epoch(),
                    Reason.DATABASE_DOWN,
                    "this city's Patroni has stayed a standby cluster, though it was told to become primary: giving up primacy");
        }
        return new Promote(h.epoch(), Reason.EPOCH_WON, "Patroni is still a standby cluster: promoting it");
    }

    /**
     * A lease more than its database is given, since the admission policy learns of the new permit late. A city that
     * had a primary, or undoes its own planned move, has won long before: its time can't be counted from then.
     */
    private static boolean overdue(Snapshot s, EpochRecord won) {
        Duration limit = s.estate()
                .databaseDownAfter(won.shortReigns())
                .plus(s.estate().timing().lease());
        return s.lastPrimary().isEmpty()
                && won.turned().isEmpty()
                && !s.now().isBefore(won.since().plus(limit));
    }

    /** A pause would hold the step down back, and nobody would try the promotion any more. */
    private static boolean anotherTakesOver(Snapshot s, Reachable q) {
        return !s.estate().paused() && Succession.possible(s, q);
    }
}
