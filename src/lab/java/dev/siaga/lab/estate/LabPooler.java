package dev.siaga.lab.estate;

import dev.siaga.api.v1alpha1.CityCluster;
import dev.siaga.lab.City;
import dev.siaga.lab.Lab;
import dev.siaga.lab.Template;
import java.time.Duration;
import java.util.Map;

/**
 * PgBouncer in a namespace of every city. It leads to the Service {@code orders-rw} there.
 *
 * @param name of its Deployment and its Service
 */
record LabPooler(Lab lab, String namespace, String name) {
    private static final Template SAMPLE = Template.read("src/test/resources/lab/pooler/city.yaml");
    private static final Duration PATIENCE = Duration.ofSeconds(120);

    /** Runs the complete sample's in Siaga's estate, and waits until Siaga can pause it. */
    static LabPooler sample(RunningEstate running) {
        return sample(running.lab(), Estate.NAMESPACE).namedBy(running, """
                {"matchLabels": {"app.kubernetes.io/name": "pgbouncer"}, "credentialsSecret": "orders-pooler-admin"}""");
    }

    static LabPooler sample(Lab lab, String namespace) {
        var pooler = new LabPooler(lab, namespace, "orders-pooler");
        lab.everyCity().parallelStream().forEach(city -> {
            lab.applyManifests(
                    city.name(), SAMPLE.overlay(lab.overlayFolder(city, "pooler"), Map.of("namespace", namespace)));
            pooler.awaitRollout(city);
        });
        return pooler;
    }

    void awaitRollout(City city) {
        lab.kubectl(city.name()).awaitRollout(namespace, name);
    }

    /** Gives each CityCluster this entry of {@code spec.poolers}, and waits until Siaga can pause it. */
    LabPooler namedBy(RunningEstate running, String entry) {
        for (City city : lab.everyCity()) {
            new CityClusters(lab).change(city, "{\"spec\": {\"poolers\": [%s]}}".formatted(entry));
        }
        for (City city : lab.everyCity()) {
            running.until("Siaga to reach the poolers of " + city, PATIENCE, () -> available(city));
        }
        return this;
    }

    String address(City city) {
        return lab.city(city.name())
                        .client()
                        .services()
                        .inNamespace(namespace)
                        .withName(name)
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
