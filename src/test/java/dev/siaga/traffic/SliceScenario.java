package dev.siaga.traffic;

import dev.siaga.adapter.wire.DnsCache;
import dev.siaga.app.OperatorCity;
import dev.siaga.app.SampleEstate;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateRegistry;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.GivenEstate;
import dev.siaga.estate.GivenShards;
import dev.siaga.estate.TrafficPlan.Address;
import dev.siaga.estate.TrafficPlan.Place;
import dev.siaga.operator.Refusals;
import dev.siaga.operator.TurnedClock;
import dev.siaga.traffic.Slices.Entrance;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import jakarta.inject.Inject;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;

/** Slices against a real API server, with the operator's rights and no other. The test answers names and turns the clock. */
abstract class SliceScenario {
    static final Address FOUR = new Address("10.20.254.10", 5432);
    static final Address SIX = new Address("fd00:20::10", 5432);

    @Inject
    KubernetesClient operator;

    final KubernetesClient admin = OperatorCity.running().admin();
    final Map<String, List<String>> zone = new HashMap<>();
    final TurnedClock clock = new TurnedClock();
    final Refusals refusals = new Refusals(new SimpleMeterRegistry());
    EstateKey estate;

    @BeforeEach
    void newNamespace() {
        estate = SampleEstate.inNewNamespace(admin).key();
    }

    Resource<Service> service(Entrance entrance) {
        return admin.services().inNamespace(estate.namespace()).withName(entrance.name());
    }

    static Address member(String pod, String ip) {
        return new Address(ip, 5432, Optional.of(new Place("node-1", pod, "b4c1")));
    }

    Entrance entrance(String suffix) {
        return new Entrance(estate, suffix, "postgresql", 5432);
    }

    /** One that has just begun to lead. */
    Slices replica() {
        return ofAllEstates().of(applied());
    }

    EstateSlices ofAllEstates() {
        return new EstateSlices(
                operator,
                names(),
                refusals,
                new EstateRegistry(operator, List.of(), GivenShards.onlyDefault(), clock, "jakarta"));
    }

    /** The estate of a policy that was just applied. */
    EstateState applied() {
        return GivenEstate.of(estate, GivenEstate.JAKARTA, clock);
    }

    HostNames names() {
        return new HostNames(new DnsCache(this::lookUp, System::nanoTime, Runnable::run));
    }

    private InetAddress[] lookUp(String host) throws UnknownHostException {
        if (!zone.containsKey(host)) {
            throw new UnknownHostException(host);
        }
        return zone.get(host).stream().map(InetAddress::ofLiteral).toArray(InetAddress[]::new);
    }

    /** The family of a slice and its addresses. */
    List<String> told(String name) {
        EndpointSlice slice = slice(name).orElseThrow();
        return Stream.concat(
                        Stream.of(slice.getAddressType()),
                        Stream.ofNullable(slice.getEndpoints())
                                .flatMap(List::stream)
                                .flatMap(endpoint -> endpoint.getAddresses().stream()))
                .toList();
    }

    Optional<EndpointSlice> slice(String name) {
        return Optional.ofNullable(admin.discovery()
                .v1()
                .endpointSlices()
                .inNamespace(estate.namespace())
                .withName(name)
                .get());
    }
}
