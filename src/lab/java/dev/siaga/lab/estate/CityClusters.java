package dev.siaga.lab.estate;

import dev.siaga.api.v1alpha1.CityCluster;
import dev.siaga.api.v1alpha1.CityClusterSpec;
import dev.siaga.lab.City;
import dev.siaga.lab.Lab;
import dev.siaga.lab.NewKinds;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.Optional;

/** The estate's CityClusters. They can be changed also in a city that has just come back. */
record CityClusters(Lab lab) {
    record Held(City in, City of, CityClusterSpec spec) {}

    /** Changes what one city's cluster holds of a city. */
    void change(City in, City of, String mergePatch) {
        NewKinds.onceKnown(() -> cluster(in, of).patch(PatchContext.of(PatchType.JSON_MERGE), mergePatch));
    }

    /** The same in every city, as GitOps does. */
    void change(City of, String mergePatch) {
        lab.everyCity().forEach(in -> change(in, of, mergePatch));
    }

    /** What each city's cluster holds of each city. */
    List<Held> specs() {
        return lab.everyCity().stream()
                .flatMap(in -> lab.everyCity().stream()
                        .map(of -> new Held(in, of, cluster(in, of).get().getSpec())))
                .toList();
    }

    /** They say this again, and nothing else. */
    void restore(List<Held> specs) {
        specs.forEach(held -> NewKinds.onceKnown(() -> Specs.replace(cluster(held.in(), held.of()), held.spec())));
    }

    /** The slot with which a city is to stream, as it is told itself. */
    Optional<String> slot(City city) {
        return Optional.ofNullable(cluster(city, city).get())
                .map(own -> own.getSpec().streaming().slot());
    }

    private Resource<CityCluster> cluster(City in, City of) {
        return lab.city(in.name())
                .client()
                .resources(CityCluster.class)
                .inNamespace(Estate.NAMESPACE)
                .withName(of.name());
    }
}
