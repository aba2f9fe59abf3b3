package dev.siaga.cli;

import dev.siaga.api.v1alpha1.CityCluster;
import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.api.v1alpha1.FailoverPolicyStatus;
import dev.siaga.api.v1alpha1.Incident;
import dev.siaga.api.v1alpha1.ServiceSLO;
import dev.siaga.estate.EstateKey;
import dev.siaga.fence.Permits;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.words.Availability;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What one city's API server tells of an estate. {@code permit} is that city's own, if whoever looks may see it. It was read after {@code askedAt}. */
record Sight(
        String context,
        Instant askedAt,
        Optional<Lease> permit,
        FailoverPolicy policy,
        List<CityCluster> cities,
        List<Incident> incidents,
        List<ServiceSLO> levels) {

    /** Well above the time that an operator with very many estates takes to write a city's status again. */
    private static final Duration UNATTENDED = Duration.ofMinutes(3);

    static Sight in(Cluster cluster, Optional<String> estate) {
        return of(cluster, cluster.meant(FailoverPolicy.class, estate));
    }

    /** Every estate of every namespace, with one request for each kind. */
    static List<Sight> everywhere(Cluster cluster) {
        List<FailoverPolicy> policies = cluster.all(FailoverPolicy.class, true, null);
        if (policies.isEmpty()) {
            throw new Problem("there is no FailoverPolicy in any namespace (context %s)".formatted(cluster.context()));
        }
        Instant askedAt = Instant.now();
        Map<String, Lease> permits = permits(cluster);
        var cities = cluster.byNamespace(CityCluster.class);
        var incidents = cluster.byNamespace(Incident.class);
        var levels = cluster.byNamespace(ServiceSLO.class);
        return Concurrently.map(policies, policy -> {
            EstateKey key = EstateKey.of(policy);
            return new Sight(
                    cluster.context(),
                    askedAt,
                    Optional.ofNullable(permits.get(Cache.namespaceKeyFunc(key.namespace(), key.permitName())))
                            .or(() -> permit(cluster.in(key.namespace()), policy)),
                    policy,
                    cities.apply(key.namespace()),
                    incidents.apply(key.namespace()),
                    levels.apply(key.namespace()));
        });
    }

    /** By their label, because every Node has a Lease too. None for a user who may only get them. */
    private static Map<String, Lease> permits(Cluster cluster) {
        try {
            return cluster.all(Lease.class, true, "siaga.dev/policy").stream()
                    .collect(Collectors.toMap(Cache::metaNamespaceKeyFunc, permit -> permit));
        } catch (Problem _) {
            return Map.of();
        }
    }

    private static Sight of(Cluster cluster, FailoverPolicy policy) {
        return new Sight(
                cluster.context(),
                Instant.now(),
                permit(cluster, policy),
                policy,
                cluster.all(CityCluster.class),
                cluster.all(Incident.class),
                cluster.all(ServiceSLO.class));
    }

    private static Optional<Lease> permit(Cluster cluster, FailoverPolicy policy) {
        try {
            return cluster.find(Lease.class, EstateKey.of(policy).permitName());
        } catch (Problem _) {
            return Optional.empty();
        }
    }

    /** The city whose cluster this is: its operator writes that into the permit. */
    Optional<String> city() {
        return permit.map(lease -> lease.getSpec().getHolderIdentity());
    }

    static Optional<String> contextOf(String city, List<Sight> sights) {
        return sights.stream()
                .filter(sight -> sight.city().filter(city::equals).isPresent())
                .map(Sight::context)
                .findFirst();
    }

    /** Until when this city may accept writes; empty for one that stands by. */
    Optional<Instant> permitUntil() {
        return permit.map(Permits::parse)
                .filter(Permit.Primary.class::isInstance)
                .map(primary -> ((Permit.Primary) primary).until());
    }

    /** As the operator reports it, unless it has stopped: then nobody renews the permit, or writes here at all. */
    Optional<Availability> availability() {
        boolean permitEnded = permitUntil().filter(askedAt::isAfter).isPresent();
        return AvailabilityText.reported(policy)
                .map(reported -> outdated(askedAt).isPresent()
                                || permitEnded && reported.writer().equals(city())
                        ? Availability.UNKNOWN
                        : reported);
    }

    boolean writesStopped() {
        return availability().filter(now -> now.writes().stopped()).isPresent();
    }

    boolean normal() {
        return status().map(status -> "Normal".equals(status.level())).orElse(false);
    }

    /** An operator that stops leaves its last status behind, and that may say Normal. */
    Optional<String> outdated(Instant now) {
        return outdated(policy, cities, now);
    }

    /** The same for a command that needs only the policy. Its user may have no right to the CityClusters. */
    static Optional<String> outdated(Cluster cluster, FailoverPolicy policy, Instant now) {
        return outdated(_ -> cluster.all(CityCluster.class), policy, now);
    }

    /** @param cities reads those of a namespace */
    static Optional<String> outdated(Function<String, List<CityCluster>> cities, FailoverPolicy policy, Instant now) {
        try {
            return outdated(policy, cities.apply(policy.getMetadata().getNamespace()), now);
        } catch (Problem.Forbidden _) {
            return Optional.empty();
        } catch (Problem e) {
            return Optional.of(
                    "it isn't known whether an operator runs, so all this may be outdated: " + e.getMessage());
        }
    }

    private static Optional<String> outdated(FailoverPolicy policy, List<CityCluster> cities, Instant now) {
        return cities.stream()
                .filter(city ->
                        policy.getSpec().cities().contains(city.getMetadata().getName()))
                .flatMap(city -> Stream.ofNullable(city.getStatus()))
                .flatMap(status -> Words.instant(status.lastSeen()).stream())
                .map(seen -> Duration.between(seen, now))
                .min(Comparator.naturalOrder())
                .filter(age -> age.compareTo(UNATTENDED) > 0)
                .map(age -> "no operator has written here for %s, so all this may be outdated: see kubectl siaga doctor"
                        .formatted(Words.span(age)));
    }

    String name() {
        return policy.getMetadata().getNamespace() + "/" + policy.getMetadata().getName();
    }

    Optional<FailoverPolicyStatus> status() {
        return Optional.ofNullable(policy.getStatus());
    }

    /** Whom it takes for the primary. */
    String view() {
        return status().map(
                        status -> "%s under epoch %s".formatted(Words.or(status.holder()), Words.or(status.epoch())))
                .orElse("no operator has reported yet");
    }

    List<HasMetadata> objects() {
        return Stream.of(List.of(policy), cities, incidents, levels)
                .<HasMetadata>flatMap(List::stream)
                .toList();
    }

    /** What the contexts that answered say, if they don't say the same. Cities that see another primary are cut off from each other, or from the quorum. */
    static Map<String, String> disagreement(List<Sight> sights) {
        Map<String, String> views = new LinkedHashMap<>();
        sights.forEach(sight -> views.put(sight.context(), sight.view()));
        return views.values().stream().distinct().count() < 2 ? Map.of() : views;
    }
}
