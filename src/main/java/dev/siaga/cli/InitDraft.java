package dev.siaga.cli;

import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the cities' databases, and drafts what {@code init} writes for them. */
record InitDraft(EstateOptions options, CityContexts places, CitySearch.Asking asking) {
    /** The manifests, and the databases that they were drafted for. */
    sealed interface Draft {
        String manifests();

        CitySearch<?> found();

        InitProfile profile();

        /** What is wrong with the databases, or couldn't be checked. The manifests have it as comments. */
        default List<String> warnings() {
            return this instanceof OfCloudNativePg clusters ? clusters.checks().warnings() : List.of();
        }

        record OfPatroni(String manifests, CitySearch<FoundPatroni> found, InitProfile profile) implements Draft {}

        record OfCloudNativePg(
                String manifests,
                CitySearch<FoundCluster> found,
                InitProfile profile,
                InitCloudNativePg init,
                InitChecks checks)
                implements Draft {}
    }

    Draft draft() {
        // A profile that is misspelt is refused before any cluster is asked.
        options.profile();
        CitySearch<FoundPatroni> patroni = options.clusters().isEmpty()
                ? search(cluster -> PatroniSearch.in(cluster, options.scope()))
                : CitySearch.nothing();
        return patroni.any().isPresent() ? ofPatroni(patroni) : ofCloudNativePg(patroni.notes());
    }

    /** The patch that adds the fencing agent to one city's database. */
    String patch(String city, Consumer<String> warn) {
        CitySearch<FoundCluster> found = clusters();
        if (options.clusters().isEmpty()
                && (found.byCity().isEmpty() || options.scope().isPresent())) {
            return patchOfPatroni(city, found.notes());
        }
        InitCloudNativePg init = init(found, List.of());
        String patch = init.patch(city);
        InitChecks.of(init).warnings(city).forEach(warn);
        return patch;
    }

    private Draft ofPatroni(CitySearch<FoundPatroni> patroni) {
        FoundPatroni any = patroni.any().orElseThrow();
        CitySearch<List<FoundPooler>> poolers = poolers(patroni, any.namespace());
        InitProfile profile = profile();
        String manifests = InitManifests.of(
                options.estate(),
                places.cities(),
                places.witness(),
                profile,
                any,
                patroni.byCity(),
                new InitPoolers(options.estate(), poolers.byCity()),
                notes(patroni, poolers),
                options.operators());
        return new Draft.OfPatroni(manifests, patroni, profile);
    }

    private Draft ofCloudNativePg(List<String> ofPatroni) {
        CitySearch<FoundCluster> found = clusters();
        InitCloudNativePg init = init(found, ofPatroni);
        CitySearch<List<FoundPooler>> poolers =
                poolers(found, found.any().orElseThrow().namespace());
        InitProfile profile = profile();
        InitChecks checks = InitChecks.of(init);
        String manifests = init.manifests(
                places.witness(),
                profile,
                new InitPoolers(options.estate(), poolers.byCity()),
                Stream.concat(notes(found, poolers).stream(), checks.warnings().stream())
                        .toList());
        return new Draft.OfCloudNativePg(manifests, found, profile, init, checks);
    }

    /** @param ofPatroni why no Patroni was found, if one was looked for */
    private InitCloudNativePg init(CitySearch<FoundCluster> found, List<String> ofPatroni) {
        if (found.byCity().isEmpty()) {
            boolean several = found.notes().stream().anyMatch(note -> note.contains("--cluster"));
            throw new Problem(
                    ofPatroni.isEmpty() || several
                            ? "no Cluster of CloudNativePG was found that Siaga can work with: "
                                    + String.join("; ", found.notes())
                            : "no Patroni cluster was found that Siaga can work with: " + String.join("; ", ofPatroni));
        }
        if (options.agentImage().isPresent()) {
            throw new Problem("--agent-image is only for Patroni: with CloudNativePG, upgrade the operators first");
        }
        return new InitCloudNativePg(options.estate(), places.cities(), found.byCity(), options.operators());
    }

    private String patchOfPatroni(String city, List<String> ofCloudNativePg) {
        if (!places.byCity().containsKey(city)) {
            throw new Problem("--cluster-patch must name one of the cities: " + String.join(", ", places.cities()));
        }
        CitySearch<String> patch = CitySearch.in(
                places.only(Set.of(city)),
                asking,
                cluster -> InitAgent.of(
                                cluster,
                                PatroniSearch.in(cluster, options.scope()),
                                options.operators(),
                                options.agentImage())
                        .document(cluster));
        if (patch.byCity().isEmpty()) {
            throw new Problem(Stream.concat(
                            patch.notes().stream(), ofCloudNativePg.stream().filter(note -> note.contains("--cluster")))
                    .collect(Collectors.joining("; ")));
        }
        return patch.byCity().get(city);
    }

    private CitySearch<FoundCluster> clusters() {
        return search(cluster -> FoundCluster.in(cluster, options.clusters(), options.operators()));
    }

    /** A city whose database wasn't found has its note already. */
    private CitySearch<List<FoundPooler>> poolers(CitySearch<?> databases, String namespace) {
        return CitySearch.in(
                places.only(databases.byCity().keySet()), asking, cluster -> FoundPooler.in(cluster.in(namespace)));
    }

    private InitProfile profile() {
        return options.profile()
                .orElseGet(() ->
                        InitProfile.chosen(search(cluster -> InitProfile.Surroundings.of(cluster, options.operators()))
                                .byCity()));
    }

    private static List<String> notes(CitySearch<?> databases, CitySearch<?> poolers) {
        return Stream.concat(databases.notes().stream(), poolers.notes().stream())
                .toList();
    }

    <T> CitySearch<T> search(Function<Cluster, T> find) {
        return CitySearch.in(places, asking, find);
    }
}
