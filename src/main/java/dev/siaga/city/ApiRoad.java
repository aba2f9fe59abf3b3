package dev.siaga.city;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * By which road a member's Patroni reaches its API server, as far as its Pod tells: through the Service, or to the servers themselves
 * ({@code bypass_api_service}). Then it takes longer to give up. Spilo's images do so unless they are told otherwise.
 */
public final class ApiRoad {
    private static final String PATRONIS = "PATRONI_KUBERNETES_BYPASS_API_SERVICE";
    private static final String SPILOS = "KUBERNETES_BYPASS_API_SERVICE";
    private static final String SPILO = "DCS_ENABLE_KUBERNETES_API";
    private static final Set<String> TELLING = Set.of(PATRONIS, SPILOS, SPILO);

    private ApiRoad() {}

    /** Those variables of a container that tell it. */
    static List<EnvVar> telling(List<EnvVar> all) {
        return all.stream().filter(one -> TELLING.contains(one.getName())).toList();
    }

    public static boolean direct(Pod member) {
        return member.getSpec().getContainers().stream().anyMatch(container -> direct(container.getEnv()));
    }

    private static boolean direct(List<EnvVar> environment) {
        return said(environment, PATRONIS)
                .or(() -> said(environment, SPILOS))
                .orElseGet(
                        () -> environment.stream().anyMatch(one -> one.getName().equals(SPILO)));
    }

    /** What is read from elsewhere may say so. */
    private static Optional<Boolean> said(List<EnvVar> environment, String name) {
        return environment.stream()
                .filter(one -> one.getName().equals(name))
                .findFirst()
                .map(one -> one.getValue() == null
                        || Boolean.parseBoolean(one.getValue().strip()));
    }
}
