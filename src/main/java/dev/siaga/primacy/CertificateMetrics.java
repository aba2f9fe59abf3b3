package dev.siaga.primacy;

import dev.siaga.adapter.etcd.QuorumCertificates;
import dev.siaga.adapter.wire.Validity;
import dev.siaga.engine.Engines;
import dev.siaga.estate.EstateRegistry;
import dev.siaga.estate.EstateView;
import dev.siaga.operator.Scheduler;
import dev.siaga.operator.WorkQueue;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** When the certificates end without which this city can't keep a primary. */
@Singleton
class CertificateMetrics {
    private static final Duration EVERY = Duration.ofSeconds(30);

    private final EstateRegistry estates;
    private final Engines engines;
    private final QuorumCertificates quorum;
    private final Gauges begins;
    private final Gauges ends;

    CertificateMetrics(EstateRegistry estates, Engines engines, QuorumCertificates quorum, MeterRegistry registry) {
        this.estates = estates;
        this.engines = engines;
        this.quorum = quorum;
        this.begins = new Gauges(
                registry,
                "siaga.certificate.not.before.timestamp.seconds",
                "When a certificate that Siaga needs began");
        this.ends = new Gauges(
                registry, "siaga.certificate.not.after.timestamp.seconds", "When a certificate that Siaga needs ends");
    }

    void start(@Observes StartupEvent started, Scheduler scheduler) {
        scheduler.every("certificates", EVERY, WorkQueue.Priority.BACKGROUND, this::measure);
    }

    private void measure() {
        Map<Tags, Validity> all = new HashMap<>();
        quorum.own().ifPresent(own -> all.put(tags("quorum-client", "", ""), own));
        quorum.authority().ifPresent(authority -> all.put(tags("quorum-authority", "", ""), authority));
        estates.all().stream()
                .map(EstateView::local)
                .forEach(city -> engines.of(city)
                        .certificates(city)
                        .forEach(found ->
                                all.put(tags(found.kind(), city.namespace(), found.member()), found.validity())));
        begins.tell(seconds(all, Validity::from));
        ends.tell(seconds(all, Validity::until));
    }

    /** Prometheus wants the same labels in all rows. It drops the empty ones. */
    private static Tags tags(String certificate, String namespace, String member) {
        return Tags.of("certificate", certificate, "namespace", namespace, "member", member);
    }

    private static Map<Tags, Number> seconds(Map<Tags, Validity> all, Function<Validity, Instant> when) {
        return all.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, row -> when.apply(row.getValue()).getEpochSecond()));
    }
}
