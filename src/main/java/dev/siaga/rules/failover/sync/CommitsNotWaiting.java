package dev.siaga.rules.failover.sync;

import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Quorum.Reachable;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.model.SyncStandbySet;
import java.util.Optional;

/** The quorum's record must stop saying that commits wait as soon as PostgreSQL shows that they don't. */
public final class CommitsNotWaiting {
    private static final String NO_NAMES = "%s's configuration has no synchronous_standby_names: Siaga sets them again";

    private CommitsNotWaiting() {}

    /** Empty if the record is true as it is. */
    public static Optional<FailoverDecision> toRecord(Snapshot s, Reachable q, EpochRecord record) {
        SyncStandbySet now = record.syncStandbys();
        Optional<Observation.SyncStandbyNames> configured =
                s.observation().settings().map(Observation.Settings::awaited);
        if (configured.isEmpty()
                || s.observation().running(Member.Role.PRIMARY).isEmpty()
                || !now.waits() && !SyncStandbySelection.wanted(s, q, configured.get())) {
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

    static FailoverDecision decision(EpochRecord record, SyncStandbySet next, String why) {
        return new FailoverDecision.RecordSyncStandbys(
                record.epoch(),
                next,
                Reason.COMMITS_NOT_WAITING,
                "the estate counts as asynchronous, and a failover may lose the last writes; " + why);
    }
}
