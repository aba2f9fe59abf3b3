package dev.siaga.cloudnativepg;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.siaga.adapter.cloudnativepg.ClusterState;
import dev.siaga.adapter.cloudnativepg.WalArchive;
import dev.siaga.engine.RewindCopies;
import dev.siaga.engine.VolumeCopies;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.LocalCity;
import dev.siaga.operator.SameObject;
import dev.siaga.rules.failover.model.Discard;
import dev.siaga.rules.failover.model.Storage;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Has instances cloned again on new volumes. CloudNativePG replaces a deleted replica by itself. It doesn't clone a
 * whole Cluster a second time, so Siaga resets the status to that of a new one. Deleting the Cluster instead would also
 * delete its Secrets and Services.
 */
@Singleton
public class ClusterCloning {
    private static final String INSTANCE = "cnpg.io/instanceName";
    private static final Duration TO_STOP = Duration.ofSeconds(5);

    private final KubernetesClient client;
    private final Clusters clusters;
    private final Instances instances;
    private final VolumeCopies volumes;
    private final CloneObstacles obstacles;

    public ClusterCloning(KubernetesClient client, Clusters clusters, Instances instances) {
        this.client = client;
        this.clusters = clusters;
        this.instances = instances;
        this.volumes = new VolumeCopies(client);
        this.obstacles = new CloneObstacles(client);
    }

    /** @param make whether the copies are to be made now */
    public Storage.Inspection inspect(EstateState estate, Discard discard, boolean make) {
        LocalCity city = estate.local();
        List<PersistentVolumeClaim> all = claims(city);
        Optional<JsonNode> cluster = clusters.document(city);
        List<PersistentVolumeClaim> going = discard.kind() == Discard.Kind.DELETE_CLAIMS
                ? all.stream()
                        .filter(_ -> deleting(cluster) || anyOlder(all, discard.olderThan()))
                        .toList()
                : all.stream()
                        .filter(claim -> discard.members().contains(instance(claim)))
                        .toList();
        return new Storage.Inspection(
                going.stream().map(claim -> claim.getMetadata().getName()).toList(),
                cluster.map(ClusterState::parse).filter(ClusterState::delayed).isPresent()
                        ? discard.members()
                        : List.of(),
                cluster.filter(_ -> discard.kind() == Discard.Kind.DELETE_CLAIMS)
                        .flatMap(found -> obstacles.of(city, found)),
                discard.kind() == Discard.Kind.REWIND_WITHOUT_COPY
                        ? beforeRewind(estate, discard, going, make)
                        : copy(
                                going,
                                claim -> volumes.of(estate, instance(claim), claim, make && discard.needsCopy())));
    }

    private Storage.Copy beforeRewind(
            EstateState estate, Discard discard, List<PersistentVolumeClaim> claims, boolean make) {
        Storage.Copy byGuard = RewindCopies.backedUp(estate, discard);
        return RewindCopies.orSnapshots(
                byGuard,
                () -> claims.isEmpty()
                        ? byGuard
                        : copy(claims, claim -> volumes.snapshot(estate, instance(claim), claim, discard.id(), make)));
    }

    private static Storage.Copy copy(
            List<PersistentVolumeClaim> claims, Function<PersistentVolumeClaim, Storage.Copy> ofOne) {
        return VolumeCopies.all(claims.stream().map(ofOne).toList());
    }

    public void expireCopies(EstateState estate) {
        volumes.expire(estate);
    }

    public void deleteInstance(LocalCity city, String name) {
        delete(
                claims(city).stream()
                        .filter(claim -> instance(claim).equals(name))
                        .toList(),
                instances.pod(city, name).stream().toList());
    }

    /**
     * Answers what is in the way, and nothing once no old data is left. Reconciliation is switched off first: CloudNativePG
     * would otherwise replace the first deleted instance by a copy of another old one.
     */
    public Optional<String> deleteAll(LocalCity city, Instant olderThan) {
        List<PersistentVolumeClaim> claims = claims(city);
        List<Pod> pods = instances.pods(city).orElse(List.of());
        if (!deleting(clusters.document(city))) {
            if (!anyOlder(claims, olderThan)) {
                return Optional.empty();
            }
            ObjectNode patch = JsonNodeFactory.instance.objectNode();
            patch.withObject("/metadata/annotations")
                    .put(ClusterState.CLONING, "true")
                    .put(ClusterState.RECONCILIATION, "disabled");
            clusters.patch(city, patch);
        }
        delete(claims, pods);
        return claims.isEmpty() && pods.isEmpty()
                ? Optional.empty()
                : Optional.of("waiting for the instances and their PVCs to be deleted");
    }

