package dev.siaga.rules.failover.switchover;

import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import java.time.Duration;
import java.util.Optional;

/**
 * A primary that the fence stops during a switchover may have WAL that the target lacks. As a synchronous standby it
 * would confirm the target's commits up to the end of that WAL. So a synchronous estate undoes the switchover and fails
 * over, because an old primary is then checked before it follows.
 */
public final class FencedSwitchover {
    private FencedSwitchover() {}

    static boolean becomesFailover(Snapshot s, EpochRecord.Handover move) {
        Duration timeout = s.estate().engine().demotionTimeout();
        boolean late = Duration.between(move.at(), s.now()).compareTo(timeout) > 0;
        return s.estate().commits().synchronous()
                && (late && !s.complete() || s.observation().receivesNothing());
    }

    /** Comes before the release of the epoch, so that the target can't be promoted earlier. */
    public static Optional<FailoverDecision> undo(Snapshot s, Quorum.Reachable q, Quorum.Holder h) {
        return q.openHandover()
                .filter(_ -> s.estate().commits().synchronous())
                .flatMap(move -> disconnect(s, h, move).or(() -> forgetTarget(s, h, move)));
    }

    private static Optional<FailoverDecision> disconnect(Snapshot s, Quorum.Holder h, EpochRecord.Handover move) {
        return s.observation().follows(s.estate().upstreams().get(move.to()))
                ? Optional.of(new FailoverDecision.StopReceiving(
                        h.epoch(),
                        Reason.FENCING,
                        "switchover %s becomes a failover: this city disconnects, because it may have WAL that %s lacks"
                                .formatted(move.id(), move.to())))
                : Optional.empty();
    }

    /** While the record names the target, this city would be checked again after it follows, and be cloned for the new timeline. */
    private static Optional<FailoverDecision> forgetTarget(Snapshot s, Quorum.Holder h, EpochRecord.Handover move) {
        return s.observation().receivesNothing()
                ? Optional.of(new FailoverDecision.RecordSwitchoverId(
                        h.epoch(),
                        s.self(),
                        move.id(),
                        Reason.FENCING,
                        "switchover %s becomes a failover: this city no longer follows %s"
                                .formatted(move.id(), move.to())))
                : Optional.empty();
    }
}
