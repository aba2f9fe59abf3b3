package dev.siaga.patroni;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.siaga.adapter.patroni.ConfigPatch;
import dev.siaga.adapter.patroni.Maker;
import dev.siaga.adapter.patroni.OwnersKind;
import dev.siaga.adapter.patroni.ResourcePatch;
import dev.siaga.adapter.patroni.StandbyCluster;
import dev.siaga.adapter.patroni.Upkeep;
import dev.siaga.estate.EstateView;
import dev.siaga.estate.LocalCity;
import dev.siaga.operator.Refusal;
import dev.siaga.rules.failover.model.Permit;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import jakarta.inject.Singleton;
import java.net.HttpURLConnection;
import java.util.Optional;

/**
 * The resource from which a maker's operator writes Patroni's whole configuration, again and again: what is to last has to stand there first. That operator may be
 * dead or slow, so Patroni's own object is changed right after it. The fence judges both writers alike.
 */
@Singleton
public class OperatorResource {
    private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

    private final KubernetesClient client;
    private final PatroniAnnotations notes;
    private final PatroniMembers members;

    public OperatorResource(KubernetesClient client, PatroniAnnotations notes, PatroniMembers members) {
        this.client = client;
        this.notes = notes;
        this.members = members;
    }

    /** Whose resource has to be changed; empty where Patroni alone is asked. */
    public Optional<Maker> owner(LocalCity city) {
        return members.maker(city).filter(maker -> maker.moves() == Maker.Moves.BY_RESOURCE);
    }

    /** Answers what stood in the way. */
    public Optional<String> change(LocalCity city, Maker maker, ObjectNode change) {
        return write(city, maker, ResourcePatch.of(change)).or(() -> notes.change(city, change));
    }

    /**
     * Proves that the resource may be changed, which a move must not be the first to find out, and puts right what it lacks. Answers why it may not.
     *
     * @param acts whether anything may be changed now
     */
    public Optional<String> keep(EstateView estate, Maker maker, boolean acts) {
        LocalCity city = estate.local();
        ObjectNode lacking = JsonNodeFactory.instance.objectNode();
        if (acts) {
            notes.configuration(city)
                    .flatMap(config ->
                            Upkeep.of(config, city.slotsOfOthers(), () -> new SlotLimit(client, members).of(city)))
                    .ifPresent(upkeep -> lacking.setAll(upkeep.document()));
            undone(estate, maker).ifPresent(follow -> lacking.setAll(follow.document()));
        }
        return lacking.isEmpty() ? write(city, maker, lacking) : change(city, maker, lacking);
    }

    /**
     * Somebody has taken a standby city's resource out of standby. The fence lets that into Patroni by no way, and their operator would try it for ever, and do nothing else.
     */
    private Optional<ConfigPatch> undone(EstateView estate, Maker maker) {
        LocalCity city = estate.local();
        if (!(estate.permit() instanceof Permit.Standby) || standsBy(city, maker)) {
            return Optional.empty();
        }
        return notes.following(city).flatMap(upstream -> follow(upstream, city));
    }

    private static Optional<ConfigPatch> follow(StandbyCluster upstream, LocalCity city) {
        return upstream.host()
                .map(host -> ConfigPatch.follow(host, upstream.port().orElse(5432), city.slot()));
    }

    private boolean standsBy(LocalCity city, Maker maker) {
        GenericKubernetesResource resource = resource(city, maker).get();
        return resource == null || Boolean.TRUE.equals(resource.get("spec", "standby", "enabled"));
    }

    /** Where there is no such resource, nobody writes from it. */
    private Optional<String> write(LocalCity city, Maker maker, ObjectNode patch) {
        try {
            resource(city, maker).patch(MERGE, patch.toString());
            return Optional.empty();
        } catch (KubernetesClientException e) {
            return switch (e.getCode()) {
                case HttpURLConnection.HTTP_NOT_FOUND -> Optional.empty();
                case HttpURLConnection.HTTP_FORBIDDEN ->
                    Optional.of(
                            "Siaga may not change %s %s, from which Patroni's configuration is written: apply config/rbac of this version"
                                    .formatted(maker.kind().plural(), maker.resource(city.scope())));
                default ->
                    Optional.of("%s %s can't be changed: %s"
                            .formatted(maker.kind().plural(), maker.resource(city.scope()), Refusal.words(e)));
            };
        }
    }

    private Resource<GenericKubernetesResource> resource(LocalCity city, Maker maker) {
        return client.genericKubernetesResources(context(maker.kind()))
                .inNamespace(city.namespace())
                .withName(maker.resource(city.scope()));
    }

    static ResourceDefinitionContext context(OwnersKind kind) {
        return new ResourceDefinitionContext.Builder()
                .withGroup(kind.group())
                .withVersion(kind.version())
                .withPlural(kind.plural())
                .withNamespaced(true)
                .build();
    }
}
