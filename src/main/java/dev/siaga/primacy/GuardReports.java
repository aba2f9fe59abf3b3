package dev.siaga.primacy;

import dev.siaga.adapter.patroni.GuardReport;
import dev.siaga.adapter.patroni.GuardReport.WalCopy;
import dev.siaga.api.v1alpha1.KeptCopy;
import dev.siaga.city.PatroniMembers;
import dev.siaga.estate.EstateRuntime;
import dev.siaga.quorum.Moves;
import dev.siaga.rules.failover.EpochRecord;
import dev.siaga.rules.failover.Lineage;
import dev.siaga.rules.failover.Move;
import dev.siaga.rules.failover.Storage;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Takes what the members' guards report: rewinds that wait, copies of WAL, and the transactions in them. */
record GuardReports(PatroniMembers members, Moves moves) {
    void read(EstateRuntime estate) {
        List<Storage.WaitingRewind> waiting = new ArrayList<>();
        for (Pod pod : members.pods(estate.local()).orElse(List.of())) {
            String member = pod.getMetadata().getName();
            GuardReport.waiting(member, pod.getMetadata().getAnnotations()).ifPresent(waiting::add);
            GuardReport.copies(pod.getMetadata().getAnnotations()).forEach(copy -> kept(estate, member, copy));
        }
        estate.affairs().storage().waiting(waiting);
    }

    private void kept(EstateRuntime estate, String member, WalCopy copy) {
        Optional<Lineage> lineage = estate.reading().epoch().map(EpochRecord::lineage);
        if (lineage.isEmpty()) {
            return;
        }
        Optional<Lineage.Branch> fork = lineage.get().branches().stream()
                .filter(branch -> branch.parent() == copy.forkTimeline()
                        && branch.begunAt().equals(copy.fork()))
                .findFirst();
        estate.affairs()
                .storage()
                .kept(new KeptCopy(
                        KeptCopy.WAL,
                        copy.folder(),
                        member,
                        copy.createdAt().toString(),
                        copy.expiresAt().toString(),
                        fork.map(Lineage.Branch::epoch).orElse(null),
                        copy.timeline(),
                        copy.transactions().orElse(null),
                        copy.report().orElse(null)));
        // A later timeline of an epoch comes from a failover inside its city.
        fork.filter(branch -> lineage.get().leftAfter(branch.epoch() - 1).equals(fork))
                .ifPresent(branch -> copy.transactions()
                        .ifPresent(count -> report(estate, branch.epoch(), new Move.Transactions(count, copy.rows()))));
    }

    /** Each member reports what it had, and the old primary had most. */
    private void report(EstateRuntime estate, long epoch, Move.Transactions lost) {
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
