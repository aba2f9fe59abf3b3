package dev.siaga.cloudnativepg;

import com.fasterxml.jackson.databind.JsonNode;
import dev.siaga.adapter.cloudnativepg.ClusterState;
import dev.siaga.adapter.cloudnativepg.WalArchive;
import dev.siaga.estate.LocalCity;
import dev.siaga.operator.Refusal;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Old data on which CloudNativePG would start the instances of a Cluster that is to be cloned again. */
record CloneObstacles(KubernetesClient client) {
    static final ResourceDefinitionContext BACKUPS = new ResourceDefinitionContext.Builder()
            .withGroup(ClusterState.GROUP)
            .withVersion("v1")
            .withKind("Backup")
            .withPlural("backups")
            .withNamespaced(true)
            .build();

    private static final int MOST_NAMES = 5;

    /** The first one, with the remedy. */
    Optional<String> of(LocalCity city, JsonNode cluster) {
        return setAside(city, cluster).or(() -> WalArchive.of(cluster).flatMap(_ -> snapshots(city, cluster)));
    }

    /** A claim that a human has taken out of the Cluster keeps its name and its labels, but not its owner. */
    static boolean owns(LocalCity city, PersistentVolumeClaim claim) {
        return claim.getMetadata().getOwnerReferences().stream()
                .anyMatch(owner -> owner.getApiVersion().startsWith(ClusterState.GROUP + "/")
                        && owner.getName().equals(city.scope()));
    }

    private Optional<String> setAside(LocalCity city, JsonNode cluster) {
        return names(client.persistentVolumeClaims().inNamespace(city.namespace()).list().getItems().stream()
                        .filter(claim -> !owns(city, claim))
                        .filter(claim -> adoptable(city, claim) || hasNameOfNew(city, cluster, claim)))
                .map(claims ->
                        "CloudNativePG would use the PVCs %s again, which were taken out of the Cluster. Set the persistentVolumeReclaimPolicy of their volumes to Retain, and then delete these PVCs"
                                .formatted(claims));
    }

    /** A new Cluster takes such a claim for its own, and starts on it instead of cloning. */
    private static boolean adoptable(LocalCity city, PersistentVolumeClaim claim) {
        return claim.getMetadata().getOwnerReferences().isEmpty()
                && city.scope().equals(claim.getMetadata().getLabels().get(ClusterState.LABEL))
                && claim.getMetadata().getAnnotations().containsKey("cnpg.io/nodeSerial");
    }

    /** The new instances are numbered from 1, and CloudNativePG takes an existing claim of the name for the one that it has made. */
    private static boolean hasNameOfNew(LocalCity city, JsonNode cluster, PersistentVolumeClaim claim) {
        Matcher name = Pattern.compile(Pattern.quote(city.scope()) + "-([1-9]\\d{0,8})(-wal|-tbs-.+)?")
                .matcher(claim.getMetadata().getName());
        return name.matches()
                && Integer.parseInt(name.group(1))
                        <= cluster.at("/spec/instances").asInt(1);
    }

    /** With an archive, a new replica starts from the newest of these. It then needs WAL that this city never had. */
    private Optional<String> snapshots(LocalCity city, JsonNode cluster) {
        Instant created =
                Instant.parse(cluster.at("/metadata/creationTimestamp").asText());
        try {
            return names(
                            client
                                    .genericKubernetesResources(BACKUPS)
                                    .inNamespace(city.namespace())
                                    .list()
                                    .getItems()
                                    .stream()
                                    .filter(backup -> isSnapshotOf(city, backup))
                                    .filter(backup -> !Instant.parse(
                                                    backup.getMetadata().getCreationTimestamp())
                                            .isBefore(created)))
                    .map(backups ->
                            "CloudNativePG would start new replicas from the snapshots of the Backups %s, and they would never catch up. Delete these Backups. Their VolumeSnapshots stay, unless the Backup owns them"
                                    .formatted(backups));
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
                throw e;
            }
            return Optional.of("Siaga may not list the Backups (%s). Upgrade its component cloudnativepg"
                    .formatted(Refusal.words(e)));
        }
    }

    private static boolean isSnapshotOf(LocalCity city, GenericKubernetesResource backup) {
        return city.scope().equals(backup.get("spec", "cluster", "name"))
                && "volumeSnapshot".equals(backup.get("spec", "method"))
                && "completed".equals(backup.get("status", "phase"));
    }

    private static Optional<String> names(Stream<? extends HasMetadata> objects) {
        List<String> all =
                objects.map(one -> one.getMetadata().getName()).sorted().toList();
        return Optional.of(
                        all.size() > MOST_NAMES
                                ? "%s and %d more"
                                        .formatted(
                                                String.join(", ", all.subList(0, MOST_NAMES)), all.size() - MOST_NAMES)
                                : String.join(", ", all))
                .filter(_ -> !all.isEmpty());
    }
}
