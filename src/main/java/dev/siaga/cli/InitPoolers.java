package dev.siaga.cli;

import dev.siaga.operator.Purpose;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What {@code init} writes of the poolers that it has found in each city. */
record InitPoolers(String estate, Map<String, List<FoundPooler>> byCity) {
    private static final int DEFAULT_PORT = 6432;

    /** The last lines of the city's CityCluster. */
    String section(String city) {
        String entries = of(city, false).map(this::entry).collect(Collectors.joining());
        String left = of(city, true)
                .map(pooler ->
                        "  # Siaga can't pause the pooler %s, because a PostgreSQL operator configures it: see docs/applications.md#limits\n"
                                .formatted(pooler.name()))
                .collect(Collectors.joining());
        return entries.isEmpty()
                ? left
                : left
                        + "  poolers: # after the dry run, give their databases the host %s-rw\n".formatted(estate)
                        + entries;
    }

    /** Empty if no city has a pooler that Siaga can pause. */
    String grant(String namespace, String operators) {
        return byCity.keySet().stream()
                        .flatMap(city -> of(city, false))
                        .findAny()
                        .isEmpty()
                ? ""
                : InitManifests.grant(namespace, Purpose.POOLER, List.of(secret()), operators);
    }

    private String entry(FoundPooler pooler) {
        return """
                    - matchLabels: %s # the Pods of %s
                      port: %s
                      credentialsSecret: %s # CHANGE-ME: create it, with the username and password of one of PgBouncer's admin_users
                """.formatted(
                Serialization.asJson(new TreeMap<>(pooler.labels())),
                pooler.name(),
                pooler.port().map(String::valueOf).orElse(DEFAULT_PORT + " # CHANGE-ME if its listen_port is another"),
                secret());
    }

    private String secret() {
        return estate + "-pooler-admin";
    }

    private Stream<FoundPooler> of(String city, boolean ofOperator) {
        return byCity.getOrDefault(city, List.of()).stream().filter(pooler -> pooler.ofOperator() == ofOperator);
    }
}
