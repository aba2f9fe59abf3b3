package dev.siaga.cli;

import dev.siaga.api.v1alpha1.FailoverPolicyStatus;
import dev.siaga.api.v1alpha1.FailoverPolicyStatus.Replication;
import dev.siaga.rules.failover.model.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What commits wait for, and what the last synchronous failover lost. Nothing of an estate
 * whose commits wait for nobody.
 */
final class CommitText {

    private static final Duration NEWS = Duration.ofDays(1);

    private CommitText() {}

    static List<String> of(FailoverPolicyStatus status, Instant now) {
        List<String> lines = new ArrayList<>();
        Optional.ofNullable(status.replication())
                .map(Replication::commitWait)
                .ifPresent(wait -> lines.add("  each commit waits %s for other cities".formatted(wait)));
        status.condition("Synchronous")
                .filter(condition -> !"True".equals(condition.getStatus()))
                .ifPresent(condition -> lines.add("  " + Words.warning(Words.plain(condition.getMessage()))));
        Optional.ofNullable(status.history()).stream()
                .flatMap(List::stream)
                .limit(1)
                .filter(move -> Reason.synchronousFailover(move.reason()))
                .filter(move -> Words.instant(move.startedAt())
                        .filter(begun -> begun.plus(NEWS).isAfter(now))
                        .isPresent())
                .forEach(move -> lines.add("  %s took over from %s %s ago; WAL lost: %s"
                        .formatted(
                                Words.or(move.to()),
                                Words.or(move.from()),
                                Words.age(move.startedAt(), now),
                                HistoryCommand.lost(move))));
        return lines;
    }
}
