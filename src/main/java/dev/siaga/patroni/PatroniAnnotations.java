package dev.siaga.patroni;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.siaga.adapter.patroni.ConfigText;
import dev.siaga.adapter.patroni.PatroniConfig;
import dev.siaga.adapter.patroni.Retention;
import dev.siaga.adapter.patroni.StandbyCluster;
import dev.siaga.adapter.wire.MalformedAnswer;
import dev.siaga.estate.LocalCity;
import dev.siaga.operator.Refusal;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import jakarta.inject.Singleton;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * What Patroni itself keeps of a city's cluster in Kubernetes: annotations of {@code <scope>-config}, which is an Endpoints or a ConfigMap, as
 * Patroni is configured.
 */
@Singleton
public class PatroniAnnotations {
    private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);
    private static final String FORGET = "{\"metadata\":{\"annotations\":{\"initialize\":null,\"history\":null}}}";

    private static final String CONFIG = "config";
    private static final String UNCHANGED = "Patroni's configuration can't be changed: ";

    private final KubernetesClient client;

    public PatroniAnnotations(KubernetesClient client) {
        this.client = client;
    }

    /** Patroni's configuration as it stands there; empty while there is none. */
    public Optional<byte[]> configuration(LocalCity city) {
        return configText(city).map(text -> text.getBytes(StandardCharsets.UTF_8));
    }

    private Optional<String> configText(LocalCity city) {
        return kept(city).map(object -> object.getMetadata().getAnnotations().get(CONFIG));
    }

    /** Whom the city follows by that configuration. */
    Optional<StandbyCluster> following(LocalCity city) {
        return configText(city).flatMap(text -> PatroniConfig.of(text).standbyCluster());
    }

    /**
     * Changes that configuration, without asking a member: Patroni watches it, and acts at once. Answers what stood in the way; whoever wrote in between isn't overwritten.
     */
    Optional<String> change(LocalCity city, ObjectNode change) {
        Optional<HasMetadata> kept = kept(city)
                .filter(object -> object.getMetadata().getAnnotations().containsKey(CONFIG));
        if (kept.isEmpty()) {
            return Optional.of("Patroni has no configuration %s-config yet".formatted(city.scope()));
        }
        ObjectMeta meta = kept.get().getMetadata();
        try {
            String config = ConfigText.changed(meta.getAnnotations().get(CONFIG), change);
            annotate(kept.get(), CONFIG, TextNode.valueOf(config));
            return Optional.empty();
        } catch (MalformedAnswer e) {
            return Optional.of(UNCHANGED + e.getMessage());
        } catch (KubernetesClientException e) {
            return Optional.of(UNCHANGED + Refusal.words(e));
        }
    }

    /** Whoever leads writes its lock anew in each of its loops: another version of the object is another renewal. Empty while nobody ever led. */
    public Optional<Object> lock(LocalCity city) {
        return PatroniStore.lock(city.scope(), source(city))
                .map(lock -> lock.getMetadata().getResourceVersion());
    }

    /** Empty also if the API server doesn't answer: a poll must show the members all the same. */
    public Optional<LocalSwitchover> switchover(LocalCity city) {
        try {
            return PatroniStore.switchover(city.scope(), source(city));
        } catch (KubernetesClientException _) {
            return Optional.empty();
        }
    }

    /** What this member keeps for others. Empty unless it has the lock: only that one tells. */
    Optional<Retention> retention(LocalCity city, String leader) {
        return PatroniStore.lock(city.scope(), source(city))
                .filter(lock -> PatroniStore.leader(lock).equals(Optional.of(leader)))
                .map(lock -> lock.getMetadata().getAnnotations())
                .flatMap(notes -> configuration(city)
                        .flatMap(config -> Retention.of(config, Optional.ofNullable(notes.get("slots")), leader)));
    }

    /** Whether Patroni's lock has been free for so long: nobody holds it, or it wasn't renewed in its time. Free, too, where nobody ever led. */
    public boolean unlocked(LocalCity city, Duration ttl, Duration since, Instant now) {
        return PatroniStore.lock(city.scope(), source(city))
                .map(lock -> PatroniStore.free(lock, ttl, now.minus(since)))
                .orElse(true);
    }

    /**
     * Takes Patroni's lock from whoever has it, unless that is this member. Answers whether it did.
     *
     * @throws KubernetesClientException if somebody renews it in between
     */
    public boolean unlockFor(LocalCity city, String member) {
        Optional<HasMetadata> lock = PatroniStore.lock(city.scope(), source(city))
                .filter(object -> PatroniStore.leader(object)
                        .filter(leader -> !leader.equals(member))
                        .isPresent());
        lock.ifPresent(object -> annotate(object, PatroniStore.LEADER, NullNode.instance));
        return lock.isPresent();
    }

    /** Over what was read: it fails if somebody has written since. */
    private void annotate(HasMetadata read, String name, JsonNode value) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.putObject("metadata")
                .put("resourceVersion", read.getMetadata().getResourceVersion())
                .putObject("annotations")
                .set(name, value);
        client.resource(read).patch(MERGE, patch.toString());
    }

    /** Whether the configuration makes it a standby cluster. Patroni's REST API may answer for one that it read before somebody changed it. */
    public boolean standBy(LocalCity city) {
        return configText(city).filter(PatroniAnnotations::standsBy).isPresent();
    }

    /** Whether there is a configuration, and Patroni promotes a member by it. */
    public boolean promotes(LocalCity city) {
        return configText(city).filter(text -> !standsBy(text)).isPresent();
    }

    private static boolean standsBy(String config) {
        try {
            return PatroniConfig.of(config).standbyCluster().isPresent();
        } catch (MalformedAnswer _) {
            return false;
        }
    }

    /** Takes away the note that the cluster is initialised. */
    public void forgetCluster(LocalCity city) {
        kept(city).ifPresent(object -> client.resource(object).patch(MERGE, FORGET));
    }

    private Optional<HasMetadata> kept(LocalCity city) {
        return PatroniStore.configuration(city.scope(), source(city));
    }

    private PatroniStore.Source source(LocalCity city) {
        return (kind, name) -> Optional.ofNullable(client.resources(kind)
                .inNamespace(city.namespace())
                .withName(name)
                .get());
    }
}
