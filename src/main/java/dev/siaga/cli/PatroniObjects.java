package dev.siaga.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.siaga.adapter.patroni.GuardSettings;
import dev.siaga.adapter.patroni.MemberRecord;
import dev.siaga.adapter.patroni.PatroniConfig;
import dev.siaga.adapter.patroni.PatroniFence;
import dev.siaga.adapter.patroni.Upkeep;
import dev.siaga.adapter.wire.Fields;
import dev.siaga.adapter.wire.MalformedAnswer;
import dev.siaga.city.Membership;
import dev.siaga.cli.doctor.Facts;
import dev.siaga.estate.LocalCity;
import dev.siaga.patroni.PatroniStore;
import dev.siaga.placement.Labels;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodAntiAffinity;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;

/** What a city's Patroni cluster keeps in its Kubernetes API: its configuration and its lock, in either form, and its Pods. */
final class PatroniObjects {

    private static final Set<String> ON = Set.of("true", "on", "yes", "1");

    private final Cluster cluster;
    private final LocalCity city;

    PatroniObjects(Cluster cluster, LocalCity city) {
        this.cluster = cluster;
        this.city = city;
    }

    /** The object with Patroni's lock: empty while nobody has ever held it. */
    Optional<HasMetadata> lock() {
        return PatroniStore.lock(city.scope(), cluster::find);
    }

    Facts.Settings settings() {
        return settings(configuration(cluster, city.scope()));
    }

    static String configuration(Cluster cluster, String scope) {
        return PatroniStore.configuration(scope, cluster::find)
                .map(object -> object.getMetadata().getAnnotations().get("config"))
                .orElseThrow(() -> new Problem(
                        "Patroni's configuration isn't there: no Endpoints and no ConfigMap %s-config with the annotation config"
                                .formatted(scope)));
    }

    static Facts.Settings settings(String json) {
        try {
            PatroniConfig config = PatroniConfig.of(json);
            JsonNode tree = Fields.tree(json.getBytes(StandardCharsets.UTF_8));
            JsonNode postgresql = tree.path("postgresql");
            return new Facts.Settings(
                    PatroniFence.timing(config.ttl(), config.loopWait(), config.retryTimeout()),
                    config.outlivesItsLock(),
                    config.paused(),
                    config.awaited().overwritten(),
                    on(postgresql.path("use_pg_rewind")),
                    failedRewind(json, postgresql),
                    on(postgresql.path("parameters").path("wal_log_hints")),
                    Upkeep.namesRemovedHook(tree),
                    SlotFacts.of(tree));
        } catch (MalformedAnswer e) {
            throw new Problem("Patroni's configuration can't be read: " + e.getMessage());
        }
    }

    /** Patroni deletes after a failed rewind by either setting. */
    private static Facts.FailedRewind failedRewind(String json, JsonNode postgresql) {
        if (GuardSettings.deletesUnguarded(json.getBytes(StandardCharsets.UTF_8))) {
            return Facts.FailedRewind.UNGUARDED;
        }
        if (!on(postgresql.path("remove_data_directory_on_rewind_failure"))) {
            return Facts.FailedRewind.KEPT;
        }
        return postgresql.path("bin_name").path("pg_rewind").asText().contains("guard-rewind")
                ? Facts.FailedRewind.GUARDED
                : Facts.FailedRewind.DELETED;
    }

    private static boolean on(JsonNode value) {
        return ON.contains(value.asText().toLowerCase(java.util.Locale.ROOT));
    }

    List<Pod> members() {
        return members(cluster, city.namespace(), city.scopeLabel(), city.scope());
    }

    /** No pooler or backup that carries the same label. */
    static List<Pod> members(Cluster cluster, String namespace, String label, String scope) {
        return cluster.asked(
                Pod.class,
                () -> cluster.client().pods().inNamespace(namespace).withLabel(label, scope).list().getItems().stream()
                        .filter(Membership::possible)
                        .toList());
    }

    List<Facts.Member> members(String topologyKey) {
        return members().stream()
                .map(pod -> new Facts.Member(
                        pod.getMetadata().getName(),
                        MemberRecord.version(pod.getMetadata().getAnnotations()),
                        place(pod, topologyKey),
                        apart(pod, topologyKey),
                        ready(pod),
                        FsGroup.opensDataFolder(pod),
                        postgres(pod)))
                .toList();
    }

    /** Asked only where it matters, since the caller may lack the right to use the proxy. */
    private OptionalInt postgres(Pod pod) {
        Map<String, String> annotations = pod.getMetadata().getAnnotations();
        Optional<URI> api = MemberRecord.api(annotations)
                .filter(_ -> Facts.Member.keepsLostSlots(MemberRecord.version(annotations)));
        if (api.isEmpty()) {
            return OptionalInt.empty();
        }
        try {
            String status = cluster.client()
                    .raw("/api/v1/namespaces/%s/pods/%s:%s:%d/proxy/patroni"
                            .formatted(
                                    city.namespace(),
                                    api.get().getScheme(),
                                    pod.getMetadata().getName(),
                                    api.get().getPort()));
            int version = Fields.tree(Objects.requireNonNullElse(status, "").getBytes(StandardCharsets.UTF_8))
                    .path("server_version")
                    .asInt();
            return version > 0 ? OptionalInt.of(version / 10_000) : OptionalInt.empty();
        } catch (KubernetesClientException | MalformedAnswer _) {
            return OptionalInt.empty();
        }
    }

    private Optional<String> place(Pod pod, String topologyKey) {
        Optional<String> node = Optional.ofNullable(pod.getSpec().getNodeName());
        return topologyKey.equals("kubernetes.io/hostname")
                ? node
                : node.map(name -> Optional.ofNullable(cluster.asked(
                                Node.class,
                                () -> cluster.client().nodes().withName(name).get()))
                        .map(found -> found.getMetadata().getLabels().get(topologyKey))
                        .orElse(name));
    }

    private static boolean apart(Pod pod, String topologyKey) {
        return Optional.ofNullable(pod.getSpec().getAffinity())
                .map(Affinity::getPodAntiAffinity)
                .map(PodAntiAffinity::getRequiredDuringSchedulingIgnoredDuringExecution)
                .stream()
                .flatMap(List::stream)
                .anyMatch(term -> topologyKey.equals(term.getTopologyKey())
                        && Labels.match(
                                term.getLabelSelector(), pod.getMetadata().getLabels()));
    }

    private static boolean ready(Pod pod) {
        return Stream.ofNullable(pod.getStatus().getConditions())
                .flatMap(List::stream)
                .anyMatch(condition -> condition.getType().equals("Ready")
                        && condition.getStatus().equals("True"));
    }
}
