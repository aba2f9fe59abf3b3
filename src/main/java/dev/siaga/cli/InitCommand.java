package dev.siaga.cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "init",
        description = {
            "Write the manifests of an estate for the Patroni clusters, or the Clusters of CloudNativePG, that are there already.",
            "It reads the context of each city, or only those that --context names. What it can't find is marked CHANGE-ME. It changes nothing in any cluster: read the manifests, then apply them in every city."
        })
final class InitCommand extends ClusterCommand implements Callable<Integer> {
    @Parameters(paramLabel = "ESTATE", description = "How the FailoverPolicy is to be called.")
    private String estate;

    @Option(
            names = "--city",
            paramLabel = "CITY[=CONTEXT]",
            split = ",",
            required = true,
            description =
                    "The cities: an odd number from three on, or an even number with --witness; each with its context, if that isn't called like the city.")
    private List<String> cities = List.of();

    @Option(
            names = "--witness",
            paramLabel = "NAME",
            description =
                    "With two or four cities: the name of the quorum's member in a further place, which runs no database.")
    private Optional<String> witness = Optional.empty();

    @Option(
            names = "--profile",
            paramLabel = "fast|standard",
            description =
                    "The timeouts of a failover. By default they are fast, unless the network between the cities is slow or a control plane is managed by a cloud.")
    private Optional<String> profile = Optional.empty();

    @Option(names = "--scope", paramLabel = "SCOPE", description = "Patroni's scope, where a namespace has several.")
    private Optional<String> scope = Optional.empty();

    @Option(
            names = "--cluster",
            paramLabel = "NAME",
            split = ",",
            description = "The cities' Clusters of CloudNativePG, where a namespace has several, or has Patroni too.")
    private List<String> clusters = List.of();

    @Option(
            names = "--cluster-patch",
            paramLabel = "CITY",
            description =
                    "Instead of the manifests, write the patch that adds the fencing agent to this city's database: for kubectl patch --patch-file. A Cluster of CloudNativePG is also prepared by it, and needs --type=merge.")
    private Optional<String> patchFor = Optional.empty();

    @Option(
            names = "--agent-image",
            paramLabel = "IMAGE",
            description =
                    "With --cluster-patch for Patroni: the image of Siaga that the agent runs. By default it is the operator's. Name the new one to add the agent before an upgrade.")
    private Optional<String> agentImage = Optional.empty();

    @Option(
            names = "--to",
            paramLabel = "FILE",
            description = "Write into this file, which must not exist yet, instead of to standard output.")
    private Optional<Path> file = Optional.empty();

    @Option(
            names = "--operator-namespace",
            paramLabel = "NAME",
            defaultValue = "siaga-system",
            description =
                    "Where the operator is installed, which is granted to read Patroni's credentials (default: siaga-system).")
    private String operators;

    @Override
    public Integer call() {
        Map<String, String> contexts = contexts();
        List<String> names = List.copyOf(contexts.keySet());
        Optional<InitProfile> named = profile.map(InitProfile::named);
        boolean onlyClusters = !clusters.isEmpty() || patchFor.isPresent();
        Search<FoundPatroni> patroni = onlyClusters
                ? new Search<>(Map.of(), Optional.empty(), List.of())
                : search(contexts, cluster -> PatroniSearch.in(cluster, scope));
        Supplier<InitProfile> timeouts = () -> named.orElseGet(() ->
                InitProfile.chosen(search(contexts, cluster -> InitProfile.Surroundings.of(cluster, operators))
                        .byCity()));
        if (patroni.any().isPresent()) {
            Search<List<FoundPooler>> poolers = poolers(
                    contexts, patroni.byCity().keySet(), patroni.any().get().namespace());
            write(InitManifests.of(
                    estate,
                    names,
                    witness,
                    timeouts.get(),
                    patroni.any().get(),
                    patroni.byCity(),
                    new InitPoolers(estate, poolers.byCity()),
                    Stream.concat(patroni.notes().stream(), poolers.notes().stream())
                            .toList(),
                    operators));
            return 0;
        }
        Search<FoundCluster> found = search(contexts, cluster -> FoundCluster.in(cluster, clusters, operators));
        if (patchFor.isPresent() && clusters.isEmpty() && (found.byCity().isEmpty() || scope.isPresent())) {
            write(patchOfPatroni(contexts, patchFor.get(), found.notes()));
            return 0;
        }
        if (found.byCity().isEmpty()) {
            boolean several = found.notes().stream().anyMatch(note -> note.contains("--cluster"));
            throw new Problem(
                    onlyClusters || several
                            ? "no Cluster of CloudNativePG was found that Siaga can work with: "
                                    + String.join("; ", found.notes())
                            : "no Patroni cluster was found that Siaga can work with: "
                                    + String.join("; ", patroni.notes()));
        }
        if (agentImage.isPresent()) {
            throw new Problem("--agent-image is only for Patroni: with CloudNativePG, upgrade the operators first");
        }
        var init = new InitCloudNativePg(estate, names, found.byCity(), operators);
        if (patchFor.isPresent()) {
            write(init.patch(patchFor.get()));
            return 0;
        }
        Search<List<FoundPooler>> poolers = poolers(
                contexts, found.byCity().keySet(), found.any().orElseThrow().namespace());
        write(init.manifests(
                witness,
                timeouts.get(),
                new InitPoolers(estate, poolers.byCity()),
                Stream.concat(found.notes().stream(), poolers.notes().stream()).toList()));
        return 0;
    }

