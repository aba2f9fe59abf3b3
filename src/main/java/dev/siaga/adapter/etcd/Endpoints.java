package dev.siaga.adapter.etcd;

import java.net.URI;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The order in which members are asked: the own city's, then the first that answered in its place, then the others. None is
 * ever left out. One that failed stays last until it answers again: if it came back after a time, two silent members
 * would take turns, and the third would never be reached.
 */
final class Endpoints {
    private final List<URI> configured;
    private final long avoidNanos;
    private final Map<URI, Long> failedAt = new ConcurrentHashMap<>();
    private volatile URI substitute;

    Endpoints(List<URI> configured, Duration avoid) {
        this.configured = List.copyOf(configured);
        this.avoidNanos = avoid.toNanos();
        this.substitute = own();
    }

    List<URI> inOrder() {
        // Copies, because the order must not change during the sort.
        Map<URI, Long> failed = Map.copyOf(failedAt);
        URI second = substitute;
        return configured.stream()
                .sorted(Comparator.<URI, Boolean>comparing(failed::containsKey)
                        .thenComparing(member -> !member.equals(own()))
                        .thenComparing(member -> !member.equals(second)))
                .toList();
    }

    List<URI> all() {
        return configured;
    }

    /** The own city's member, if it has failed long enough ago to be checked again. */
    Optional<URI> dueForCheck(long now) {
        return Optional.ofNullable(failedAt.get(own()))
                .filter(at -> now - at >= avoidNanos)
                .map(_ -> own());
    }

    void failed(URI endpoint, long now) {
        failedAt.put(endpoint, now);
    }

    void answered(URI endpoint) {
        failedAt.remove(endpoint);
        if (!endpoint.equals(own()) && (substitute.equals(own()) || failedAt.containsKey(substitute))) {
            substitute = endpoint;
        }
    }

    private URI own() {
        return configured.getFirst();
    }
}
