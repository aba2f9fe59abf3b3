package dev.siaga.lab.node;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import java.util.function.Consumer;

/** Acts on each object that is added or changed. After a failure, the next resync tries again. */
record Watcher<T extends HasMetadata>(Consumer<T> act) implements ResourceEventHandler<T> {
    static final long RESYNC_MILLIS = 2_000;

    @Override
    public void onAdd(T object) {
        try {
            act.accept(object);
        } catch (KubernetesClientException _) {
            // The API server is down, or the object has changed.
        }
    }

    @Override
    public void onUpdate(T before, T object) {
        onAdd(object);
    }

    @Override
    public void onDelete(T object, boolean lastStateUnknown) {
        // A volume's folder goes when the volume is released, and an address needs no release.
    }
}
