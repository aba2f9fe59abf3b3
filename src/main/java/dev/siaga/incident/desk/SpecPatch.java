package dev.siaga.incident.desk;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.siaga.api.v1alpha1.Incident;
import dev.siaga.api.v1alpha1.IncidentDeed;
import dev.siaga.api.v1alpha1.IncidentSpec;
import dev.siaga.operator.DurationText;
import dev.siaga.rules.incident.Cause;
import dev.siaga.rules.incident.Situation;
import dev.siaga.rules.incident.Stamp;
import dev.siaga.rules.words.Longer;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The steps of one JSON patch of an incident's spec: they take effect all at once, or none does. */
final class SpecPatch {
    private static final Duration SHORTEST = Duration.ofSeconds(1);

    private final ArrayNode steps = JsonNodeFactory.instance.arrayNode();

    /** Refused, and so to be repeated, when somebody else has changed the spec in between. A new status, which comes often, is no such change. */
    SpecPatch onlyIfStill(Incident incident) {
        step("test", "/metadata/generation").put("value", incident.getMetadata().getGeneration());
        return this;
    }

    SpecPatch set(String field, String value) {
        step("add", "/spec/" + field).put("value", value);
        return this;
    }

    /** To remove what isn't there would be refused. */
    SpecPatch remove(String field, Object before) {
        if (before != null) {
            step("remove", "/spec/" + field);
        }
        return this;
    }

    SpecPatch append(String field, List<IncidentDeed> before, Instant at, String text) {
        if (before == null) {
            step("add", "/spec/" + field).putArray("value");
        }
        return deed(step("add", "/spec/%s/-".formatted(field)), at, text);
    }

    SpecPatch replaceLast(String field, List<IncidentDeed> before, Instant at, String text) {
        return deed(step("replace", "/spec/%s/%d".formatted(field, before.size() - 1)), at, text);
    }

    private SpecPatch deed(ObjectNode step, Instant at, String text) {
        step.putObject("value").put("by", Stamp.SIAGA).put("at", at.toString()).put("text", text);
        return this;
    }

    /** The times of the cause as it is now: those of a milder one are stale. */
    SpecPatch timed(IncidentSpec spec, Cause cause) {
        return become("situation", spec.situation(), cause.situation().map(Situation::word))
                .become(
                        "respondWithin",
                        spec.respondWithin(),
                        cause.respondWithin().map(SpecPatch::text))
                .become(
                        "resolveWithin",
                        spec.resolveWithin(),
                        cause.resolveWithin().map(SpecPatch::text));
    }

    private SpecPatch become(String field, String before, Optional<String> after) {
        return after.map(value -> set(field, value)).orElseGet(() -> remove(field, before));
    }

    private ObjectNode step(String op, String path) {
        return steps.addObject().put("op", op).put("path", path);
    }

    void send(Resource<Incident> resource) {
        resource.patch(PatchContext.of(PatchType.JSON), steps.toString());
    }

    /** Manifests take whole seconds, and none of zero. */
    static String text(Duration time) {
        return DurationText.of(Longer.of(time, SHORTEST));
    }
}
