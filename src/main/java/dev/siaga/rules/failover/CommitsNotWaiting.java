package dev.siaga.rules.failover;

import dev.siaga.rules.failover.Quorum.Reachable;
import java.util.Optional;

/** The quorum's record must stop saying that commits wait as soon as PostgreSQL shows that they don't. */
final class CommitsNotWaiting {
    private static final String NO_NAMES =
            "%s's configuration has no synchronous_standby_names: Siaga sets them again";

    private CommitsNotWaiting() {}

    /** Empty if the record is true as it is. */
    static Optional<FailoverDecision> toRecord(Snapshot s, Reachable q, EpochRecord record) {
        Receipts now = record.receipts();
        Optional<Evidence.Awaited> configured = s.evidence().settings().map(Evidence.Settings::awaited);
        if (configured.isEmpty()
                || s.evidence().running(Member.Role.PRIMARY).isEmpty()
                || !now.waits() && !Receiving.wanted(s, q, configured.get())) {
            return Optional.empty();
        }
        return s.streams()
                .notWaiting()
                .or(() -> Optional.of(NO_NAMES.formatted(s.engineName()))
                        .filter(_ -> now.waits() && configured.get().names().isEmpty()))
                .map(why -> now.withdrawn(s.self(), why))
                .filter(next -> !next.equals(now))
                .map(next -> decision(record, next, next.notWaiting().orElseThrow()));
    }

    static FailoverDecision decision(EpochRecord record, Receipts next, String why) {
        return new FailoverDecision.WriteReceipts(
                record.epoch(),
                next,
                Reason.COMMITS_NOT_WAITING,
                "the estate counts as asynchronous, and a failover may lose the last writes; " + why);
    }
}