    /** A city whose database wasn't found has its note already. */
    private Search<List<FoundPooler>> poolers(Map<String, String> contexts, Set<String> seen, String namespace) {
        Map<String, String> asked = new LinkedHashMap<>(contexts);
        asked.keySet().retainAll(seen);
        return asked.isEmpty()
                ? new Search<>(Map.of(), Optional.empty(), List.of())
                : search(asked, cluster -> FoundPooler.in(cluster.in(namespace)));
    }

    private String patchOfPatroni(Map<String, String> contexts, String city, List<String> ofCloudNativePg) {
        if (!contexts.containsKey(city)) {
            throw new Problem("--cluster-patch must name one of the cities: " + String.join(", ", contexts.keySet()));
        }
        Search<String> patch = search(
                Map.of(city, contexts.get(city)), cluster -> InitAgent.patch(cluster, scope, operators, agentImage));
        return Optional.ofNullable(patch.byCity().get(city))
                .orElseThrow(() -> new Problem(Stream.concat(
                                patch.notes().stream(),
                                ofCloudNativePg.stream().filter(note -> note.contains("--cluster")))
                        .collect(Collectors.joining("; "))));
    }

    /** @param any one that was found, perhaps in a context of no city */
    private record Search<T>(Map<String, T> byCity, Optional<T> any, List<String> notes) {}

    private <T> Search<T> search(Map<String, String> contexts, Function<Cluster, T> find) {
        List<Connection.Answer<T>> answers = connection().everywhereOr(contexts.values(), find);
        Map<String, T> found = new LinkedHashMap<>();
        List<String> notes = new ArrayList<>();
        contexts.forEach((city, context) -> answers.stream()
                .filter(answer -> answer.context().equals(context))
                .findFirst()
                .ifPresentOrElse(
                        answer -> answer.result()
                                .ifPresentOrElse(
                                        one -> found.put(city, one),
                                        () -> notes.add("%s: %s".formatted(city, answer.trouble()))),
                        () -> notes.add(
                                "%1$s: the context %2$s wasn't asked, so its CityCluster is a guess: name its context with --city %1$s=CONTEXT"
                                        .formatted(city, context))));
        return new Search<>(
                found,
                Stream.concat(found.values().stream(), Connection.results(answers).stream())
                        .findFirst(),
                notes);
    }

    private Map<String, String> contexts() {
        Map<String, String> contexts = new LinkedHashMap<>();
        cities.forEach(city -> {
            String[] parts = city.split("=", 2);
            contexts.put(parts[0], parts.length == 2 ? parts[1] : parts[0]);
        });
        int votes = contexts.size() + (witness.isPresent() ? 1 : 0);
        if (votes < 3 || votes % 2 == 0) {
            throw new Problem(
                    "an estate has an odd number of cities, at least three, or an even number and --witness: --city names "
                            + contexts.size());
        }
        if (witness.filter(name -> contexts.containsKey(name) || !name.matches("[a-z]([-a-z0-9]{0,30}[a-z0-9])?"))
                .isPresent()) {
            throw new Problem(
                    "--witness must name a further place, in at most 32 small letters, digits and hyphens: give the name of its etcd member");
        }
        return contexts;
    }

    private void write(String manifests) {
        if (file.isEmpty()) {
            output().text(manifests);
            return;
        }
        if (Files.exists(file.get())) {
            throw new Problem(file.get() + " exists already: name another file, or remove it");
        }
        try {
            Files.writeString(file.get(), manifests);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        output().lines(List.of((patchFor.isPresent()
                        ? "wrote %s: read it, then kubectl patch the database with it"
                        : "wrote %s: read it, then kubectl apply -f it in every city")
                .formatted(file.get())));
    }
}
