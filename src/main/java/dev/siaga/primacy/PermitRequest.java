package dev.siaga.primacy;

import dev.siaga.estate.EstateRuntime;
import dev.siaga.quorum.Sessions;
import dev.siaga.rules.failover.Timing;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The requests that a permit needs. They tell the estate when its API server was late. */
final class PermitRequest {
    private PermitRequest() {}

    /** Late is what failed, or took more than half a round of renewals. */
    static <T> T timed(EstateRuntime estate, Supplier<T> request) {
        long due = estate.clock().nanoTime()
                + estate.estate().timing().renewEvery().dividedBy(2).toNanos();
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
     * Renews the session first. If the API server fails there, the round ends, and no request for a permit shows how
     * slow it is. Its time isn't measured: that is the quorum's too.
     */
    static Optional<Sessions.Proof> session(Sessions sessions, Timing timing, List<EstateRuntime> estates) {
        try {
            return sessions.renew(timing.lease(), timing.margin());
        } catch (KubernetesClientException failed) {
            estates.forEach(PermitRequest::late);
            throw failed;
        }
    }

    private static void late(EstateRuntime estate) {
        estate.reading()
                .lastOf(estate.self())
                .ifPresent(own -> estate.lastReign()
                        .answers()
                        .late(own.epoch(), estate.clock().now()));
    }
}
