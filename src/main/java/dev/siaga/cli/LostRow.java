package dev.siaga.cli;

import dev.siaga.api.v1alpha1.FailoverPolicyStatus;
import dev.siaga.rules.failover.model.OutageCause;
import dev.siaga.rules.failover.model.Reason;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Chooses the row of the history whose transactions {@code lost} lists. The rows of each city are newest first. */
final class LostRow {
    private static final Comparator<FailoverPolicyStatus.Move> BY_EPOCH =
            Comparator.comparing(FailoverPolicyStatus.Move::epoch);

    private LostRow() {}

    /** What began the epoch. If that lost nothing, a failover inside the epoch may have. */
    static Optional<FailoverPolicyStatus.Move> ofEpoch(List<FailoverPolicyStatus.Move> rows, long epoch) {
        List<FailoverPolicyStatus.Move> changes = Stream.concat(
                        rows.stream().filter(row -> OutageCause.of(row.reason()).isEmpty()),
                        rows.stream().filter(LostRow::local))
                .filter(row -> row.epoch() == epoch)
                .toList();
        return changes.stream()
                .filter(LostRow::mayHaveLost)
                .findFirst()
                .or(() -> changes.stream().findFirst());
    }

    /** Every drain changes the member, with an unknown loss. That must not hide the failover before it. */
    static Optional<FailoverPolicyStatus.Move> last(List<FailoverPolicyStatus.Move> rows) {
        return rows.stream()
                .filter(row -> local(row) ? lostSomething(row) : failover(row))
                .max(BY_EPOCH)
                .or(() -> rows.stream().filter(LostRow::local).max(BY_EPOCH));
    }

    /** Whether a failover inside a city came after this row, and its loss isn't known to be zero. */
    static boolean followedByLocalFailover(List<FailoverPolicyStatus.Move> rows, FailoverPolicyStatus.Move chosen) {
        return rows.stream().takeWhile(row -> !row.equals(chosen)).anyMatch(row -> local(row) && mayHaveLost(row));
    }

    private static boolean local(FailoverPolicyStatus.Move row) {
        return OutageCause.LOCAL_FAILOVER.word().equals(row.reason());
    }

    private static boolean failover(FailoverPolicyStatus.Move row) {
        boolean anotherMember = row.divergedBytes() != null || mayHaveLost(row);
        return row.from() != null
                && OutageCause.of(row.reason()).isEmpty()
                && !Reason.SWITCHED_OVER.word().equals(row.reason())
                && (!row.from().equals(row.to()) || anotherMember);
    }

    private static boolean mayHaveLost(FailoverPolicyStatus.Move row) {
        return !Long.valueOf(0).equals(row.lostBytes());
    }

    private static boolean lostSomething(FailoverPolicyStatus.Move row) {
        return Objects.requireNonNullElse(row.lostBytes(), 0L) > 0
                || Objects.requireNonNullElse(row.lostTransactions(), 0L) > 0;
    }
}
