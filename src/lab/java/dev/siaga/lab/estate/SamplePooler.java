package dev.siaga.lab.estate;

import dev.siaga.api.v1alpha1.CityCluster;
import dev.siaga.lab.City;
import dev.siaga.lab.Lab;
import dev.siaga.lab.Template;
import java.time.Duration;
import java.util.Map;

/** The complete sample's PgBouncer in a namespace. It leads to the Service {@code orders-rw} there. */
record SamplePooler(Lab lab, String namespace) {
    private static final Template POOLER = Template.read("src/test/resources/lab/pooler/city.yaml");
    private static final String NAMED = """
            {"spec": {"poolers": [{"matchLabels": {"app.kubernetes.io/name": "pgbouncer"}, "credentialsSecret": "orders-pooler-admin"}]}}""";
    private static final Duration PATIENCE = Duration.ofSeconds(120);

    /** Runs it in every city of Siaga's estate, and waits until Siaga can pause it. */
    static SamplePooler of(RunningEstate running) {
        var pooler = new SamplePooler(running.lab(), Estate.NAMESPACE);
        pooler.deploy();
        for (City city : running.lab().everyCity()) {
            new CityClusters(running.lab()).change(city, NAMED);
        }
        for (City city : running.lab().everyCity()) {
            running.until("Siaga to reach the poolers of " + city, PATIENCE, () -> pooler.available(city));
        }
        return pooler;
    }

    void deploy() {
        lab.everyCity().parallelStream().forEach(city -> {
            lab.applyManifests(
                    city.name(), POOLER.overlay(lab.overlayFolder(city, "pooler"), Map.of("namespace", namespace)));
            lab.kubectl(city.name())
                    .run("-n", namespace, "rollout", "status", "deployment/orders-pooler", "--timeout=2m");
        });
    }

    String address(City city) {
        return lab.city(city.name())
                        .client()
                        .services()
                        .inNamespace(namespace)
                        .withName("orders-pooler")
                        .get()
                        .getSpec()
                        .getClusterIP()
                + ":5432";
    }

    private boolean available(City city) {
        return lab
                .city(city.name())
                .client()
                .resources(CityCluster.class)
                .inNamespace(namespace)
                .withName(city.name())
                .get()
                .getStatus()
                .conditions()
                .stream()
                .anyMatch(condition -> condition.getType().equals("PoolersAvailable")
                        && condition.getStatus().equals("True"));
    }
}
