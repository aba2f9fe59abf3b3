package dev.siaga.cli;

import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.api.v1alpha1.FailoverPolicyStatus;
import dev.siaga.estate.ReportedLosses;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.words.ReportedLoss;
import dev.siaga.rules.words.Units;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;

@Command(
        name = "history",
        description =
                "Show the last failovers, switchovers and other outages, with their cause, their length and their data loss.")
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
                        outage(move),
                        lost(move),
                        move.divergedBytes() == null ? Words.NOTHING : Units.bytes(move.divergedBytes())));
        List<String> lines = table.lines();
        return lines.isEmpty() ? List.of("the primary has never moved") : lines;
    }

    /** An adoption stops no writes. A row that has no end lasts, or goes on in the next one. */
    private static String outage(FailoverPolicyStatus.Move move) {
        if (move.rtoSeconds() != null) {
            return "%.1fs".formatted(move.rtoSeconds());
        }
        if (Reason.ADOPTED.word().equals(move.reason())) {
            return Words.NOTHING;
        }
        return move.completedAt() == null ? "not ended" : "unknown";
    }

    static String lost(FailoverPolicyStatus.Move move) {
        ReportedLoss loss = ReportedLosses.of(move);
        return switch (loss.kind()) {
            case EXACT -> Units.bytes(loss.bytesAtMost());
            case RECENT -> "unknown, the last %.0fs at most".formatted(loss.seconds());
            case RANGE -> "%s to %s".formatted(Units.bytes(loss.bytesAtLeast()), Units.bytes(loss.bytesAtMost()));
            case NONE_EXPECTED -> "unknown, none expected";
            case UNKNOWN ->
                loss.bytesAtLeast() > 0 ? "unknown, at least " + Units.bytes(loss.bytesAtLeast()) : "unknown";
        };
    }
}
