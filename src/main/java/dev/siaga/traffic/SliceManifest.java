package dev.siaga.traffic;

import dev.siaga.estate.TrafficPlan.Address;
import dev.siaga.estate.TrafficPlan.Place;
import dev.siaga.traffic.Slices.Entrance;
import io.fabric8.kubernetes.api.model.ObjectReferenceBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** A Service without a selector and the EndpointSlices behind it, as Siaga wants them. */
final class SliceManifest {
    private SliceManifest() {}

    /** What the addresses of one slice have in common, for as long as it lives. */
    enum Family {
        IPV4("IPv4"),
        IPV6("IPv6");

        private final String word;

        Family(String word) {
            this.word = word;
        }

        static Family of(Address address) {
            return address.host().contains(":") ? IPV6 : IPV4;
        }

        static Family of(EndpointSlice slice) {
            return IPV6.word.equals(slice.getAddressType()) ? IPV6 : IPV4;
        }

        Family other() {
            return this == IPV4 ? IPV6 : IPV4;
        }
    }

    /** The name of the second slice, which a Service has while it leads to both families: no Service can be called so. */
    static String second(Entrance entrance, Family family) {
        return entrance.name() + "." + family.word.toLowerCase(Locale.ROOT);
    }

    static Service service(Entrance entrance) {
        return new ServiceBuilder()
                .withNewMetadata()
                .withName(entrance.name())
                .withNamespace(entrance.estate().namespace())
                .withLabels(entrance.estate().labels())
                .endMetadata()
                .withNewSpec()
                .addNewPort()
                .withName(entrance.portName())
                .withPort(entrance.port())
                .withProtocol("TCP")
                .endPort()
                .endSpec()
                .build();
    }

    /** Whether a Service has the labels and the port that Siaga gives it. */
    static boolean holds(Service found, Entrance entrance) {
        return entrance.estate().marks(found)
                && found.getSpec().getPorts().stream()
                        .anyMatch(port -> entrance.portName().equals(port.getName())
                                && port.getPort() == entrance.port()
                                && "TCP".equals(port.getProtocol()));
    }

    /** Where a slice leads. */
    static Stream<Address> targets(Entrance entrance, EndpointSlice slice) {
        int port = Stream.ofNullable(slice.getPorts())
                .flatMap(List::stream)
                .flatMap(named -> Stream.ofNullable(named.getPort()))
                .findFirst()
                .orElse(entrance.port());
        return Stream.ofNullable(slice.getEndpoints())
                .flatMap(List::stream)
                .flatMap(
                        endpoint -> endpoint.getAddresses().stream().map(ip -> new Address(ip, port, place(endpoint))));
    }

    private static Optional<Place> place(Endpoint endpoint) {
        return Optional.ofNullable(endpoint.getTargetRef())
                .map(pod -> new Place(endpoint.getNodeName(), pod.getName(), pod.getUid()));
    }

    static EndpointSlice slice(Entrance entrance, String name, Family family, List<Address> targets) {
        return new EndpointSliceBuilder()
                .withNewMetadata()
                .withName(name)
                .withNamespace(entrance.estate().namespace())
                .withLabels(entrance.estate().labels())
                .addToLabels("kubernetes.io/service-name", entrance.name())
                .addToLabels("endpointslice.kubernetes.io/managed-by", "siaga.dev")
                .endMetadata()
                .withAddressType(family.word)
                .withEndpoints(targets.stream()
                        .map(target -> endpoint(entrance, target))
                        .toList())
                .addNewPort()
                .withName(entrance.portName())
                .withPort(
                        targets.isEmpty() ? entrance.port() : targets.getFirst().port())
                .withProtocol("TCP")
                .endPort()
                .build();
    }

    /** Without its Node, a Service that keeps its clients on the Node they came to would lead none of them to a Pod. */
    private static Endpoint endpoint(Entrance entrance, Address target) {
        EndpointBuilder endpoint = new EndpointBuilder()
                .withAddresses(target.host())
                .withNewConditions()
                .withReady(true)
                .endConditions();
        return target.place()
                .map(place -> endpoint.withNodeName(place.node())
                        .withTargetRef(new ObjectReferenceBuilder()
                                .withKind("Pod")
                                .withNamespace(entrance.estate().namespace())
                                .withName(place.pod())
                                .withUid(place.uid())
                                .build()))
                .orElse(endpoint)
                .build();
    }
}
