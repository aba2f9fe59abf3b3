package dev.siaga.primacy;

import dev.siaga.estate.EstateState;
import dev.siaga.quorum.Sessions;
import dev.siaga.rules.failover.model.Timing;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The requests that a permit needs. They tell the estate when its API server was late. */
final class PermitRequest {
    private PermitRequest() {}

    /** Late is what failed, or took more than half a round of renewals. */
    static <T> T timed(EstateState estate, Supplier<T> request) {
        long due = estate.clock().nanoTime() + allowed(estate).toNanos();
        boolean inTime = false;
        try {
            T answer = request.get();
            inTime = estate.clock().nanoTime() - due < 0;
            return answer;
        } finally {
            if (!inTime) {
                late(estate);
            }
        }
    }

    /**
     * Renews the session first. The round waits for that, so the requests for a permit may show nothing of a slow API
     * server.
     */
    static Optional<Sessions.Proof> session(Sessions sessions, Timing timing, List<EstateState> estates) {
        try {
            return sessions.renew(
                    timing.lease(),
                    timing.margin(),
                    took -> estates.stream()
                            .filter(estate -> took.compareTo(allowed(estate)) >= 0)
                            .forEach(PermitRequest::late));
        } catch (KubernetesClientException failed) {
            estates.forEach(PermitRequest::late);
            throw failed;
        }
    }

    private static Duration allowed(EstateState estate) {
        return estate.estate().timing().renewEvery().dividedBy(2);
    }

    private static void late(EstateState estate) {
        estate.reading()
                .lastOf(estate.self())
                .ifPresent(own -> estate.lastReign()
                        .answers()
                        .late(own.epoch(), estate.clock().now()));
    }
}
