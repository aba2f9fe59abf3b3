package dev.siaga.adapter.agent;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/** The fencing agent's container. As an init container that restarts, it runs before PostgreSQL starts and until that has ended. */
public final class AgentContainer {
    /** Where the agent mounts the volume that it shares with the database's container. */
    public static final String VOLUME_PATH = "/var/run/siaga-fence";

    /** The folder of that volume that Patroni's container mounts. */
    public static final String PROGRAMS = "siaga";

    /** Where the database's container mounts the launcher: the first folder of the usual PATH, which a patch can't extend. */
    public static final String LAUNCHER_PATH = "/usr/local/sbin";

    /** The variable that names the namespace of the only operator that the agent answers. */
    public static final String OPERATOR_NAMESPACE = "OPERATOR_NAMESPACE";

    private static final int STARTUP_SECONDS = 120;

    private AgentContainer() {}

    /** In memory, so that a stalled disk can't delay the launcher. */
    public static ObjectNode emptyDir() {
        ObjectNode source = JsonNodeFactory.instance.objectNode();
        source.putObject("emptyDir").put("medium", "Memory").put("sizeLimit", "1Mi");
        return source;
    }

    /**
     * Its liveness probe is patient, because a restart on a busy Node takes longer than a permit lasts.
     *
     * @param image Siaga's own
     * @param operators the operator's namespace
     * @param clusterLabel the Pod's label that names its Cluster, or Patroni's scope
     */
    public static ObjectNode of(
            String image, String operators, List<String> options, String clusterLabel, String volume) {
        ObjectNode agent = JsonNodeFactory.instance
                .objectNode()
                .put("name", AgentStatus.CONTAINER)
                .put("image", image)
                .put("imagePullPolicy", "IfNotPresent")
                .put("restartPolicy", "Always");
        options.forEach(agent.putArray("args").add("agent")::add);
        field(agent, "CLUSTER_NAME", "metadata.labels['%s']".formatted(clusterLabel));
        field(agent, "POD_NAME", "metadata.name");
        field(agent, "POD_UID", "metadata.uid");
        agent.withArray("/env").addObject().put("name", OPERATOR_NAMESPACE).put("value", operators);
        probe(agent, "startupProbe").put("periodSeconds", 1).put("failureThreshold", STARTUP_SECONDS);
        probe(agent, "livenessProbe")
                .put("periodSeconds", 5)
                .put("timeoutSeconds", 5)
                .put("failureThreshold", 3)
                .put("terminationGracePeriodSeconds", 1);
        agent.withObject("/resources/requests").put("cpu", "100m").put("memory", "128Mi");
        agent.withObject("/resources/limits").put("memory", "256Mi");
        agent.putObject("securityContext")
                .put("allowPrivilegeEscalation", false)
                .put("readOnlyRootFilesystem", true)
                .withArray("/capabilities/drop")
                .add("ALL");
        agent.putArray("volumeMounts").addObject().put("name", volume).put("mountPath", VOLUME_PATH);
        return agent;
    }

    /** Zalando's operator would take the API server's default for {@code apiVersion} for a change, and restart the Pods again. */
    private static void field(ObjectNode agent, String variable, String path) {
        agent.withArray("/env")
                .addObject()
                .put("name", variable)
                .withObject("/valueFrom/fieldRef")
                .put("apiVersion", "v1")
                .put("fieldPath", path);
    }

    private static ObjectNode probe(ObjectNode agent, String kind) {
        ObjectNode probe = agent.putObject(kind);
        probe.putObject("httpGet").put("path", "/liveness").put("port", AgentStatus.PORT);
        return probe;
    }
}
