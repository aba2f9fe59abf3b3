package dev.siaga.cloudnativepg;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.siaga.adapter.cloudnativepg.ClusterChange;
import dev.siaga.adapter.cloudnativepg.ClusterState;
import dev.siaga.estate.LocalCity;
import dev.siaga.operator.Apply;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** Reads and changes a city's Cluster, always at the API server itself. Each method throws what the Kubernetes client throws. */
@Singleton
public class Clusters {
    public static final ResourceDefinitionContext KIND = new ResourceDefinitionContext.Builder()
            .withGroup(ClusterState.GROUP)
            .withVersion("v1")
            .withKind("Cluster")
            .withPlural(ClusterState.PLURAL)
            .withNamespaced(true)
            .build();

    private final KubernetesClient client;

    public Clusters(KubernetesClient client) {
        this.client = client;
    }

    /** Empty if there is none. */
    public Optional<ClusterState> read(LocalCity city) {
        return document(city).map(ClusterState::parse);
    }

    public Optional<JsonNode> document(LocalCity city) {
        return Optional.ofNullable(resource(city).get())
                .map(found -> client.getKubernetesSerialization().convertValue(found, JsonNode.class));
    }

    public void change(LocalCity city, ClusterState cluster, ClusterChange change) {
        patch(city, change.patch(cluster));
    }

    /** A dry run of a change. It passes CloudNativePG's webhooks, as every real one must. */
    public void tryChange(LocalCity city) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.withObject("/metadata/annotations").put("siaga.dev/dry-run", "true");
        PatchContext dryRun = Apply.by(PatchType.JSON_MERGE);
        dryRun.setDryRun(List.of("All"));
        resource(city).patch(dryRun, patch.toString());
    }

    /** What {@code kubectl cnpg promote} does. In a replica cluster it chooses the designated primary. */
    public void target(LocalCity city, String instance, Instant now) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.withObject("/status")
                .put("targetPrimary", instance)
                .put(
                        "targetPrimaryTimestamp",
                        now.truncatedTo(ChronoUnit.MICROS).toString());
        patchStatus(city, patch);
    }

    /** Empties the Cluster's Lease unless this instance holds it. Otherwise that one would wait until the Lease has expired. */
    public void releaseLeaseFor(LocalCity city, String instance) {
        Lease lease = client.leases()
                .inNamespace(city.namespace())
                .withName(city.scope())
                .get();
        String holder = lease == null || lease.getSpec() == null
                ? null
                : lease.getSpec().getHolderIdentity();
        if (holder != null && !holder.isEmpty() && !holder.equals(instance)) {
            lease.getSpec().setHolderIdentity("");
            client.resource(lease).update();
        }
    }

    void patch(LocalCity city, ObjectNode patch) {
        resource(city).patch(Apply.by(PatchType.JSON_MERGE), patch.toString());
    }

    void patchStatus(LocalCity city, ObjectNode patch) {
        resource(city).subresource("status").patch(Apply.by(PatchType.JSON_MERGE), patch.toString());
    }

    private Resource<GenericKubernetesResource> resource(LocalCity city) {
        return client.genericKubernetesResources(KIND)
                .inNamespace(city.namespace())
                .withName(city.scope());
    }
}
