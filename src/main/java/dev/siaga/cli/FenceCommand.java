package dev.siaga.cli;

import dev.siaga.api.v1alpha1.CityCluster;
import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateMapping;
import dev.siaga.estate.LocalCity;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Timing;
import dev.siaga.rules.words.City;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Break glass: the city is barred first, so that what ends is not begun again, then its permit ends. No operator has to be alive for either. */
@Command(
        name = "fence",
        description = {
            "Fence a city in an emergency: it stops accepting writes now, and can't become primary until you use --lift.",
            "It makes the permit in the city's own cluster expire, so the primary stops even if no operator runs. "
                    + "The other cities then fail over, which can lose the last writes. A switchover loses none.",
            "Asks to type the city's name."
        })
final class FenceCommand extends ClusterCommand implements Callable<Integer> {
    private static final Duration SPARE = Duration.ofSeconds(20);

    @Mixin
    private Who who;

    @Parameters(
            index = "0",
            paramLabel = "CITY",
            description = "The city; its own cluster is the context that is meant.")
    private String city;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "ESTATE",
            description = "The FailoverPolicy; may be left out where there is one.")
    private Optional<String> estate = Optional.empty();

    @Option(names = "--reason", paramLabel = "TEXT", description = "Why; it is shown wherever the city is missed.")
    private Optional<String> reason = Optional.empty();

    @Mixin
    private TypedConfirmation confirmation;

    @Option(names = "--lift", description = "Allow the city to become primary again. This starts no switchover.")
    private boolean lift;

    @Override
    public Integer call() {
        return connection().here(cluster -> lift ? lift(cluster) : fence(cluster));
    }

    private int lift(Cluster cluster) {
        CityCluster named = cluster.named(CityCluster.class, city);
        boolean barred = EstateMapping.barred(named).isPresent();
        bar(cluster, named, null);
        output().lines(List.of(
                barred
                        ? city + " may be primary again"
                        : "%s isn't fenced by hand in the context %s: use the city's own context for --lift"
                                .formatted(city, cluster.context())));
        return 0;
    }

    private int fence(Cluster cluster) {
        FailoverPolicy policy = cluster.meant(FailoverPolicy.class, estate);
        CityCluster own = cluster.named(CityCluster.class, city);
        var mapped = mapped(cluster, policy);
        PermitEnding permits = new PermitEnding(cluster, EstateKey.of(policy), city);
        Lease permit = permits.running();
        confirm(policy);
        String why = "%s at %s: %s"
                .formatted(
                        who.name(cluster),
                        Instant.now().truncatedTo(java.time.temporal.ChronoUnit.SECONDS),
                        reason.orElse("no reason given"));
        bar(cluster, own, why);
        Timing timing = mapped.estate().timing();
        LocalCity local = mapped.local();
        permits.end(permit, timing.margin());
        output().lines(List.of(
                Words.bad("the permit of %s has expired".formatted(city))
                        + (local.cloudNativePg()
                                ? ": the fencing agent stops the primary"
                                : ": Patroni demotes itself"),
                "  %s can't become primary until kubectl siaga fence %s --lift".formatted(city, city)));
        return await(
                local.cloudNativePg()
                        ? () -> ClusterObjects.writers(cluster, local)
                        : () -> Writers.of(new PatroniObjects(cluster, local).members()),
                local,
                timing);
    }

    private EstateMapping.Mapped.Usable mapped(Cluster cluster, FailoverPolicy policy) {
        return switch (EstateMapping.map(policy, cluster.all(CityCluster.class), new City(city))) {
            case EstateMapping.Mapped.Usable usable -> usable;
            case EstateMapping.Mapped.Unusable(String message) -> throw new Problem(message);
        };
    }

    private void confirm(FailoverPolicy policy) {
        confirmation.require(
                city,
                output(),
                Words.bad("This stops all writes of %s/%s in %s."
                        .formatted(
                                policy.getMetadata().getNamespace(),
                                policy.getMetadata().getName(),
                                city)),
                "Writes that wait are lost to their clients; what wasn't streamed yet may be lost to the estate.");
    }

    private static void bar(Cluster cluster, CityCluster own, String why) {
        cluster.annotate(own, EstateMapping.BARRED, why);
    }

    /** The fence is closed when every member is seen not to accept writes; what can't be seen is never taken for closed. */
    private int await(Supplier<Writers> writers, LocalCity local, Timing timing) {
        Duration patience = timing.demotionGrace(new Observation.Missing("seen from a terminal"))
                .plus(timing.margin())
                .plus(SPARE);
        Instant end = Instant.now().plus(patience);
        Writers seen = writers.get();
        while (!seen.none() && !seen.unseen() && Instant.now().isBefore(end)) {
            Move.pause();
            seen = writers.get();
        }
        if (seen.none()) {
            output().lines(List.of(Words.good("no member of %s accepts writes".formatted(city))));
            return 0;
        }
        throw new Problem(
                seen.writing().isEmpty()
                        ? local.cloudNativePg() ? withoutAgents(seen) : unseen(seen)
                        : "%s still accepts writes by its own report, %d s after the permit expired: if it is frozen, delete the Pod. The API server already refuses its leader lock"
                                .formatted(String.join(", ", seen.writing()), patience.toSeconds()));
    }

    private String unseen(Writers seen) {
        return "the permit has expired, but whether %s still accepts writes can't be seen from here: %s. Ask its members: patronictl list"
                .formatted(
                        city,
                        seen.members() == 0
                                ? "none of its Pods is found by the CityCluster's spec.patroni"
                                : "Patroni's annotation \"status\" has no role for "
                                        + String.join(", ", seen.unknown()));
    }

    private String withoutAgents(Writers seen) {
        return "the permit has expired, but whether %s still accepts writes can't be seen from here: %s. Read the log of the container siaga-agent in its Pods"
                .formatted(
                        city,
                        seen.members() == 0
                                ? "the Cluster has no Pod"
                                : "the agent of %s doesn't answer through the API server's proxy"
                                        .formatted(String.join(", ", seen.unknown())));
    }
}
