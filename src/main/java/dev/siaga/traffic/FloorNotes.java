package dev.siaga.traffic;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.siaga.estate.TrafficPlan.Scale;
import dev.siaga.operator.ObjectNames;
import dev.siaga.rules.traffic.FloorNote;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.quarkus.runtime.annotations.RegisterForReflection;
import jakarta.inject.Singleton;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import org.jboss.logging.Logger;

/**
 * What was found before a floor was raised, in the ConfigMap {@code siaga-floors} of the estate's namespace: it outlives the operator and the CityCluster. An
 * annotation on a Deployment would need the right to change all of it.
 */
@Singleton
class FloorNotes {
    static final String NAME = "siaga-floors";
    private static final Logger LOG = Logger.getLogger(FloorNotes.class);
    private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);
    private static final ObjectMapper JSON = new ObjectMapper();

    /** All notes of a namespace, as of one version of the ConfigMap; without one there is none. */
    record Book(Optional<String> version, Map<Scale, FloorNote> notes) {
        Book {
            notes = Map.copyOf(notes);
        }
    }

    @RegisterForReflection
    @JsonIgnoreProperties(ignoreUnknown = true)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Document(
            String kind, String apiVersion, String name, int found, int set, int was, Map<String, Integer> claims) {}

    private final KubernetesClient client;

    FloorNotes(KubernetesClient client) {
        this.client = client;
    }

    Book read(String namespace) {
        return Optional.ofNullable(map(namespace).get())
                .map(FloorNotes::book)
                .orElseGet(() -> new Book(Optional.empty(), Map.of()));
    }

    /** Refused when somebody has written since the book was read. */
    Book write(String namespace, Book book, Scale scale, FloorNote note) {
        String key = key(scale);
        String value = note.over() ? null : write(scale, note);
        if (book.version().isEmpty()) {
            return value == null
                    ? book
                    : book(client.resource(new ConfigMapBuilder()
                                    .withNewMetadata()
                                    .withName(NAME)
                                    .withNamespace(namespace)
                                    .addToLabels("app.kubernetes.io/managed-by", "siaga")
                                    .endMetadata()
                                    .addToData(key, value)
                                    .build())
                            .create());
        }
        ObjectNode patch = JSON.createObjectNode();
        patch.putObject("metadata").put("resourceVersion", book.version().get());
        patch.putObject("data").put(key, value);
        return book(map(namespace).patch(MERGE, patch.toString()));
    }

    private Resource<ConfigMap> map(String namespace) {
        return client.configMaps().inNamespace(namespace).withName(NAME);
    }

    /** How it is found again, whatever else a manifest says of it. */
    static Scale bare(Scale scale) {
        return new Scale(scale.kind(), scale.apiVersion(), scale.name(), 1, OptionalInt.empty());
    }

    private static String key(Scale scale) {
        return scale.kind() + "." + scale.name();
    }

    private static Book book(ConfigMap map) {
        Map<Scale, FloorNote> notes = new HashMap<>();
        Objects.requireNonNullElse(map.getData(), Map.<String, String>of()).forEach((key, value) -> {
            try {
                Document read = checked(JSON.readValue(value, Document.class));
                notes.put(
                        new Scale(
                                Objects.requireNonNull(read.kind()),
                                Optional.ofNullable(read.apiVersion()),
                                Objects.requireNonNull(read.name()),
                                1,
                                OptionalInt.empty()),
                        new FloorNote(
                                read.found(),
                                read.set(),
                                read.was(),
                                Objects.requireNonNullElse(read.claims(), Map.of())));
            } catch (JsonProcessingException | NullPointerException | IllegalArgumentException e) {
                LOG.warnf(
                        "configmap=%s/%s key=%s can't be read, so it is left alone: %s",
                        map.getMetadata().getNamespace(), NAME, key, e.getMessage());
            }
        });
        return new Book(Optional.of(map.getMetadata().getResourceVersion()), notes);
    }

    /** Whoever may edit the ConfigMap must not stop a workload through it. Siaga itself never notes a floor below one. */
    private static Document checked(Document read) {
        if (Math.min(read.found(), read.set()) < 1) {
            throw new IllegalArgumentException("a floor must be at least 1");
        }
        if (!ObjectNames.valid(read.name())) {
            throw new IllegalArgumentException("it names no workload");
        }
        return read;
    }

    private static String write(Scale scale, FloorNote note) {
        try {
            return JSON.writeValueAsString(new Document(
                    scale.kind(),
                    scale.apiVersion().orElse(null),
                    scale.name(),
                    note.found(),
                    note.set(),
                    note.was(),
                    note.claims()));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }
}
