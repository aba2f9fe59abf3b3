package dev.siaga.agent;

import dev.siaga.adapter.agent.AgentContainer;
import dev.siaga.adapter.cloudnativepg.CloudNativePgTraits;
import dev.siaga.operator.DurationText;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the agent is told by its arguments and its environment.
 *
 * @param cluster the name of CloudNativePG's Cluster, or Patroni's scope
 * @param account the folder with the credentials of the Pod's ServiceAccount
 * @param volume the volume that the agent shares with the database's container
 */
record AgentSettings(
        String cluster,
        String pod,
        String podUid,
        String operatorNamespace,
        Engine engine,
        URI apiServer,
        Path account,
        Path volume) {
    private static final String RETRY_TIMEOUT = "--retry-timeout";
    private static final String LOCK = "--patroni-lock";
    private static final String SCOPE_LABEL = "--scope-label";
    private static final Duration SHORTEST = Duration.ofSeconds(3);

    sealed interface Engine {}

    /** @param socket where PostgreSQL listens for local sessions */
    record CloudNativePg(Duration retryTimeout, Path data, Path socket) implements Engine {}

    /** @param endpoints whether the leader lock is an Endpoints object, and not a ConfigMap */
    record Patroni(boolean endpoints, String scopeLabel) implements Engine {}

    /** @throws IllegalArgumentException with what is wrong, and the remedy */
    static AgentSettings of(List<String> arguments, Map<String, String> environment) {
        Map<String, String> options = options(arguments);
        Engine engine = options.containsKey(LOCK) || options.containsKey(SCOPE_LABEL)
                ? patroni(options)
                : cloudNativePg(options);
        String host = required(environment, "KUBERNETES_SERVICE_HOST");
        return new AgentSettings(
                required(environment, "CLUSTER_NAME"),
                required(environment, "POD_NAME"),
                required(environment, "POD_UID"),
                environment.getOrDefault(AgentContainer.OPERATOR_NAMESPACE, "siaga-system"),
                engine,
                URI.create("https://%s:%s"
                        .formatted(
                                host.contains(":") ? "[" + host + "]" : host,
                                required(environment, "KUBERNETES_SERVICE_PORT"))),
                Path.of("/var/run/secrets/kubernetes.io/serviceaccount"),
                Path.of(AgentContainer.VOLUME_PATH));
    }

    /** The folder that the database's container has on its PATH. Spilo runs as root, so there only the agent may write to it. */
    Path programs() {
        return engine instanceof Patroni ? volume.resolve(AgentContainer.PROGRAMS) : volume;
    }

    private static Map<String, String> options(List<String> arguments) {
        Map<String, String> options = new HashMap<>();
        for (String argument : arguments) {
            String[] parts = argument.split("=", 2);
            if (parts.length < 2 || !List.of(RETRY_TIMEOUT, LOCK, SCOPE_LABEL).contains(parts[0])) {
                throw new IllegalArgumentException(
                        "%s is no option of the agent: it takes only %s=DURATION, or for Patroni %s=KIND and %s=LABEL"
                                .formatted(argument, RETRY_TIMEOUT, LOCK, SCOPE_LABEL));
            }
            options.put(parts[0], parts[1]);
        }
        return options;
    }

    private static Engine patroni(Map<String, String> options) {
        String lock = options.getOrDefault(LOCK, "");
        if (!List.of("endpoints", "configmaps").contains(lock)
                || options.getOrDefault(SCOPE_LABEL, "").isEmpty()
                || options.containsKey(RETRY_TIMEOUT)) {
            throw new IllegalArgumentException(
                    "for Patroni the agent needs %s=endpoints or configmaps, and %s, and nothing else: repeat kubectl siaga init --cluster-patch"
                            .formatted(LOCK, SCOPE_LABEL));
        }
        return new Patroni(lock.equals("endpoints"), options.get(SCOPE_LABEL));
    }

    private static Engine cloudNativePg(Map<String, String> options) {
        Duration retryTimeout = Optional.ofNullable(options.get(RETRY_TIMEOUT))
                .map(text -> DurationText.parse(RETRY_TIMEOUT, text))
                .orElse(CloudNativePgTraits.DEFAULT_RETRY_TIMEOUT);
        if (retryTimeout.compareTo(SHORTEST) < 0) {
            throw new IllegalArgumentException(
                    "--retry-timeout must be at least 3s: the agent asks the API server once a second");
        }
        return new CloudNativePg(
                retryTimeout, Path.of("/var/lib/postgresql/data/pgdata"), Path.of("/controller/run/.s.PGSQL.5432"));
    }

    private static String required(Map<String, String> environment, String name) {
        String value = environment.getOrDefault(name, "");
        if (value.isEmpty()) {
            throw new IllegalArgumentException(
                    "the variable %s isn't set: the agent runs in a database's Pod, as kubectl siaga init writes it"
                            .formatted(name));
        }
        return value;
    }
}
