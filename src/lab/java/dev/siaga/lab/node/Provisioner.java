package dev.siaga.lab.node;

import dev.siaga.lab.Command;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.storage.StorageClassBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Makes a local folder for each claim of the storage classes {@code lab}, which stays on the Node that the scheduler chose, and {@code lab-network},
 * which every Node of the city can mount. The folder outlives Pods and kubelets; it goes with its claim only if somebody sets its reclaim policy to Delete.
 */
public final class Provisioner {
    /** Where each Node has the folders. */
    private static final String ON_NODE = "/var/lib/volumes/";

    private static final String ONE_NODE = "lab";
    private static final String ANY_NODE = "lab-network";
    private static final String NAME = "siaga.dev/lab";
    private static final String PROVISIONED_BY = "pv.kubernetes.io/provisioned-by";
    private static final String SELECTED_NODE = "volume.kubernetes.io/selected-node";

    /** As the install guide asks for. */
    private static final String RECLAIM = "Retain";

    private final KubernetesClient client;
    private final List<String> nodes;
    private final Path volumes;

    public Provisioner(KubernetesClient client, List<String> nodes, Path volumes) {
        this.client = client;
        this.nodes = List.copyOf(nodes);
        this.volumes = volumes;
    }

    /** It works until the client is closed. */
    public void start() {
        offer(ONE_NODE, true);
        offer(ANY_NODE, false);
        client.persistentVolumeClaims().inAnyNamespace().inform(new Watcher<>(this::provision), Watcher.RESYNC_MILLIS);
        client.persistentVolumes().inform(new Watcher<>(this::reclaim), Watcher.RESYNC_MILLIS);
    }

    private void offer(String storageClass, boolean usual) {
        client.resource(new StorageClassBuilder()
                        .withNewMetadata()
                        .withName(storageClass)
                        .addToAnnotations("storageclass.kubernetes.io/is-default-class", Boolean.toString(usual))
                        .endMetadata()
                        .withProvisioner(NAME)
                        .withVolumeBindingMode("WaitForFirstConsumer")
                        .withReclaimPolicy(RECLAIM)
                        .build())
                .fieldManager("provisioner")
                .forceConflicts()
                .serverSideApply();
    }

    private void provision(PersistentVolumeClaim claim) {
        var node = Optional.ofNullable(claim.getMetadata().getAnnotations()).map(all -> all.get(SELECTED_NODE));
        boolean wanted = Stream.of(ONE_NODE, ANY_NODE)
                        .anyMatch(name -> name.equals(claim.getSpec().getStorageClassName()))
                && claim.getSpec().getVolumeName() == null
                && claim.getMetadata().getDeletionTimestamp() == null;
        if (wanted && node.filter(nodes::contains).isPresent()) {
            create(volume(claim, node.orElseThrow()));
        }
    }

    private void create(PersistentVolume volume) {
        Command.run(List.of(
                "mkdir", "-p", volumes.resolve(volume.getMetadata().getName()).toString()));
        try {
            client.resource(volume).create();
        } catch (KubernetesClientException e) {
            // Already there is well: the claim has not been bound to it yet.
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
        }
    }

    private PersistentVolume volume(PersistentVolumeClaim claim, String node) {
        var meta = claim.getMetadata();
        var name = "pvc-" + meta.getUid();
        var allowed = ANY_NODE.equals(claim.getSpec().getStorageClassName()) ? nodes : List.of(node);
        return new PersistentVolumeBuilder()
                .withNewMetadata()
                .withName(name)
                .addToAnnotations(PROVISIONED_BY, NAME)
                .endMetadata()
                .withNewSpec()
                .withStorageClassName(claim.getSpec().getStorageClassName())
                .withPersistentVolumeReclaimPolicy(RECLAIM)
                .withAccessModes(claim.getSpec().getAccessModes())
                .withCapacity(claim.getSpec().getResources().getRequests())
                .withVolumeMode("Filesystem")
                .withNewLocal()
                .withPath(ON_NODE + name)
                .endLocal()
                .withNewClaimRef()
                .withApiVersion("v1")
                .withKind("PersistentVolumeClaim")
                .withNamespace(meta.getNamespace())
                .withName(meta.getName())
                .withUid(meta.getUid())
                .endClaimRef()
                .withNewNodeAffinity()
                .withNewRequired()
                .addNewNodeSelectorTerm()
                .addNewMatchExpression()
                .withKey("kubernetes.io/hostname")
                .withOperator("In")
                .withValues(allowed)
                .endMatchExpression()
                .endNodeSelectorTerm()
                .endRequired()
                .endNodeAffinity()
                .endSpec()
                .build();
    }

    private void reclaim(PersistentVolume volume) {
        var meta = volume.getMetadata();
        boolean ours = meta.getAnnotations() != null
                && NAME.equals(meta.getAnnotations().get(PROVISIONED_BY));
        if (ours
                && "Released".equals(volume.getStatus().getPhase())
                && "Delete".equals(volume.getSpec().getPersistentVolumeReclaimPolicy())) {
            Command.run(List.of("rm", "-rf", volumes.resolve(meta.getName()).toString()));
            client.persistentVolumes().withName(meta.getName()).delete();
        }
    }
}
