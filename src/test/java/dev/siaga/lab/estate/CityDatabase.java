package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.lab.City;
import dev.siaga.lab.Lab;
import java.nio.file.Path;
import java.util.stream.Stream;

/** One city's Patroni cluster, as an administrator or a GitOps tool removes and installs it. */
record CityDatabase(RunningEstate running, City city) {
    /** Returns when its Pods, their data and Patroni's own notes are gone. */
    void remove() {
        kubectl("delete", "statefulset", "orders-db-" + city, "--cascade=foreground");
        kubectl("delete", "persistentvolumeclaims,endpoints,configmaps", "--selector=cluster-name=orders-db");
    }

    /** From the manifests of an estate that begins with its primary in that city. */
    void install(City primary) {
        Lab lab = running.lab();
        var all =
                Stream.concat(Stream.of(primary), lab.others(primary).stream()).toList();
        var manifests = running.estate().maker().manifests(city, all, lab.overlayFolder(city, "estate"));
        lab.applyManifests(city.name(), manifests.toArray(Path[]::new));
    }

    /** Its FailoverPolicy goes, and the fence with it. */
    void letGo() {
        kubectl("delete", "failoverpolicy", "orders", "--ignore-not-found");
    }

    private void kubectl(String... words) {
        var answer = running.lab()
                .kubectl(city.name())
                .run(Stream.concat(Stream.of("--namespace", Estate.NAMESPACE), Stream.of(words))
                        .toArray(String[]::new));
        assertTrue(answer.succeeded(), answer.output());
    }
}
