package dev.siaga.traffic;

import dev.siaga.estate.EstateRegistry;
import dev.siaga.estate.EstateView;
import dev.siaga.estate.PerEstate;
import dev.siaga.operator.AtOnce;
import dev.siaga.operator.Refusals;
import io.fabric8.kubernetes.client.KubernetesClient;
import jakarta.inject.Singleton;

/** Gives each estate its own {@link Slices}: the next one of the same name may be in a new namespace, without Services. */
@Singleton
class EstateSlices {
    private final PerEstate<Slices> slices;

    EstateSlices(KubernetesClient client, HostNames names, Refusals refusals, EstateRegistry estates) {
        var api = new AtOnce(client);
        this.slices = new PerEstate<>(estate -> new Slices(api, names, refusals, estate.clock()));
    }

    Slices of(EstateView estate) {
        return slices.of(estate);
    }
}
