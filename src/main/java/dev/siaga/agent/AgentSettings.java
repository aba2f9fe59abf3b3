package dev.siaga.agent;

import dev.siaga.adapter.cloudnativepg.AgentSidecar;
import dev.siaga.adapter.cloudnativepg.CloudNativePgTraits;
import dev.siaga.operator.DurationText;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * What the agent is told by its arguments and its environment. The paths are those of CloudNativePG's Pods.
 *
 * @param account the folder with the credentials of the instance's ServiceAccount
 * @param socket where PostgreSQL listens for local sessions
 * @param state the folder of the launcher, which the database's container has on its PATH
 */
record AgentSettings(
        String cluster,
        String pod,
        String podUid,
        Duration retryTimeout,
        URI apiServer,
        Path account,
        Path data,
        Path socket,
        Path state) {
    private static final String RETRY_TIMEOUT = "--retry-timeout=";
    private static final Duration SHORTEST = Duration.ofSeconds(3);

    /** @throws IllegalArgumentException with what is wrong, and the remedy */
    static AgentSettings of(List<String> arguments, Map<String, String> environment) {
        Duration retryTimeout = CloudNativePgTraits.DEFAULT_RETRY_TIMEOUT;
        for (String argument : arguments) {
            if (!argument.startsWith(RETRY_TIMEOUT)) {
                throw new IllegalArgumentException(
                        "%s is no option of the agent: it takes only %sDURATION".formatted(argument, RETRY_TIMEOUT));
            }
            retryTimeout = DurationText.parse("--retry-timeout", argument.substring(RETRY_TIMEOUT.length()));
        }
        if (retryTimeout.compareTo(SHORTEST) < 0) {
            throw new IllegalArgumentException(
                    "--retry-timeout must be at least 3s: the agent asks the API server once a second");
        }
        String host = required(environment, "KUBERNETES_SERVICE_HOST");
        return new AgentSettings(
                required(environment, "CLUSTER_NAME"),
                required(environment, "POD_NAME"),
                required(environment, "POD_UID"),
                retryTimeout,
                URI.create("https://%s:%s"
                        .formatted(
                                host.contains(":") ? "[" + host + "]" : host,
                                required(environment, "KUBERNETES_SERVICE_PORT"))),
                Path.of("/var/run/secrets/kubernetes.io/serviceaccount"),
                Path.of("/var/lib/postgresql/data/pgdata"),
                Path.of("/controller/run/.s.PGSQL.5432"),
                Path.of(AgentSidecar.STATE));
    }

    private static String required(Map<String, String> environment, String name) {
        String value = environment.getOrDefault(name, "");
        if (value.isEmpty()) {
            throw new IllegalArgumentException(
                    "the variable %s isn't set: the agent runs in an instance's Pod, as kubectl siaga init writes it"
                            .formatted(name));
        }
        return value;
    }
}
