package dev.siaga.pooler;

import dev.siaga.traffic.WriterRoute;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Whether the Nodes have had the time to follow {@code <policy>-rw}. No API tells that they have. */
final class RouteAge {
    /** By default, kube-proxy applies changes at most once a second. */
    private static final Duration NODES_FOLLOW = Duration.ofMillis(1500);

    private Optional<WriterRoute.To> known = Optional.empty();
    private Instant since = Instant.EPOCH;

    void saw(WriterRoute route, Instant now) {
        switch (route) {
            case WriterRoute.Unknown _ -> {} // the Service leads where it led
            case WriterRoute.Closed _ -> known = Optional.empty();
            case WriterRoute.To to -> {
                if (known.filter(last -> sameAddress(last, to)).isEmpty()) {
                    since = now;
                }
                known = Optional.of(to);
            }
        }
    }

    boolean onAllNodes(Instant now) {
        return known.isPresent() && Duration.between(since, now).abs().compareTo(NODES_FOLLOW) >= 0;
    }

    private static boolean sameAddress(WriterRoute.To last, WriterRoute.To next) {
        return last.equals(next)
                || last.city().equals(next.city())
                        && (last.member().isEmpty() || next.member().isEmpty());
    }
}
