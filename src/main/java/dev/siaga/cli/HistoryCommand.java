package dev.siaga.cli;

import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.api.v1alpha1.FailoverPolicyStatus;
import dev.siaga.rules.failover.model.Reason;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;

@Command(
        name = "history",
        description = "Show the last failovers and switchovers, with their cause, their outage and their data loss.")
final class HistoryCommand extends EstateCommand implements Runnable {
    @Override
    public void run() {
        FailoverPolicy policy = connection().here(cluster -> cluster.meant(FailoverPolicy.class, estate()));
        output().print(List.of(policy), () -> lines(policy));
    }

    private static List<String> lines(FailoverPolicy policy) {
        var table = new Columns("EPOCH", "FROM", "TO", "REASON", "STARTED", "OUTAGE", "LOST", "GIVEN UP");
        Optional.ofNullable(policy.getStatus()).map(FailoverPolicyStatus::history).stream()
                .flatMap(List::stream)
                .forEach(move -> table.row(
                        Words.or(move.epoch()),
                        Words.or(move.from()),
                        Words.or(move.to()),
                        Words.or(move.reason()),
                        Words.or(move.startedAt()),
                        move.rtoSeconds() == null ? Words.NOTHING : "%.1fs".formatted(move.rtoSeconds()),
                        lost(move),
                        move.divergedBytes() == null ? Words.NOTHING : Words.bytes(move.divergedBytes())));
        List<String> lines = table.lines();
        return lines.isEmpty() ? List.of("the primary has never moved") : lines;
    }

    /** Nothing is what nobody has lost; what isn't known says so, with what bounds it. */
    static String lost(FailoverPolicyStatus.Move move) {
        if (move.lostBytes() != null) {
            return Words.bytes(move.lostBytes());
        }
        if (move.lostSecondsAtMost() != null) {
            return "unknown, the last %.0fs at most".formatted(move.lostSecondsAtMost());
        }
        String unknown = Reason.synchronousFailover(move.reason()) ? "unknown, none expected" : "unknown";
        return move.lostBytesAtMost() == null
                ? unknown
                : "%s to %s"
                        .formatted(
                                Words.bytes(Optional.ofNullable(move.lostBytesAtLeast())
                                        .orElse(0L)),
                                Words.bytes(move.lostBytesAtMost()));
    }
}
