package dev.siaga.cli;

import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.api.v1alpha1.FailoverPolicyStatus;
import dev.siaga.estate.EstateMapping;
import dev.siaga.rules.failover.model.Reason;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The confirmation names one epoch, so it can't allow a later failover. One city is enough: its operator tells the others. */
@Command(
        name = "confirm-stopped",
        description = {
            "Confirm that the old primary has stopped, when a failover waits because fencing doesn't work in its city.",
            "Another city is then promoted. If the old primary still runs, two cities accept writes.",
            "Asks to type the city's name."
        })
final class ConfirmStoppedCommand extends ClusterCommand implements Runnable {
    @Parameters(
            index = "0",
            paramLabel = "CITY",
            description = "The old primary city. Use the context of any city that reaches the quorum.")
    private String city;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "ESTATE",
            description = "The FailoverPolicy; may be left out where there is one.")
    private Optional<String> estate = Optional.empty();

    @Mixin
    private TypedConfirmation confirmation;

    @Override
    public void run() {
        connection().here(this::confirm);
    }

    private FailoverPolicy confirm(Cluster cluster) {
        FailoverPolicy policy = cluster.meant(FailoverPolicy.class, estate);
        FailoverPolicyStatus status = waiting(policy)
                .orElseThrow(() -> new Problem(
                        "no failover of %s waits for a confirmation in the context %s: kubectl siaga explain says what that city does"
                                .formatted(policy.getMetadata().getName(), cluster.context())));
        if (!city.equals(status.lastHolder())) {
            throw new Problem("CITY: the failover waits for the primary in %s, not in %s"
                    .formatted(Words.or(status.lastHolder()), city));
        }
        confirmation.require(
                city,
                output(),
                Words.bad("Another city will be promoted. If the primary in %s still runs, two cities accept writes."
                        .formatted(city)),
                "Stop its database Pods or its machines first, and keep them from starting as primary.");
        FailoverPolicy confirmed = cluster.annotate(
                policy, EstateMapping.CONFIRMED_STOPPED, status.epoch().toString());
        output().lines(List.of(
                "confirmed that the primary of epoch %d in %s has stopped: kubectl siaga status shows the failover"
                        .formatted(status.epoch(), city)));
        return confirmed;
    }

    private static Optional<FailoverPolicyStatus> waiting(FailoverPolicy policy) {
        return Optional.ofNullable(policy.getStatus())
                .filter(status -> status.epoch() != null && status.lastDecision() != null)
                .filter(status -> Reason.FENCE_UNCONFIRMED
                        .word()
                        .equals(status.lastDecision().reason()));
    }
}
