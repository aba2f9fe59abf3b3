package dev.siaga.cli;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.Optional;
import java.util.stream.Stream;

/** With {@code fsGroup} a kubelet makes all folders of a volume writable for the group. PostgreSQL doesn't start on such a one. */
final class FsGroup {
    private FsGroup() {}

    /** Whether that happens each time the Pod is made, and no command of the Pod sets the mode back. */
    static boolean opensDataFolder(Pod pod) {
        PodSpec spec = pod.getSpec();
        return Optional.ofNullable(spec.getSecurityContext())
                        .filter(context -> context.getFsGroup() != null)
                        .filter(context -> !"OnRootMismatch".equals(context.getFsGroupChangePolicy()))
                        .isPresent()
                && spec.getVolumes().stream().anyMatch(volume -> volume.getPersistentVolumeClaim() != null)
                && Stream.concat(spec.getInitContainers().stream(), spec.getContainers().stream())
                        .flatMap(container ->
                                Stream.concat(container.getCommand().stream(), container.getArgs().stream()))
                        .noneMatch(word -> word.contains("chmod"));
    }
}
