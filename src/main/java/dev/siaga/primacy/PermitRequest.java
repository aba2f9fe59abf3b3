package dev.siaga.primacy;

import dev.siaga.estate.EstateRuntime;
import java.util.function.Supplier;

/** A request for the permit that tells the estate when it failed, or took more than half a round of renewals. */
final class PermitRequest {
    private PermitRequest() {}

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
                estate.reading()
                        .lastOf(estate.self())
                        .ifPresent(own -> estate.lastReign()
                                .answers()
                                .late(own.epoch(), estate.clock().now()));
            }
        }
    }
}
