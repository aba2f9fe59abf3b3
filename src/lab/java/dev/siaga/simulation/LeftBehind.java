package dev.siaga.simulation;

import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.model.Stall;
import java.time.Duration;
import java.util.List;

/**
 * A city receives nothing, and soon its operators take its WAL for removed. The simulated logs are never cut short, so
 * this doesn't test how Siaga finds that out. It tests what else may happen while the city is made anew.
 */
final class LeftBehind {
    private static final long NOTICED_AFTER = 4 * World.S;
    private static final Duration LONG_ENOUGH = Duration.ofDays(1);

    private long noticedAt = Long.MAX_VALUE;

    /** Answers what heals it. */
    Runnable strike(SimEstate estate, SimCity city) {
        estate.starved[city.index] = true;
        noticedAt = estate.world.now() + NOTICED_AFTER;
        return () -> {
            estate.starved[city.index] = false;
            noticedAt = Long.MAX_VALUE;
        };
    }

    Snapshot shownIn(Snapshot s, long now) {
        if (now < noticedAt) {
            return s;
        }
        List<Stall> stalls = s
                .observation()
                .running(Member.Role.STANDBY_LEADER)
                .filter(leader -> !leader.streaming())
                .map(leader -> new Stall.Place(
                        leader.name(),
                        leader.position(),
                        leader.name(),
                        s.permit().epoch(),
                        Stall.Kind.RUNS))
                .map(place -> new Stall(place, LONG_ENOUGH, LONG_ENOUGH, 0))
                .stream()
                .toList();
        return new Altered(s).stalled(stalls).snapshot();
    }
}
