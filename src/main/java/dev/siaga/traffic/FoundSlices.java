package dev.siaga.traffic;

import dev.siaga.estate.TrafficPlan.Address;
import dev.siaga.operator.OperatorClock;
import dev.siaga.operator.WrittenObjects;
import dev.siaga.traffic.SliceManifest.Family;
import dev.siaga.traffic.Slices.Entrance;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Where a Service leads if this replica can't know it: somebody else may have written its slices, or the last write failed. */
final class FoundSlices {
    private record Found(List<Address> targets, long at) {}

    private final WrittenObjects objects;
    private final OperatorClock clock;
    private final Map<Entrance, Found> found = new ConcurrentHashMap<>();

    FoundSlices(WrittenObjects objects, OperatorClock clock) {
        this.objects = objects;
        this.clock = clock;
    }

    /** Asks the API server, unless its last answer is younger than {@code trusted}. */
    List<Address> targets(Entrance entrance, Duration trusted) {
        // Not by compute: other estates would wait for this request.
        Found last = found.get(entrance);
        if (last == null || clock.nanoTime() - last.at() >= trusted.toNanos()) {
            last = new Found(read(entrance), clock.nanoTime());
            found.put(entrance, last);
        }
        return last.targets();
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
