package dev.siaga.lab;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

/** A snapshot of the etcd of one city's Kubernetes. Pods and volumes are no part of it. */
public final class ClusterBackup {
    private final ControlPlane controlPlane;
    private final KubernetesClient client;
    private final Path file;

    ClusterBackup(ControlPlane controlPlane, KubernetesClient client, Folder folder) {
        this.controlPlane = controlPlane;
        this.client = client;
        this.file = folder.file("kubernetes-" + UUID.randomUUID() + ".snapshot");
        controlPlane.save(file);
    }

    /** As the manual of Kubernetes advises: every watch is refused afterwards, and begins again with a list. */
    public void restore() {
        controlPlane.restore(file, List.of("--bump-revision=1000000000", "--mark-compacted"), client);
    }

    /** Resource versions go back too. A watch that goes on shows nothing until they have caught up. */
    public void restorePlainly() {
        controlPlane.restore(file, List.of(), client);
    }
}
