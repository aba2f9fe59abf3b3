package dev.siaga.traffic;

import dev.siaga.estate.TrafficPlan.Address;
import dev.siaga.estate.TrafficPlan.Place;
import dev.siaga.traffic.Slices.Entrance;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Leads readers, and remembers to which members. While nobody writes, nobody can tell how far behind another member
 * is. So readers stay with theirs, at whatever address these run: that may last for hours, and Pods are replaced.
 */
final class ReaderSlices {
    private final Slices slices;
    private final Map<Entrance, Set<String>> members = new ConcurrentHashMap<>();

    ReaderSlices(Slices slices) {
        this.slices = slices;
    }

    void lead(Entrance entrance, List<Address> targets) {
        members.put(entrance, pods(targets));
        slices.lead(entrance, targets);
    }

    /**
     * Leads readers to those of their members that run. If none does, the Service leads where it led.
     *
     * @param running where the city's members run now
     */
    void stay(Entrance entrance, List<Address> running) {
        Set<String> theirs = members.containsKey(entrance) ? members.get(entrance) : pods(slices.targets(entrance));
        members.put(entrance, theirs);
        List<Address> still = running.stream()
                .filter(address -> pod(address).anyMatch(theirs::contains))
                .toList();
        if (!still.isEmpty()) {
            slices.lead(entrance, still);
        }
    }

    private static Set<String> pods(List<Address> targets) {
        return targets.stream().flatMap(ReaderSlices::pod).collect(Collectors.toSet());
    }

    private static Stream<String> pod(Address address) {
        return address.place().map(Place::pod).stream();
    }
}
