package dev.siaga.cli;

import dev.siaga.adapter.agent.AgentSidecar;
import io.fabric8.kubernetes.api.model.Service;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Whether the CloudNativePG that runs a Cluster makes Pods in which the fencing agent can start. */
final class CloudNativePgVersion {
    private static final int MAJOR = 1;
    private static final int MINOR = 31;
    private static final Pattern NUMBER = Pattern.compile("v?(\\d{1,4})\\.(\\d{1,4})\\b.*");

    private CloudNativePgVersion() {}

    /** Why not, with the remedy after a colon. */
    static Optional<String> unsupported(Cluster cluster, String name) {
        return version(cluster, name)
                .filter(CloudNativePgVersion::tooOld)
                .map(version -> "CloudNativePG %s runs the Cluster %s".formatted(version, name))
                .or(() -> new CloudNativePgInstances(cluster, name)
                        .pods()
                        .first(
                                pod -> pod.getSpec().getVolumes().stream()
                                        .noneMatch(volume -> volume.getName().equals(AgentSidecar.ACCOUNT_VOLUME)),
                                "is of an earlier CloudNativePG"))
                .map(found ->
                        "%s, whose Pods lack the volume %s and can't start with the fencing agent: upgrade CloudNativePG to %d.%d or newer, and let it restart the instances"
                                .formatted(found, AgentSidecar.ACCOUNT_VOLUME, MAJOR, MINOR));
    }

    /** The operator keeps its version on the Service. So it is known also of a Cluster that has no Pod. */
    private static Optional<String> version(Cluster cluster, String name) {
        try {
            return cluster.find(Service.class, name + "-rw")
                    .map(service -> service.getMetadata().getAnnotations().get("cnpg.io/operatorVersion"));
        } catch (Problem.Forbidden _) {
            return Optional.empty();
        }
    }

    private static boolean tooOld(String version) {
        Matcher number = NUMBER.matcher(version);
        if (!number.matches()) {
            return false;
        }
        int major = Integer.parseInt(number.group(1));
        return major < MAJOR || major == MAJOR && Integer.parseInt(number.group(2)) < MINOR;
    }
}
