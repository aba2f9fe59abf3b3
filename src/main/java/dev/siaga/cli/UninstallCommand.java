package dev.siaga.cli;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "uninstall",
        description = {
            "Remove Siaga from all cities: the FailoverPolicies, the operators, the admission objects, the quorum, the rights, the kinds and the namespace.",
            "The databases go on running, without a failover between cities. It says what it will delete, and asks. You can run it again after an interruption."
        })
final class UninstallCommand extends ClusterCommand implements Callable<Integer> {
    @Mixin
    private Consent consent;

    @Mixin
    private StepTimeout timeout;

    @Option(
            names = "--city",
            paramLabel = "CITY=CONTEXT",
            split = ",",
            description =
                    "A city's context, if that isn't called like the city, and its cluster doesn't tell its name.")
    private Map<String, String> contextByCity = new LinkedHashMap<>();

    @Mixin
    private OperatorNamespace operators;

    @Override
    public Integer call() {
        Waiting waiting = timeout.waiting(output());
        List<String> contexts = Stream.concat(connection().named().stream(), contextByCity.values().stream())
                .distinct()
                .toList();
        if (contexts.isEmpty()) {
            throw new Problem("name the contexts of all cities, and that of the witness, with --context");
        }
        return connection()
                .together(
                        contexts,
                        clusters -> uninstall(clusters.stream().map(this::site).toList(), waiting));
    }

    private int uninstall(List<Site> sites, Waiting waiting) {
        List<Change> policies = estates(sites).stream()
                .flatMap(estate -> estate.deletions(waiting).stream())
                .toList();
        List<Change> deployments = parts(sites, waiting, UninstallParts::deployments);
        List<Change> rest = rest(sites, waiting);
        List<Change> all =
                Stream.of(policies, deployments, rest).flatMap(List::stream).toList();
        if (all.isEmpty()) {
            output().say("Nothing of Siaga is left in these clusters.");
            return 0;
        }
        List<String> unnamed = unnamedWitness(sites);
        output().say(
                        consent.dryRun()
                                ? "Nothing was changed. Without --dry-run, uninstall does this:"
                                : "uninstall does this:");
        all.forEach(change -> output().say("  " + change.line()));
        output().say("The databases go on running. They have no fence and no failover between cities afterwards.");
        output().warn(unnamed);
        if (consent.dryRun()) {
            return 0;
        }
        consent.require("uninstall", output());
        // The question may have waited for long, and the primary may have moved meanwhile.
        UninstallEstate.deleteAll(estates(sites), waiting, this::run);
        sites.stream().map(LeftDatabases::new).forEach(databases -> {
            databases.awaitDisarmed(waiting);
            output().warn(databases.pinnedWriters());
        });
        deployments.forEach(this::run);
        sites.forEach(site -> waiting.until("the operator in %s to stop".formatted(site.city()), () -> operator(site)));
        rest(sites, waiting).forEach(this::run);
        output().say(
                        "Siaga is removed. Before you install it again, restart kube-apiserver in each city, because it still uses the old permits.");
        return 0;
    }

    private static List<UninstallEstate> estates(List<Site> sites) {
        Set<String> cities = sites.stream().map(Site::city).collect(Collectors.toSet());
        List<UninstallEstate> estates = UninstallEstate.all(sites);
        estates.forEach(estate -> estate.check(cities));
        return estates;
    }

    /** The namespace goes last, because it has the note of the cluster's name. */
    private List<Change> rest(List<Site> sites, Waiting waiting) {
        return Stream.<Function<UninstallParts, Removal>>of(
                        UninstallParts::admission,
                        UninstallParts::quorum,
                        UninstallParts::rights,
                        UninstallParts::definitions,
                        UninstallParts::namespace)
                .flatMap(part -> parts(sites, waiting, part).stream())
                .toList();
    }

    private List<Change> parts(List<Site> sites, Waiting waiting, Function<UninstallParts, Removal> part) {
        return Concurrently.map(sites, site -> part.apply(new UninstallParts(site, operators.name()))).stream()
                .flatMap(removal -> removal.change(waiting).stream())
                .toList();
    }

    /** One that still ran could put the admission policies back. */
    private Optional<String> operator(Site site) {
        String labels = "app.kubernetes.io/name=siaga,app.kubernetes.io/component=operator";
        return new MemberPods(site.cluster().in(operators.name()).all(Pod.class, false, labels))
                .first(_ -> true, "is still there");
    }

    private List<String> unnamedWitness(List<Site> sites) {
        return sites.stream()
                .flatMap(site -> StoredPlace.in(site.cluster(), operators.name()).witness().stream())
                .distinct()
                .filter(witness -> sites.stream().noneMatch(site -> site.city().equals(witness)))
                .map(witness -> "the witness %s keeps its member of the quorum: run uninstall with its context too"
                        .formatted(Words.plain(witness)))
                .toList();
    }

    private Site site(Cluster cluster) {
        return new Site(
                contextByCity.keySet().stream()
                        .filter(city -> contextByCity.get(city).equals(cluster.context()))
                        .findFirst()
                        .orElseGet(() -> UninstallEstate.city(cluster, operators.name())),
                cluster);
    }

    private void run(Change change) {
        output().say(change.line());
        change.act().run();
    }
}
