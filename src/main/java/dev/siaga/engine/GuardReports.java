package dev.siaga.engine;

import dev.siaga.adapter.agent.GuardReport;
import dev.siaga.adapter.agent.GuardReport.WalCopy;
import dev.siaga.api.v1alpha1.KeptCopy;
import dev.siaga.estate.EstateState;
import dev.siaga.quorum.Moves;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.PrimaryChange;
import dev.siaga.rules.failover.model.Storage;
import dev.siaga.rules.failover.model.TimelineHistory;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Takes what the members' guards report: rewinds that wait, copies of WAL, and the transactions in them. */
@Singleton
public class GuardReports {
    private final Moves moves;

    public GuardReports(Moves moves) {
        this.moves = moves;
    }

    /** @param reports of each member, as {@link GuardReport} reads them */
    public void read(EstateState estate, Map<String, Map<String, String>> reports) {
        List<Storage.WaitingRewind> waiting = new ArrayList<>();
        reports.forEach((member, report) -> {
            GuardReport.waiting(member, report).ifPresent(waiting::add);
            GuardReport.copies(report).forEach(copy -> kept(estate, member, copy));
        });
        estate.health().storage().waiting(waiting);
    }

    private void kept(EstateState estate, String member, WalCopy copy) {
        Optional<TimelineHistory> timelines = estate.reading().epoch().map(EpochRecord::timelines);
        if (timelines.isEmpty()) {
            return;
        }
        Optional<TimelineHistory.Branch> fork = timelines.get().branches().stream()
                .filter(branch -> branch.parent() == copy.forkTimeline()
                        && branch.begunAt().equals(copy.fork()))
                .findFirst();
        estate.health()
                .storage()
                .kept(new KeptCopy(
                        KeptCopy.WAL,
                        copy.folder(),
                        member,
                        copy.createdAt().toString(),
                        copy.expiresAt().toString(),
                        fork.map(TimelineHistory.Branch::epoch).orElse(null),
                        copy.timeline(),
                        copy.transactions().orElse(null),
                        copy.report().orElse(null)));
        fork.ifPresent(branch -> copy.transactions()
                .map(count -> new PrimaryChange.Transactions(count, copy.rows()))
                .ifPresent(lost -> {
                    // The first timeline of an epoch comes from its move, a later one from a failover inside its city.
                    if (timelines.get().leftAfter(branch.epoch() - 1).equals(fork)) {
                        report(estate, branch.epoch(), lost);
                    }
                    moves.outages().listed(estate, branch, lost);
                }));
    }

    /** Each member reports what it had, and the old primary had most. */
    private void report(EstateState estate, long epoch, PrimaryChange.Transactions lost) {
        boolean news = estate.reading().moves().stream()
                .filter(move -> move.epoch() == epoch && move.from().equals(Optional.of(estate.self())))
                .anyMatch(move -> move.transactions()
                        .filter(known -> known.count() >= lost.count())
                        .isEmpty());
        if (news) {
            moves.listed(estate, epoch, lost);
        }
    }
}
