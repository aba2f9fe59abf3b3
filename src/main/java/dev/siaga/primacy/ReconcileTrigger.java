package dev.siaga.primacy;

import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.estate.EstateState;
import dev.siaga.operator.Lead;
import dev.siaga.rules.failover.model.Snapshot;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;
import jakarta.inject.Singleton;
import java.util.Collection;

/** Starts a reconciliation as soon as something has changed, so that the {@link FailoverLoop} can otherwise rest for seconds. */
@Singleton
class ReconcileTrigger {
    private final FailoverLoop loop;
    private final Lead lead;
    private final PrimacyMetrics metrics;
    private final SimpleInboundEventSource<FailoverPolicy> events = new SimpleInboundEventSource<>("changes");
    private volatile boolean checksAll;

    ReconcileTrigger(FailoverLoop loop, Lead lead, PrimacyMetrics metrics) {
        this.loop = loop;
        this.lead = lead;
        this.metrics = metrics;
    }

    EventSource<?, FailoverPolicy> events() {
        return events;
    }

    /** Estates in which no step is near are checked only at every second tick. */
    void tick(Collection<EstateState> estates) {
        checksAll = !checksAll;
        estates.stream()
                .filter(estate -> checksAll || estate.schedule().isUrgent())
                .forEach(this::check);
    }

    void polled(EstateState estate) {
        if (estate.schedule().isUrgent()) {
            check(estate);
        }
    }

    private void check(EstateState estate) {
        if (lead.held() && events.isRunning()) {
            Snapshot now = estate.snapshot(estate.clock().now());
            metrics.see(estate, now);
            if (loop.noticeChange(estate, now)) {
                events.propagateEvent(
                        new ResourceID(estate.key().policy(), estate.key().namespace()));
            }
        }
    }
}
