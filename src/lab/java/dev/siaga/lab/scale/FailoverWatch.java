package dev.siaga.lab.scale;

import dev.siaga.api.v1alpha1.Incident;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;

/** How far the failovers of many estates have come, as their users see it. */
final class FailoverWatch implements AutoCloseable {
    private final ScaleCity city;
    private final SharedIndexInformer<EndpointSlice> writers;
    private final SharedIndexInformer<Incident> incidents;

    FailoverWatch(ScaleCity city) {
        this.city = city;
        writers = city.admin()
                .resources(EndpointSlice.class)
                .inAnyNamespace()
                .withField("metadata.name", "orders-rw")
                .inform();
        incidents = city.admin().resources(Incident.class).inAnyNamespace().inform();
    }

    /** In how many the Service for writers leads to a member that was promoted. */
    long writable() {
        return writers.getStore().list().stream()
                .filter(slice -> slice.getEndpoints() != null)
                .filter(slice -> slice.getEndpoints().stream()
                        .flatMap(endpoint -> endpoint.getAddresses().stream())
                        .anyMatch(city::promoted))
                .count();
    }

    /** How many have an Incident that the operator works on. */
    long reported() {
        return incidents.getStore().list().stream()
                .filter(incident ->
                        incident.getMetadata().getName().startsWith("failover-") && incident.getStatus() != null)
                .count();
    }

    @Override
    public void close() {
        writers.close();
        incidents.close();
    }
}
