package dev.siaga.lab.estate;

import dev.siaga.api.v1alpha1.CityCluster;
import dev.siaga.lab.City;
import dev.siaga.lab.Lab;
import dev.siaga.lab.NewKinds;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;

/** Changes of the estate's CityClusters, also in a city that has just come back. */
record CityClusters(Lab lab) {
    /** Changes what one city's cluster holds of a city. */
    void change(City in, City of, String mergePatch) {
        NewKinds.onceKnown(() -> lab.city(in.name())
                .client()
                .resources(CityCluster.class)
                .inNamespace(Estate.NAMESPACE)
                .withName(of.name())
                .patch(PatchContext.of(PatchType.JSON_MERGE), mergePatch));
    }

    /** The same in every city, as GitOps does. */
    void change(City of, String mergePatch) {
        lab.everyCity().forEach(in -> change(in, of, mergePatch));
    }
}
