package dev.siaga.adapter.agent;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.List;

/** The JSON patch by which CloudNativePG adds the fencing agent to the Pod of each instance. */
public final class AgentSidecar {
    public static final String ANNOTATION = "cnpg.io/podPatch";

    /** The volume with the ServiceAccount's token. The Pods have it from CloudNativePG 1.31 on. */
    public static final String ACCOUNT_VOLUME = "kube-api-access";

    /** PGAPPNAME makes a designated primary stream under its Pod's name. */
    private static final String PATCH = """
            [{"op": "add", "path": "/spec/shareProcessNamespace", "value": true},
             {"op": "add", "path": "/spec/containers/0/env/-", "value": {"name": "PGAPPNAME", "valueFrom": {"fieldRef": {"fieldPath": "metadata.name"}}}},
             {"op": "add", "path": "/spec/volumes/-", "value": %s},
             {"op": "add", "path": "/spec/containers/0/volumeMounts/-", "value": {"name": "%s", "mountPath": "%s"}},
             {"op": "add", "path": "/spec/initContainers/-", "value": %s}]
            """;

    private AgentSidecar() {}

    /** @param image Siaga's own */
    public static String patch(String image, String operators, Duration retryTimeout) {
        String volume = AgentStatus.CONTAINER;
        ObjectNode agent = AgentContainer.of(
                image,
                operators,
                List.of("--retry-timeout=%ds".formatted(retryTimeout.toSeconds())),
                "cnpg.io/cluster",
                volume);
        mount(agent, "pgdata", "/var/lib/postgresql/data");
        mount(agent, "scratch-data", "/controller");
        mount(agent, ACCOUNT_VOLUME, "/var/run/secrets/kubernetes.io/serviceaccount");
        return PATCH.formatted(
                AgentContainer.emptyDir().put("name", volume), volume, AgentContainer.LAUNCHER_PATH, agent);
    }

    private static void mount(ObjectNode agent, String volume, String path) {
        agent.withArray("/volumeMounts")
                .addObject()
                .put("name", volume)
                .put("mountPath", path)
                .put("readOnly", true);
    }
}
