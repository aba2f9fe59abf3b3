package dev.siaga.cli;

import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.api.v1alpha1.FailoverPolicyStatus;
import dev.siaga.api.v1alpha1.KeptCopy;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "lost",
        description = {
            "List the transactions that only the old primary had committed when a failover replaced it, after their totals by table.",
            "They are read from the WAL that its city kept before the rewind: name that city's context, or --contexts."
        })
final class LostCommand extends EstateCommand implements Runnable {
    @Option(
            names = "--epoch",
            paramLabel = "NUMBER",
            description =
                    "The epoch that the failover began, as kubectl siaga history shows it (default: the last failover).")
    private Optional<Long> epoch = Optional.empty();

    @Override
    public void run() {
        List<Connection.Answer<FailoverPolicy>> answers =
                connection().everywhere(cluster -> cluster.meant(FailoverPolicy.class, estate()));
        List<FailoverPolicyStatus> statuses = Connection.results(answers).stream()
                .flatMap(policy -> Stream.ofNullable(policy.getStatus()))
                .toList();
        List<FailoverPolicyStatus.Move> rows = statuses.stream()
                .flatMap(status -> Stream.ofNullable(status.history()))
                .flatMap(List::stream)
                .toList();
        Optional<FailoverPolicyStatus.Move> move =
                epoch.map(number -> LostRow.ofEpoch(rows, number)).orElseGet(() -> LostRow.last(rows));
        if (epoch.isEmpty()
                && move.filter(chosen -> LostRow.followedByLocalFailover(rows, chosen))
                        .isPresent()) {
            output().warn("a later LocalFailover in kubectl siaga history may have lost transactions too");
        }
        Optional<Long> reported = move.map(FailoverPolicyStatus.Move::lostTransactions);
        Optional<Long> wanted = epoch.or(() -> move.map(FailoverPolicyStatus.Move::epoch));
        List<KeptCopy> copies = statuses.stream()
                .flatMap(status -> Stream.ofNullable(status.copies()))
                .flatMap(List::stream)
                .filter(copy -> copy.kind().equals(KeptCopy.WAL)
                        && wanted.filter(number -> number.equals(copy.epoch())).isPresent())
                .toList();
        Optional<KeptCopy> best = copies.stream()
                .max(Comparator.comparing((KeptCopy copy) -> copy.report() != null)
                        // An epoch can have several failovers, each with its copies.
                        .thenComparing(copy -> reported.filter(all -> all.equals(copy.transactions()))
                                .isPresent())
                        .thenComparing(copy -> Objects.requireNonNullElse(copy.transactions(), -1L)));
        if (best.isEmpty()) {
            Connection.requireAll(answers);
            nothingKept(move);
            return;
        }
        boolean whole = move.filter(known -> hasAll(best.get(), copies, known)).isPresent();
        if (!whole) {
            output().warn(
                            "this copy may have only a part of what the old primary had: name its city's context, and see kubectl siaga discard");
        }
        List<Connection.Answer<Optional<LostTransactions>>> lists =
                connection().everywhere(cluster -> listed(cluster, best.get(), whole));
        Optional<LostTransactions> lost =
                Connection.results(lists).stream().flatMap(Optional::stream).findFirst();
        if (lost.isEmpty()) {
            Connection.requireAll(lists);
        }
        lost.ifPresentOrElse(found -> found.print(output(), found::lines), () -> nothingKept(move));
    }

    /** A standby's copy may have only a part. The history has a number only if the old primary's city vouches for it. */
    private static boolean hasAll(KeptCopy best, List<KeptCopy> copies, FailoverPolicyStatus.Move move) {
        boolean oldPrimaryMeasured =
                move.lostBytes() != null || move.lostBytesAtMost() != null && move.lostSecondsAtMost() == null;
        return oldPrimaryMeasured
                && best.transactions() != null
                && best.transactions().equals(move.lostTransactions())
                && copies.stream().allMatch(copy -> copy.transactions() != null);
    }

    private Optional<LostTransactions> listed(Cluster cluster, KeptCopy copy, boolean whole) {
        return Optional.ofNullable(cluster.meant(FailoverPolicy.class, estate()).getStatus())
                .map(FailoverPolicyStatus::copies)
                .filter(copies -> copies.contains(copy))
                .map(_ -> LostTransactions.read(cluster, copy, whole));
    }

    /** Only a measured loss of zero bytes is a result. Whatever is unknown is an error, so that no script takes it for an empty list. */
    private void nothingKept(Optional<FailoverPolicyStatus.Move> known) {
        FailoverPolicyStatus.Move move = known.orElseThrow(() -> new Problem(
                "there is no such failover: kubectl siaga history shows the last ten failovers and switchovers"));
        if (!Long.valueOf(0).equals(move.lostBytes())) {
            throw new Problem(
                    "what epoch %d lost is unknown here: no copy of the WAL of %s is listed. Name that city's context. It keeps the WAL when it is back and is rewound, if it has the guard scripts; kubectl siaga discard shows its copies"
                            .formatted(move.epoch(), Objects.requireNonNullElse(move.from(), move.to())));
        }
        new LostTransactions(move.epoch(), null, null, null, null, null, LostTotals.NOTHING, List.of())
                .print(output(), () -> Stream.of("epoch %d lost no transaction".formatted(move.epoch())));
    }
}
