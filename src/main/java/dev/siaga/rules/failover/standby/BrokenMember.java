package dev.siaga.rules.failover.standby;

import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.model.StartHistory;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A move can leave a member with a log on which PostgreSQL doesn't start, such as a part of a timeline that was given
 * up. Patroni tries for ever, so such a member is cloned again. One that ran well after the move is left alone: the
 * cause is then likely a wrong setting, which a human mends much sooner than a clone is made.
 */
public final class BrokenMember {
    /** An operator that has started since the move doesn't know who ran. So long it blames the move. */
    private static final Duration LATELY = Duration.ofHours(1);

    private BrokenMember() {}

    public static Optional<FailoverDecision> toClone(Snapshot s, Quorum.Reachable q) {

        Duration timeout = s.estate().timing().recoveryTime();
        return moved(s, q)
                .flatMap(moved -> s.starts().failing().stream()
                        .filter(failing -> failing.time().compareTo(timeout) >= 0)
                        .filter(failing -> failing.ranAt()
                                .filter(moved.plus(timeout)::isBefore)
                                .isEmpty())
                        .findFirst()
                        .map(failing -> reinitialize(s, failing)));
    }

    /** When this city came to the present epoch. The first one began with no move. */
    static Optional<Instant> moved(Snapshot s, Quorum.Reachable q) {
        return q.epoch()
                .filter(last -> last.epoch() > 1)
                .flatMap(last -> s.starts()
                        .turnedAt()
                        .or(() -> Optional.of(last.since()).filter(s.now().minus(LATELY)::isBefore)));
    }

    private static FailoverDecision reinitialize(Snapshot s, StartHistory.Failing failing) {
        return new FailoverDecision.Reinitialize(
                failing.member(),
                Reason.START_FAILED,
                "%s can't start %s since the primary moved: having it cloned again"
                        .formatted(s.engineName(), failing.member()));
    }
}
