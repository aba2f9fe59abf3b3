package dev.siaga.pooler;

import dev.siaga.rules.words.City;
import dev.siaga.traffic.WriterRoute;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Whether the Nodes have had the time to follow {@code <policy>-rw}. No API tells that they have. */
final class RouteAge {
    /** By default, kube-proxy applies changes at most once a second. */
    private static final Duration NODES_FOLLOW = Duration.ofMillis(1500);

    private Optional<City> city = Optional.empty();
    private Instant since = Instant.EPOCH;

    void saw(WriterRoute route, Instant now) {
        Optional<City> next = route instanceof WriterRoute.To to ? Optional.of(to.city()) : Optional.empty();
        if (!next.equals(city)) {
            city = next;
            since = now;
        }
    }

    boolean onAllNodes(Instant now) {
        return city.isPresent() && Duration.between(since, now).abs().compareTo(NODES_FOLLOW) >= 0;
    }
}
