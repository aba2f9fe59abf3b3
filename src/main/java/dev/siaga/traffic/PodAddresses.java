package dev.siaga.traffic;

import dev.siaga.estate.TrafficPlan.Address;
import dev.siaga.estate.TrafficPlan.Place;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodIP;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Where a Pod of this city listens: an address for each family that it has one of. */
final class PodAddresses {
    private PodAddresses() {}

    static List<Address> of(Pod pod, int port) {
        Optional<Place> place = Optional.ofNullable(pod.getSpec())
                .map(spec -> spec.getNodeName())
                .map(node -> new Place(
                        node, pod.getMetadata().getName(), pod.getMetadata().getUid()));
        return Stream.concat(
                        Stream.of(pod.getStatus().getPodIP()),
                        Stream.ofNullable(pod.getStatus().getPodIPs())
                                .flatMap(List::stream)
                                .map(PodIP::getIp))
                .distinct()
                .map(ip -> new Address(ip, port, place))
                .toList();
    }

    /** Whether it was a Pod's address, and none of these has it any more. Nobody answers there, or a stranger. */
    static boolean left(Address address, List<Pod> pods) {
        return address.place().isPresent()
                && pods.stream()
                        .flatMap(pod -> of(pod, address.port()).stream())
                        .noneMatch(address::equals);
    }
}
