package dev.siaga.cli;

import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.api.v1alpha1.FailoverPolicyStatus;
import dev.siaga.api.v1alpha1.FailoverPolicyStatus.Loss;
import dev.siaga.rules.failover.model.Reason;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "explain",
        description = {
            "Why the last decision was made, and what would be decided if a city were lost now.",
            "The second is the operator's own decider, asked about its own view with that city taken out of it."
        })
final class ExplainCommand extends EstateCommand implements Callable<Integer> {
    @Option(
            names = "--if-lost",
            paramLabel = "CITY",
            description =
                    "Show only what would happen if this city, or the witness, were lost. Exit code 1 when nobody would be primary, commits would wait, or the answer is outdated.")
    private Optional<String> lost = Optional.empty();

    @Override
    public Integer call() {
        return connection().here(this::explain);
    }

    private int explain(Cluster cluster) {
        FailoverPolicy policy = cluster.meant(FailoverPolicy.class, estate());
        FailoverPolicyStatus status = Optional.ofNullable(policy.getStatus())
                .orElseThrow(() -> new Problem("no operator has reported on it yet"));
        Instant now = Instant.now();
        Optional<String> outdated = Sight.outdated(cluster, policy, now);
        if (lost.isEmpty()) {
            output().print(List.of(policy), () -> warned(outdated, ExplainText.of(policy, status, now)));
            return 0;
        }
        Loss loss = loss(policy, status, lost.get());
        output().structured(loss, () -> ExplainText.losses(List.of(loss), now));
        // People ask this before they switch a city off.
        if (outdated.isPresent()) {
            throw new Problem(outdated.get());
        }
        return loss.primary() == null || Reason.COMMITS_AWAITED.word().equals(loss.reason()) ? 1 : 0;
    }

    private static List<String> warned(Optional<String> outdated, List<String> lines) {
        return Stream.concat(outdated.map(Words::bad).stream(), lines.stream()).toList();
    }

    private static Loss loss(FailoverPolicy policy, FailoverPolicyStatus status, String city) {
        if (!policy.getSpec().cities().contains(city)
                && !city.equals(policy.getSpec().witness())) {
            throw new Problem("%s is no city of this estate: its cities are %s"
                    .formatted(city, String.join(", ", policy.getSpec().cities())));
        }
        return Optional.ofNullable(status.ifLost()).stream()
                .flatMap(List::stream)
                .filter(loss -> loss.city().equals(city))
                .findFirst()
                .orElseThrow(
                        () -> new Problem(
                                "the operator of this context says nothing of losses: it can't ask the quorum, or the estate isn't adopted yet"));
    }
}
