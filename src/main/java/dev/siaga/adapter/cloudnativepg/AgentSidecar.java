package dev.siaga.adapter.cloudnativepg;

import com.fasterxml.jackson.databind.node.TextNode;
import java.time.Duration;

/** The JSON patch by which CloudNativePG adds the fencing agent to the Pod of each instance. */
public final class AgentSidecar {
    public static final String ANNOTATION = "cnpg.io/podPatch";
    public static final String STATE = "/var/run/siaga-fence";
    /** The volume with the ServiceAccount's token. The Pods have it from CloudNativePG 1.31 on. */
    public static final String ACCOUNT_VOLUME = "kube-api-access";

    /**
     * As an init container that restarts, it runs before PostgreSQL starts and until that has ended. PGAPPNAME makes a
     * designated primary stream under its Pod's name. The launcher is mounted at the first folder of the image's PATH,
     * which a patch can't extend. Its files are in memory, so that a stalled disk can't delay it.
     */
    private static final String PATCH = """
            [{"op": "add", "path": "/spec/shareProcessNamespace", "value": true},
             {"op": "add", "path": "/spec/containers/0/env/-", "value": {"name": "PGAPPNAME", "valueFrom": {"fieldRef": {"fieldPath": "metadata.name"}}}},
             {"op": "add", "path": "/spec/volumes/-", "value": {"name": "%1$s", "emptyDir": {"medium": "Memory", "sizeLimit": "1Mi"}}},
             {"op": "add", "path": "/spec/containers/0/volumeMounts/-", "value": {"name": "%1$s", "mountPath": "/usr/local/sbin"}},
             {"op": "add", "path": "/spec/initContainers/-", "value": {
               "name": "%1$s", "image": %2$s, "imagePullPolicy": "IfNotPresent", "restartPolicy": "Always",
               "args": ["agent", "--retry-timeout=%3$ds"],
               "env": [{"name": "CLUSTER_NAME", "valueFrom": {"fieldRef": {"fieldPath": "metadata.labels['cnpg.io/cluster']"}}},
                       {"name": "POD_NAME", "valueFrom": {"fieldRef": {"fieldPath": "metadata.name"}}},
                       {"name": "POD_UID", "valueFrom": {"fieldRef": {"fieldPath": "metadata.uid"}}}],
               "startupProbe": {"httpGet": {"path": "/liveness", "port": %4$d}, "periodSeconds": 1, "failureThreshold": 120},
               "livenessProbe": {"httpGet": {"path": "/liveness", "port": %4$d}, "periodSeconds": 1, "timeoutSeconds": 1, "failureThreshold": 3,
                                 "terminationGracePeriodSeconds": 1},
               "resources": {"requests": {"cpu": "100m", "memory": "128Mi"}, "limits": {"memory": "256Mi"}},
               "securityContext": {"allowPrivilegeEscalation": false, "readOnlyRootFilesystem": true, "capabilities": {"drop": ["ALL"]}},
               "volumeMounts": [{"name": "pgdata", "mountPath": "/var/lib/postgresql/data", "readOnly": true},
                                {"name": "scratch-data", "mountPath": "/controller", "readOnly": true},
                                {"name": "%1$s", "mountPath": "%5$s"},
                                {"name": "%6$s", "mountPath": "/var/run/secrets/kubernetes.io/serviceaccount", "readOnly": true}]}}]
            """;

    private AgentSidecar() {}

    /** @param image Siaga's own */
    public static String patch(String image, Duration retryTimeout) {
        return PATCH.formatted(
                AgentStatus.CONTAINER,
                TextNode.valueOf(image),
                retryTimeout.toSeconds(),
                AgentStatus.PORT,
                STATE,
                ACCOUNT_VOLUME);
    }
}
