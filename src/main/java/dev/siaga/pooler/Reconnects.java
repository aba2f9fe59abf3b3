package dev.siaga.pooler;

import dev.siaga.traffic.WriterRoute;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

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
        if (route instanceof WriterRoute.To to && known.equals(new WriterRoute.To(to.city(), Optional.empty()))) {
            known = route; // the new primary of a switchover is named only now
        }
        if (isNews(route)) {
            WriterRoute before = known;
            known = route;
            repeatFrom(now);
            // The first route may be a new one too, if this replica has taken the lead during a failover.
            return before instanceof WriterRoute.To || route instanceof WriterRoute.Closed ? Step.DROP : Step.RECONNECT;
        }
        return due.removeIf(time -> !time.isAfter(now)) ? Step.RECONNECT : Step.NONE;
    }

    /**
     * The pause has closed all connections, and a {@code RECONNECT} can make a transaction fail. It is needed only where
     * the old primary is: a Node that follows the Service late leads there, and that member now accepts read-only sessions.
     */
    void resumed(WriterRoute route, boolean hadThePrimary, Instant now) {
        known = route instanceof WriterRoute.To ? route : new WriterRoute.Unknown();
        due.clear();
        if (hadThePrimary) {
            due.add(now.plus(REPEATS.getLast()));
        }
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
