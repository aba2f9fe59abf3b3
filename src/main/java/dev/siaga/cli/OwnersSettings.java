package dev.siaga.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.siaga.adapter.patroni.Maker;
import dev.siaga.cli.doctor.Facts;
import dev.siaga.rules.failover.model.Timing;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What is missing in the resource from which a maker writes Patroni's configuration again and again. A human adds it there once: in
 * Git, if that is where it comes from.
 */
final class OwnersSettings {
    static final String NETWORKS = "CHANGE-ME-to-the-networks-of-all-cities";

    private static final String DYNAMIC = "dynamicConfiguration";

    private OwnersSettings() {}

    /**
     * Empty if nothing is missing.
     *
     * @param spec of the maker's resource
     * @param patroni what Patroni's configuration says now
     * @param policy the slowest timing that is wanted, if any
     * @param slots those that this city keeps for the others
     */
    static ObjectNode missing(
            Maker maker,
            JsonNode spec,
            Facts.Settings patroni,
            Optional<Timing.LockTiming> policy,
            Collection<String> slots) {
        ObjectNode missing = JsonNodeFactory.instance.objectNode();
        ObjectNode wanted = maker == Maker.ZALANDO
                ? zalando(spec.path("patroni"), patroni, policy, slots)
                : crunchy(maker, spec.path("patroni"), patroni.timing(), policy, slots);
        if (!wanted.isEmpty()) {
            missing.set("patroni", wanted);
        }
        // Without it, the load balancer admits only 127.0.0.1.
        if (maker == Maker.ZALANDO
                && spec.path("enableMasterLoadBalancer").asBoolean()
                && spec.path("allowedSourceRanges").isEmpty()) {
            missing.putArray("allowedSourceRanges").add(NETWORKS);
        }
        return missing;
    }

    /** The settings on one line of YAML: their names and values need no quotes. */
    static String remedy(OwnersResource resource, ObjectNode missing) {
        String json = missing.toString().replace("\"", "").replace(":", ": ").replace(",", ", ");
        return "set in the spec of the %s: %s".formatted(resource.name(), json.substring(1, json.length() - 1));
    }

    private static ObjectNode zalando(
            JsonNode said, Facts.Settings patroni, Optional<Timing.LockTiming> policy, Collection<String> slots) {
        ObjectNode wanted = JsonNodeFactory.instance.objectNode();
        policy.ifPresent(most -> {
            lower(wanted, said, "ttl", patroni.timing().ttl(), most.ttl());
            lower(wanted, said, "loop_wait", patroni.timing().loopWait(), most.loopWait());
            lower(wanted, said, "retry_timeout", patroni.timing().retryTimeout(), most.retryTimeout());
        });
        if (patroni.synchronous() && !said.path("synchronous_mode").asBoolean()) {
            wanted.put("synchronous_mode", true);
        }
        slots(wanted, said, slots.stream().filter(slot -> said.path("slots").has(slot)));
        return wanted;
    }

    /** Crunchy's, and Percona's, which was made from it: what isn't said has their default, and nothing of Patroni's own lasts. */
    private static ObjectNode crunchy(
            Maker maker,
            JsonNode said,
            Timing.LockTiming actual,
            Optional<Timing.LockTiming> policy,
            Collection<String> slots) {
        ObjectNode wanted = JsonNodeFactory.instance.objectNode();
        JsonNode dynamic = said.path(DYNAMIC);
        ObjectNode more = JsonNodeFactory.instance.objectNode();
        policy.ifPresent(most -> {
            lower(wanted, said, "leaderLeaseDurationSeconds", actual.ttl(), most.ttl());
            lower(wanted, said, "syncPeriodSeconds", actual.loopWait(), most.loopWait());
            lower(more, dynamic, "retry_timeout", actual.retryTimeout(), most.retryTimeout());
        });
        if (maker.fencedByPatroni() && dynamic.path("failsafe_mode").asBoolean()) {
            more.put("failsafe_mode", false);
        }
        if (!slots.isEmpty() && !dynamic.path("postgresql").path("use_slots").asBoolean()) {
            more.putObject("postgresql").put("use_slots", true);
        }
        slots(more, dynamic, slots.stream());
        if (!more.isEmpty()) {
            wanted.set(DYNAMIC, more);
        }
        return wanted;
    }

    /** Kept only where the primary is. */
    private static void slots(ObjectNode wanted, JsonNode said, Stream<String> slots) {
        slots.sorted()
                .filter(slot -> !said.path("slots")
                        .path(slot)
                        .path("cluster_type")
                        .asText()
                        .equals("primary"))
                .forEach(slot -> wanted.withObject("/slots/" + slot)
                        .put("type", "physical")
                        .put("cluster_type", "primary"));
    }

    /** @param actual counts where the resource leaves the setting out */
    private static void lower(ObjectNode wanted, JsonNode said, String name, Duration actual, Duration most) {
        if (said.path(name).asLong(actual.toSeconds()) > most.toSeconds()) {
            wanted.put(name, most.toSeconds());
        }
    }
}
