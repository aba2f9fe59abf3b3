package dev.siaga.pooler;

import dev.siaga.traffic.WriterRoute;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Decides from the changes of {@code <policy>-rw} when the poolers must give up their connections. */
final class Reconnects {
    enum Step {
        NONE,
        RECONNECT,
        DROP
    }

    /** After a change of the route. Each Node follows a Service with a delay, and so does the primary city's load balancer. */
    private static final List<Duration> REPEATS =
            List.of(Duration.ofSeconds(1), Duration.ofSeconds(3), Duration.ofSeconds(10));

    private WriterRoute known = new WriterRoute.Unknown();
    private final Deque<Instant> due = new ArrayDeque<>();

    Step next(WriterRoute route, Instant now) {
        if (isNews(route)) {
            WriterRoute before = known;
            known = route;
            repeatFrom(now);
            // The first route may be a new one too, if this replica has taken the lead during a failover.
            return before instanceof WriterRoute.To || route instanceof WriterRoute.Closed ? Step.DROP : Step.RECONNECT;
        }
        return due.removeIf(time -> !time.isAfter(now)) ? Step.RECONNECT : Step.NONE;
    }

    /** The pause has closed all connections, so there is nothing to drop. */
    void resumed(WriterRoute route, Instant now) {
        known = new WriterRoute.Unknown();
        next(route, now);
    }

    /** A primary that can't be polled may work well. Its clients must keep their connections. */
    private boolean isNews(WriterRoute route) {
        return switch (route) {
            case WriterRoute.Unknown _ -> false;
            case WriterRoute.To to -> to.member().isPresent() && !to.equals(known);
            case WriterRoute.Closed closed -> !closed.equals(known);
        };
    }

    private void repeatFrom(Instant now) {
        due.clear();
        REPEATS.forEach(delay -> due.add(now.plus(delay)));
    }
}
