package dev.siaga.lab.estate;

import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.lab.City;
import dev.siaga.lab.Lab;
import dev.siaga.lab.Template;
import io.fabric8.kubernetes.api.model.EndpointsBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Two small estates beside the lab's own, whose names are the same if a dash joins them: {@code shop/eu-db} and {@code shop-eu/db}. */
record Namesakes(Lab lab) {
    private static final Template ESTATE = Template.read("src/test/resources/lab/siaga/namesakes.yaml");
    /** Each policy by its namespace. */
    private static final Map<String, String> ESTATES = Map.of("shop", "eu-db", "shop-eu", "db");

    private static final String SCOPE = "orders-db";
    private static final String CLUSTER = """
            ---
            apiVersion: siaga.dev/v1alpha1
            kind: CityCluster
            metadata: {name: %s, namespace: %s}
            spec:
              patroni: {scope: %s}
              streaming: {host: 10.%d.254.10}
            """;

    /** Makes both in every city. */
    void deploy() throws IOException {
        lab.quorum()
                .giveUsers(Stream.concat(
                                Stream.of(OperatorInstall.POLICY_NAME),
                                ESTATES.entrySet().stream().map(estate -> estate.getKey() + "/" + estate.getValue()))
                        .toArray(String[]::new));
        for (City city : lab.everyCity()) {
            for (var estate : ESTATES.entrySet()) {
                Path file = lab.overlayFolder(city, "namesake-" + estate.getKey() + ".yaml");
                lab.applyManifests(city.name(), Files.writeString(file, manifests(estate.getKey(), estate.getValue())));
            }
        }
    }

    private String manifests(String namespace, String policy) {
        List<City> cities = lab.everyCity();
        return ESTATE.filled(Map.of(
                "namespace",
                namespace,
                "policy",
                policy,
                "cities",
                cities.stream().map(City::name).collect(Collectors.joining(", ")),
                "first",
                cities.getFirst().name(),
                "clusters",
                cities.stream()
                        .map(city -> CLUSTER.formatted(city.name(), namespace, SCOPE, city.number()))
                        .collect(Collectors.joining())));
    }

    /** Takes both out of every city again. */
    void remove() {
        lab.cities()
                .forEach(city -> ESTATES.forEach((namespace, policy) -> {
                    city.client()
                            .resources(FailoverPolicy.class)
                            .inNamespace(namespace)
                            .withName(policy)
                            .delete();
                    city.client().namespaces().withName(namespace).delete();
                }));
    }

    /** Whether a city's API server lets neither of them leave standby. */
    boolean areGuarded(City city) {
        KubernetesClient client = lab.city(city.name()).client();
        return ESTATES.keySet().stream().allMatch(namespace -> refused(client, namespace));
    }

    private static boolean refused(KubernetesClient client, String namespace) {
        var leaving = new EndpointsBuilder()
                .withNewMetadata()
                .withName(SCOPE + "-config")
                .withNamespace(namespace)
                .addToLabels("cluster-name", SCOPE)
                .addToAnnotations("config", "{}")
                .endMetadata()
                .build();
        try {
            client.resource(leaving).dryRun(true).create();
            return false;
        } catch (KubernetesClientException refusal) {
            return refusal.getMessage().contains("may not leave standby");
        }
    }
}
