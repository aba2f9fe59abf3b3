package dev.siaga.cli;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Why {@code adopt} changes nothing at all. Each reason names its remedy. */
record AdoptRefusals(
        List<Site> sites, InitDraft.Draft draft, DraftedObjects objects, StoredEstate stored, boolean citiesChange) {
    /** The rights at the quorum are those of one namespace. */
    static void ofNamespaces(List<Site> sites) {
        if (sites.stream().map(site -> site.cluster().namespace()).distinct().count() > 1) {
            throw new Problem(
                    "an estate has the same namespace in every city, and the contexts differ: name it with -n");
        }
    }

    void check() {
        if (draft.found().byCity().size() < sites.size()) {
            throw new Problem("every city needs its database first: "
                    + String.join("; ", draft.found().notes()));
        }
        if (draft instanceof InitDraft.Draft.OfCloudNativePg clusters) {
            List<String> faults = clusters.checks().faults();
            if (!faults.isEmpty()) {
                throw new Problem("nothing was changed. In " + String.join(". In ", faults));
            }
        }
        sites.forEach(this::installed);
        sites.forEach(site -> stored.byCity().get(site.city()).stream()
                .filter(ObjectKind.POLICY::has)
                .forEach(policy -> same(site, policy)));
        List<String> gaps = unstored().flatMap(this::gaps).toList();
        if (!gaps.isEmpty()) {
            throw new Problem(
                    "nothing was changed, because values are missing. %s. Correct that in the cities, and run adopt again. Or write the manifests with --to FILE, replace each CHANGE-ME, apply them in every city, and then run adopt again"
                            .formatted(String.join(". ", gaps)));
        }
    }

    /** What no city has yet, so that it is made from the draft. */
    Stream<DraftedObjects.Drafted> unstored() {
        return objects.ofSiaga().stream()
                .filter(drafted -> stored.original(drafted.object()).isEmpty());
    }

    private void installed(Site site) {
        Cluster cluster = site.cluster();
        String kind = ObjectKind.POLICY.plural() + "." + ObjectKind.POLICY.group();
        if (ObjectKind.of(CustomResourceDefinition.class).find(cluster, kind).isEmpty()) {
            throw new Problem("Siaga isn't installed in %s: install it there first".formatted(site.city()));
        }
        if (draft instanceof InitDraft.Draft.OfCloudNativePg
                && ObjectKind.of(ClusterRole.class)
                        .find(cluster, "siaga-cloudnativepg")
                        .isEmpty()) {
            throw new Problem(
                    "Siaga is installed in %s without its component for CloudNativePG: add that, as docs/cloudnativepg.md says"
                            .formatted(site.city()));
        }
    }

    private void same(Site site, JsonNode policy) {
        String name = ObjectKind.nameOf(policy);
        if (!name.equals(stored.estate())) {
            throw new Problem(
                    "in %s the namespace has the estate %s, and each estate needs its own: name that estate, or another namespace"
                            .formatted(site.city(), name));
        }
        if (policy.path("metadata").has("deletionTimestamp")) {
            throw new Problem(
                    "in %s the FailoverPolicy %s is being deleted: wait until it is gone".formatted(site.city(), name));
        }
        Set<String> cities =
                policy.at("/spec/cities").valueStream().map(JsonNode::asText).collect(Collectors.toSet());
        if (!citiesChange && !cities.equals(sites.stream().map(Site::city).collect(Collectors.toSet()))) {
            throw new Problem(
                    "the estate %s has the cities %s: name the contexts of just these. To add or remove a city, add --change-cities (docs/cities.md)"
                            .formatted(name, policy.at("/spec/cities")));
        }
    }

    private Stream<String> gaps(DraftedObjects.Drafted drafted) {
        List<String> ofPoolers = drafted.object().at("/spec/poolers").findValuesAsText("credentialsSecret");
        return drafted.gaps().stream()
                .filter(line -> ofPoolers.stream()
                        .noneMatch(secret -> line.startsWith("credentialsSecret: %s ".formatted(secret))
                                && exists(ObjectKind.nameOf(drafted.object()), secret)))
                .map(line -> "The %s has: %s".formatted(DraftedObjects.title(drafted.object()), line));
    }

    /** The draft asks for a pooler's Secret without having looked for it. */
    private boolean exists(String city, String secret) {
        return sites.stream()
                .anyMatch(site -> site.city().equals(city)
                        && site.cluster().find(Secret.class, secret).isPresent());
    }
}