    /** Lets a Cluster without claims clone its source. The spec comes first: with the old one, a new status could run initdb. */
    public Optional<String> bootstrap(LocalCity city) {
        Optional<JsonNode> document = clusters.document(city);
        Optional<ClusterState> cluster = document.map(ClusterState::parse);
        if (cluster.flatMap(ClusterState::source).isEmpty() || cluster.get().disconnected()) {
            return Optional.of("the Cluster has no source to clone yet");
        }
        if (!claims(city).isEmpty()) {
            return Optional.of("waiting for the old PVCs to be deleted").filter(_ -> deleting(document));
        }
        Optional<String> obstacle = obstacles.of(city, document.get());
        if (obstacle.isPresent()) {
            return obstacle;
        }
        clusters.patch(city, baseBackup(document.get(), cluster.get().source().get()));
        clusters.patchStatus(city, neverInitialized(document.get()));
        ObjectNode resume = JsonNodeFactory.instance.objectNode();
        resume.withObject("/metadata/annotations")
                .putNull(ClusterState.CLONING)
                .putNull(ClusterState.RECONCILIATION)
                .putNull("cnpg.io/fencedInstances");
        clusters.patch(city, resume);
        return Optional.empty();
    }

    /** What a human must do about the archive after a clone. */
    public Optional<String> archiveGap(LocalCity city) {
        return clusters.document(city).flatMap(WalArchive::gap);
    }

    /** CloudNativePG goes on managing the application's password by the database, owner and Secret of the bootstrap section. */
    private static ObjectNode baseBackup(JsonNode cluster, String source) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        ObjectNode clone = patch.withObject("/spec/bootstrap")
                .putNull("initdb")
                .putNull("recovery")
                .putObject("pg_basebackup");
        cluster.at("/spec/bootstrap")
                .valueStream()
                .flatMap(JsonNode::propertyStream)
                .filter(field -> List.of("database", "owner", "secret").contains(field.getKey()))
                .forEach(field -> clone.set(field.getKey(), field.getValue()));
        clone.put("source", source);
        WalArchive.of(cluster)
                .ifPresent(folder -> patch.withObject("/metadata/annotations").put(WalArchive.BEFORE_CLONE, folder));
        return patch;
    }

    private static ObjectNode neverInitialized(JsonNode cluster) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        ObjectNode status = patch.putObject("status");
        List.of(
                        "instances",
                        "instanceNames",
                        "latestGeneratedNode",
                        "currentPrimary",
                        "targetPrimary",
                        "divergedInstances",
                        "switchReplicaClusterStatus",
                        "demotionToken",
                        "timelineID")
                .forEach(status::putNull);
        ArrayNode conditions = status.putArray("conditions");
        cluster.at("/status/conditions")
                .valueStream()
                .filter(one -> !one.path("type").asText().matches("Initialized|ReplicaCluster.*"))
                .forEach(conditions::add);
        return patch;
    }

    /** The claims first: once their deletion is asked for, the Pod is all that holds the data. */
    private void delete(List<PersistentVolumeClaim> claims, List<Pod> pods) {
        claims.stream()
                .filter(claim -> !claim.isMarkedForDeletion())
                .forEach(claim -> new SameObject<>(client, claim).delete());
        pods.stream().filter(pod -> !pod.isMarkedForDeletion()).forEach(pod -> instances.delete(pod, TO_STOP));
    }

    private List<PersistentVolumeClaim> claims(LocalCity city) {
        return client
                .persistentVolumeClaims()
                .inNamespace(city.namespace())
                .withLabel(ClusterState.LABEL, city.scope())
                .list()
                .getItems()
                .stream()
                .filter(claim -> CloneObstacles.owns(city, claim))
                .toList();
    }

    private static boolean deleting(Optional<JsonNode> cluster) {
        return cluster.filter(found -> found.at("/metadata/annotations").has(ClusterState.CLONING))
                .isPresent();
    }

    private static boolean anyOlder(List<PersistentVolumeClaim> claims, Instant instant) {
        return claims.stream()
                .anyMatch(claim -> Instant.parse(claim.getMetadata().getCreationTimestamp())
                        .isBefore(instant));
    }

    private static String instance(PersistentVolumeClaim claim) {
        return claim.getMetadata()
                .getLabels()
                .getOrDefault(INSTANCE, claim.getMetadata().getName());
    }
}
