package dev.siaga.primacy;

import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateView;
import dev.siaga.rules.failover.model.PrimaryChange;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/** What the last failover of each estate cost, as its history tells it. It changes twice in a failover: only then is anything told anew. */
final class LossMetrics {
    private record Last(Tags tags, PrimaryChange failover) {}

    private final Map<EstateKey, Last> latest = new ConcurrentHashMap<>();
    private final AtomicBoolean changed = new AtomicBoolean();
    private final Gauges known;
    private final Gauges bytes;

    LossMetrics(MeterRegistry registry) {
        known = new Gauges(
                registry,
                "siaga.failover.loss.known",
                "1 when it is known what the last failover lost, 0 while it isn't; absent without a failover");
        bytes = new Gauges(
                registry,
                "siaga.failover.lost.bytes",
                "Bytes of WAL that were lost with the old primary in the last failover; absent while nobody knows");
    }

    /** A quorum that says nothing takes nothing back. */
    void see(EstateView estate) {
        last(estate.reading().history(Integer.MAX_VALUE)).ifPresent(move -> {
            Last before = latest.get(estate.key());
            if (before == null || !before.failover().equals(move)) {
                latest.put(estate.key(), new Last(PrimacyMetrics.tags(estate.key(), estate.self()), move));
                changed.set(true);
            }
        });
    }

    void tell() {
        if (!changed.getAndSet(false)) {
            return;
        }
        Map<Tags, Number> certain = new HashMap<>();
        Map<Tags, Number> lost = new HashMap<>();
        latest.values().forEach(last -> {
            OptionalLong counted = last.failover().loss().known();
            certain.put(last.tags(), counted.isPresent() ? 1 : 0);
            counted.ifPresent(all -> lost.put(last.tags(), all));
        });
        known.tell(certain);
        bytes.tell(lost);
    }

    void forget(EstateKey estate) {
        if (latest.remove(estate) != null) {
            changed.set(true);
        }
    }

    /** A planned move loses nothing, and the way home is one: it must not hide what the failover before it cost. */
    private static Optional<PrimaryChange> last(List<PrimaryChange> moves) {
        return moves.stream().filter(PrimaryChange::failover).findFirst();
    }
}
