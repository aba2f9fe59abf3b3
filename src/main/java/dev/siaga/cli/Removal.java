package dev.siaga.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Objects of one city that are deleted together, and are gone before the next ones are. */
record Removal(Site site, String what, List<Removal.Target> targets) {
    /** @param namespace empty text for an object of the whole cluster */
    record Target(ObjectKind kind, String namespace, String name) {
        static Target of(ObjectKind kind, JsonNode object) {
            return new Target(kind, object.at("/metadata/namespace").asText(), ObjectKind.nameOf(object));
        }

        @Override
        public String toString() {
            return kind.name() + " " + (namespace.isEmpty() ? "" : namespace + "/") + name;
        }
    }

    /** Empty if all of them are gone already. */
    Optional<Change> change(Waiting waiting) {
        String all = targets.stream().map(Target::toString).collect(Collectors.joining(", "));
        return Optional.of(new Change(site, "delete %s: %s".formatted(what, all), () -> {
                    byKind().forEach(same -> Concurrently.forEach(
                            same,
                            target -> waiting.write(
                                    "%s: couldn't delete the %s".formatted(site.city(), target),
                                    () -> delete(target))));
                    waiting.until("the deletion in " + site.city(), this::left);
                }))
                .filter(_ -> !targets.isEmpty());
    }

    /** Only the order of the kinds matters. */
    private Collection<List<Target>> byKind() {
        return targets.stream()
                .collect(Collectors.groupingBy(Target::kind, LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    /** No operator is left that could release what it has kept in force. */
    private void delete(Target target) {
        Cluster cluster = site.cluster().in(target.namespace());
        target.kind().find(cluster, target.name()).ifPresent(object -> {
            ObjectNode patch = JsonNodeFactory.instance.objectNode();
            ArrayNode others = patch.putObject("metadata")
                    .put(
                            "resourceVersion",
                            object.at("/metadata/resourceVersion").asText())
                    .putArray("finalizers");
            JsonNode finalizers = object.at("/metadata/finalizers");
            finalizers
                    .valueStream()
                    .filter(one -> !one.asText().startsWith("siaga.dev/"))
                    .forEach(others::add);
            if (others.size() < finalizers.size()) {
                target.kind().patch(cluster, target.name(), PatchType.JSON_MERGE, patch);
            }
            // A namespace that is being deleted refuses to be deleted again.
            if (!object.path("metadata").has("deletionTimestamp")) {
                target.kind().delete(cluster, target.name());
            }
        });
    }

    private Optional<String> left() {
        return Concurrently.filter(
                        targets,
                        target -> target.kind()
                                .find(site.cluster().in(target.namespace()), target.name())
                                .isPresent())
                .stream()
                .findFirst()
                .map(target -> "the %s is still there, and kubectl describe says why".formatted(target));
    }
}
