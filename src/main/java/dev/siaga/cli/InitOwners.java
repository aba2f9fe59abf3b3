package dev.siaga.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.siaga.adapter.patroni.Maker;
import dev.siaga.cli.doctor.Known;
import dev.siaga.rules.failover.model.Timing;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What {@code init} says of the operators that made the Patroni clusters: comments in the manifests, with the lines to copy. */
final class InitOwners {
    private InitOwners() {}

    /** How Patroni is reached, where its maker always gives it certificates. */
    static Optional<String> authority(FoundPatroni found) {
        return found.maker().moves() == Maker.Moves.BY_RESOURCE
                ? Optional.of(found.maker().resource(found.scope())
                        + (hasOwnCertificate(found) ? "-patroni-ca" : "-cluster-cert"))
                : Optional.empty();
    }

    /** The operator then makes no NAME-cluster-cert, and still signs Patroni's certificate with its own root. */
    private static boolean hasOwnCertificate(FoundPatroni found) {
        return found.resource() instanceof Known.Seen<Optional<OwnersResource>>(Optional<OwnersResource> seen)
                && seen.filter(resource -> resource.spec().has("customTLSSecret")
                                || resource.spec().path("secrets").has("customTLSSecret"))
                        .isPresent();
    }

    /** What holds in every city. */
    static List<String> notes(Maker maker) {
        return Stream.of(ofMaker(maker), GitOpsAdvice.forPatroni(maker))
                .flatMap(List::stream)
                .toList();
    }

    private static List<String> ofMaker(Maker maker) {
        return switch (maker) {
            case ZALANDO ->
                List.of(
                        "Zalando's operator made these Patroni clusters. Siaga changes none of its postgresql resources, so GitOps has nothing to ignore there.",
                        "Leave spec.standby of each as it is, also after a failover: adding or removing it restarts the members.");
            case PERCONA, CRUNCHY ->
                List.of("%s's operator made these Patroni clusters. Siaga moves the primary by spec.standby of its %s."
                        .formatted(maker.word(), maker.kind().name()));
            case NONE, STACKGRES -> List.of();
        };
    }

    /** The lines that are missing in one city's resource, or why nobody can say; nothing if it is complete. */
    static String missing(String city, List<String> cities, FoundPatroni found, Timing.LockTiming timing) {
        return switch (found.resource()) {
            case Known.Hidden<Optional<OwnersResource>>(String why) -> comment("%s: %s".formatted(city, why));
            case Known.Seen<Optional<OwnersResource>>(Optional<OwnersResource> seen) ->
                seen.map(resource -> missing(city, cities, found, resource, timing))
                        .orElseGet(() -> slowerPatroni(city, found, timing));
        };
    }

    private static String missing(
            String city, List<String> cities, FoundPatroni found, OwnersResource resource, Timing.LockTiming timing) {
        List<String> slots = cities.stream()
                .filter(other -> !other.equals(city))
                .map(InitManifests::slot)
                .toList();
        ObjectNode missing =
                OwnersSettings.missing(found.maker(), resource.spec(), found.settings(), Optional.of(timing), slots);
        if (found.address().isEmpty()) {
            expose(missing, found.maker());
        }
        String root = hasOwnCertificate(found)
                ? comment(
                        "In %s, the %s has a customTLSSecret. Create the Secret %s with the key ca.crt, and copy root.crt of the operator's root into it, without root.key"
                                .formatted(
                                        city, resource.name(), authority(found).orElseThrow()))
                : "";
        return root
                + (missing.isEmpty()
                        ? ""
                        : comment("In %s, %s".formatted(city, OwnersSettings.remedy(resource, missing))));
    }

    private static String slowerPatroni(String city, FoundPatroni found, Timing.LockTiming timing) {
        return found.timing().slowerThan(timing)
                ? comment(
                        "In %s, run: patronictl edit-config --force --set ttl=%d --set loop_wait=%d --set retry_timeout=%d"
                                .formatted(
                                        city,
                                        timing.ttl().toSeconds(),
                                        timing.loopWait().toSeconds(),
                                        timing.retryTimeout().toSeconds()))
                : "";
    }

    private static String comment(String text) {
        return "# " + Words.printable(text) + "\n";
    }

    private static void expose(ObjectNode missing, Maker maker) {
        switch (maker) {
            case ZALANDO ->
                missing.put("enableMasterLoadBalancer", true)
                        .putArray("allowedSourceRanges")
                        .add(OwnersSettings.NETWORKS);
            case PERCONA -> missing.putObject("expose").put("type", "LoadBalancer");
            case CRUNCHY -> missing.putObject("service").put("type", "LoadBalancer");
            case NONE, STACKGRES -> {}
        }
    }
}
