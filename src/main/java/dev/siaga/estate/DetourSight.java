package dev.siaga.estate;

import dev.siaga.operator.OperatorClock;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.UnintendedCascade;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Who streams from outside from a replica of this city, beside its primary, and since when. */
public final class DetourSight {
    private record Way(String replica, String follower) {}

    private final OperatorClock clock;
    private final Map<Way, Long> since = new LinkedHashMap<>();
    private final Map<String, Integer> restarts = new HashMap<>();
    private long timeline;

    DetourSight(OperatorClock clock) {
        this.clock = clock;
    }

    synchronized void seen(Observation looked) {
        Optional<Member.Running> primary = looked.running(Member.Role.PRIMARY);
        if (primary.isPresent() && primary.get().timeline() > timeline) {
            timeline = primary.get().timeline();
            restarts.clear();
        }
        List<Way> ways = primary.map(running -> ways(looked, running)).orElse(List.of());
        since.keySet().retainAll(ways);
        ways.forEach(way -> since.putIfAbsent(way, clock.nanoTime()));
    }

    private static List<Way> ways(Observation looked, Member.Running primary) {
        return looked.members().stream()
                .filter(member -> member.running(Member.Role.REPLICA))
                .map(Member.Running.class::cast)
                .flatMap(replica -> replica.followers().caughtUp().stream()
                        .sorted()
                        .map(follower -> new Way(replica.name(), follower)))
                .filter(way -> !inside(looked, primary, way))
                .toList();
    }

    /** Members of two cities can have the same name. It isn't this city's if that one is seen to be elsewhere. */
    private static boolean inside(Observation looked, Member.Running primary, Way way) {
        String name = way.follower();
        return looked.members().stream().map(Member::name).anyMatch(name::equals)
                && !name.equals(way.replica())
                && !name.equals(primary.name())
                && !primary.followers().caughtUp().contains(name);
    }

    /** Patroni was told to restart it. */
    public synchronized void restarted(String replica) {
        restarts.merge(replica, 1, Integer::sum);
        since.keySet().removeIf(way -> way.replica().equals(replica));
    }

    synchronized List<UnintendedCascade> detours() {
        return since.entrySet().stream()
                .map(way -> new UnintendedCascade(
                        way.getKey().replica(),
                        way.getKey().follower(),
                        Duration.ofNanos(clock.nanoTime() - way.getValue()),
                        restarts.getOrDefault(way.getKey().replica(), 0)))
                .toList();
    }
}
