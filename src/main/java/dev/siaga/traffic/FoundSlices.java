package dev.siaga.traffic;

import dev.siaga.estate.TrafficPlan.Address;
import dev.siaga.operator.WrittenObjects;
import dev.siaga.traffic.SliceManifest.Family;
import dev.siaga.traffic.Slices.Entrance;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Where a Service leads if this replica can't know it: another one wrote its slices, or the last write failed. */
final class FoundSlices {
    private final WrittenObjects objects;
    private final Map<Entrance, List<Address>> found = new ConcurrentHashMap<>();

    FoundSlices(WrittenObjects objects) {
        this.objects = objects;
    }

    /** Asks the API server once, and again only after {@link #forget}. */
    List<Address> targets(Entrance entrance) {
        // Not computeIfAbsent: other estates would wait for this request.
        List<Address> targets = Optional.ofNullable(found.get(entrance)).orElseGet(() -> read(entrance));
        found.put(entrance, targets);
        return targets;
    }

    void forget(Entrance entrance) {
        found.remove(entrance);
    }

    private List<Address> read(Entrance entrance) {
        Optional<EndpointSlice> first = read(entrance, entrance.name());
        Optional<EndpointSlice> second = first.flatMap(slice ->
                read(entrance, SliceManifest.second(entrance, Family.of(slice).other())));
        return Stream.concat(first.stream(), second.stream())
                .flatMap(slice -> SliceManifest.targets(entrance, slice))
                .toList();
    }

    private Optional<EndpointSlice> read(Entrance entrance, String name) {
        return objects.read(SliceManifest.slice(entrance, name, Family.IPV4, List.of()));
    }
}
