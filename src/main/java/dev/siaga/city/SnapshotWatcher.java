package dev.siaga.city;

import dev.siaga.api.v1alpha1.CityClusterSpec;
import dev.siaga.engine.VolumeCopies;
import dev.siaga.estate.EstateState;
import io.fabric8.kubernetes.client.KubernetesClient;
import jakarta.inject.Singleton;

/**
 * Looks for VolumeSnapshots that keep a deleted PVC for ever. No decision can do that: a member whose PVC is being deleted
 * has no Pod, and so the rules only wait.
 */
@Singleton
class SnapshotWatcher implements Watcher {
    private final VolumeCopies volumes;

    SnapshotWatcher(KubernetesClient client) {
        this.volumes = new VolumeCopies(client);
    }

    @Override
    public void look(EstateState estate, CityClusterSpec city) {
        volumes.releaseClaims(estate);
    }
}
