package dev.siaga.incident.notice;

import com.fasterxml.jackson.databind.JsonNode;
import dev.siaga.adapter.notify.Sink;
import dev.siaga.adapter.wire.MalformedAnswer;
import dev.siaga.adapter.wire.WrittenYaml;
import dev.siaga.operator.NamedSecrets;
import dev.siaga.operator.Purpose;
import dev.siaga.operator.Refusal;
import dev.siaga.rules.incident.RoutingTable;
import dev.siaga.rules.words.Shortened;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Who is told of a namespace's incidents. It stands in a ConfigMap of that namespace: routes belong to the estate and its owners, change without a
 * restart, and can only name Secrets that lie beside them.
 */
public sealed interface Notifications {
    String CONFIG_MAP = "siaga-notifications";
    String KEY = "notifications.yaml";

    /**
     * @param forgetful the sinks that take silence for an end
     * @param answering the sinks that can be asked who took an incident on there
     * @param sinks by name; a sink is built, and its Secret read, when something is to be sent, so that a rotated one counts at once
     */
    record Usable(
            RoutingTable routes,
            Set<String> forgetful,
            Set<String> answering,
            Map<String, Supplier<Sink>> sinks,
            List<String> mistakes)
            implements Notifications {
        /** What is wrong with some sinks or addresses. All others get their notices. */
        public Optional<String> mistake() {
            return mistakes.isEmpty()
                    ? Optional.empty()
                    : Optional.of(Shortened.to(
                            Unusable.LONGEST, "ConfigMap %s: %s".formatted(CONFIG_MAP, String.join("; ", mistakes))));
        }
    }

    /** The message names the field and the remedy. */
    record Unusable(String message) implements Notifications {
        /** What a file holds in a wrong place may be long, and a status has to be stored. */
        private static final int LONGEST = 1000;

        public Unusable {
            message = message.length() > LONGEST ? message.substring(0, LONGEST) + "…" : message;
        }
    }

    record Absent() implements Notifications {}

    static Notifications of(KubernetesClient client, String namespace) {
        try {
            ConfigMap map = client.configMaps()
                    .inNamespace(namespace)
                    .withName(CONFIG_MAP)
                    .get();
            if (map == null) {
                return new Absent();
            }
            JsonNode tree = WrittenYaml.tree(KEY, StoredText.of(map, KEY));
            return NotificationsReader.read(tree, new NamedSecrets(client, namespace, Purpose.NOTIFICATIONS));
        } catch (MalformedAnswer e) {
            return new Unusable("ConfigMap %s: %s".formatted(CONFIG_MAP, e.getMessage()));
        } catch (KubernetesClientException e) {
            return new Unusable("ConfigMap %s can't be read: %s".formatted(CONFIG_MAP, Refusal.words(e)));
        }
    }
}
