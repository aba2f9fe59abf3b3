package dev.siaga.cli;

import dev.siaga.api.v1alpha1.CityCluster;
import dev.siaga.api.v1alpha1.CityClusterStatus;
import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.api.v1alpha1.FailoverPolicyStatus;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * What follows the manifests: the operators report, doctor judges, and the dry run ends.
 *
 * @param sites the primary city comes first
 */
record Activation(List<Site> sites, String estate, String operators, Waiting waiting) {
    /** An operator has polled every member, and has heard the other cities, by then. */
    private static final Duration SETTLING = Duration.ofMinutes(2);

    /** Before that, doctor would find no fault only because it knows nothing. */
    void awaitReports() {
        sites.forEach(site -> waiting.until("the operator in " + site.city(), () -> unreported(site)));
    }

    /** The earlier cities count until the primary city has recorded the change. */
    void awaitCities() {
        sites.forEach(site ->
                waiting.until("the new cities to count in " + site.city(), () -> CitiesInForce.awaited(policy(site))));
    }

    /** @param settling whether a fault may only mean that an operator hasn't seen a change yet */
    Examination examine(boolean settling) {
        var last = new AtomicReference<Examination>();
        Optional<String> fault = waiting.atMost(settling ? SETTLING : Duration.ZERO, "doctor to find no fault", () -> {
            last.set(null);
            last.set(Examination.of(sites.stream()
                    .map(site ->
                            Examination.look(site.cluster(), Optional.of(estate), Optional.of(site.city()), operators))
                    .toList()));
            return last.get().firstFault();
        });
        return Optional.ofNullable(last.get()).orElseThrow(() -> new Problem(fault.orElseThrow()));
    }

    boolean inDryRun() {
        return sites.stream().anyMatch(this::inDryRun);
    }

    /** Answers on whom the cities agree. */
    String activate() {
        for (Site site : sites) {
            if (inDryRun(site)) {
                waiting.tell().accept(site.city() + ": end the dry run");
                site.cluster().patch(policy(site), "{\"spec\": {\"dryRun\": null}}");
            }
        }
        waiting.until("the primary's permit", this::disagreement);
        return sight(sites.getFirst()).view();
    }

    private boolean inDryRun(Site site) {
        return Boolean.TRUE.equals(policy(site).getSpec().dryRun());
    }

    private Optional<String> unreported(Site site) {
        FailoverPolicy policy = policy(site);
        if (!seen(policy)) {
            return Optional.of(
                    "it hasn't read the FailoverPolicy: see kubectl -n %s logs deployment/siaga".formatted(operators));
        }
        if (policy.getStatus().lastDecision() == null
                || "Invalid".equals(policy.getStatus().phase())) {
            return Optional.of("it doesn't run the estate: " + why(policy.getStatus()));
        }
        return Optional.ofNullable(site.cluster()
                                .named(CityCluster.class, site.city())
                                .getStatus())
                        .map(CityClusterStatus::role)
                        .filter(role -> !role.equals("Unknown"))
                        .isPresent()
                ? Optional.empty()
                : Optional.of("it hasn't seen the database: see kubectl siaga doctor");
    }

    private Optional<String> disagreement() {
        List<Sight> sights = sites.stream().map(this::sight).toList();
        Optional<String> behind = sights.stream()
                .filter(sight ->
                        !seen(sight.policy()) || sight.policy().getStatus().holder() == null)
                .findFirst()
                .map(sight -> "the context %s knows no primary: %s"
                        .formatted(
                                sight.context(),
                                sight.status().map(Activation::decision).orElse("it has no status")));
        return behind.or(() -> Optional.of(Sight.disagreement(sights))
                        .filter(views -> !views.isEmpty())
                        .map(views -> "the cities don't agree who is primary: " + views))
                .or(() -> Optional.of("no city is primary with a permit")
                        .filter(_ -> sights.stream()
                                .noneMatch(sight -> Move.leads(sight.policy())
                                        && sight.permitUntil().isPresent())));
    }

    static boolean seen(FailoverPolicy policy) {
        return policy.getStatus() != null
                && Objects.equals(
                        policy.getStatus().observedGeneration(),
                        policy.getMetadata().getGeneration());
    }

    private static String why(FailoverPolicyStatus status) {
        return status.condition("Ready")
                .map(condition -> Words.or(condition.getMessage()))
                .orElse("it gives no reason");
    }

    private static String decision(FailoverPolicyStatus status) {
        return status.lastDecision() == null
                ? why(status)
                : status.lastDecision().message();
    }

    private Sight sight(Site site) {
        return Sight.in(site.cluster(), Optional.of(estate));
    }

    private FailoverPolicy policy(Site site) {
        return site.cluster().named(FailoverPolicy.class, estate);
    }
}
