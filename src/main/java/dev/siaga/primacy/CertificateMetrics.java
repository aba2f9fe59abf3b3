package dev.siaga.primacy;

import dev.siaga.adapter.etcd.QuorumCertificates;
import dev.siaga.adapter.patroni.PatroniAccess;
import dev.siaga.adapter.patroni.PatroniClient;
import dev.siaga.adapter.wire.Validity;
import dev.siaga.city.PatroniMembers;
import dev.siaga.estate.EstateRegistry;
import dev.siaga.estate.EstateRuntime;
import dev.siaga.estate.LocalCity;
import dev.siaga.operator.Loops;
import io.fabric8.kubernetes.api.model.Pod;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * When the certificates end without which this city can't keep a primary. Of a member it is the one that it shows:
 * Patroni reads a renewed file only at a reload, so its Secret may look well while that one ends.
 */
@Singleton
class CertificateMetrics {
    private static final Duration EVERY = Duration.ofSeconds(30);

    private final EstateRegistry estates;
    private final PatroniMembers members;
    private final PatroniClient patroni;
    private final QuorumCertificates quorum;
    private final Gauges begins;
    private final Gauges ends;

    CertificateMetrics(
            EstateRegistry estates,
            PatroniMembers members,
            PatroniClient patroni,
            QuorumCertificates quorum,
            MeterRegistry registry) {
        this.estates = estates;
        this.members = members;
        this.patroni = patroni;
        this.quorum = quorum;
        this.begins = new Gauges(
                registry,
                "siaga.certificate.not.before.timestamp.seconds",
                "When a certificate that Siaga needs began");
        this.ends = new Gauges(
                registry, "siaga.certificate.not.after.timestamp.seconds", "When a certificate that Siaga needs ends");
    }

    void start(@Observes StartupEvent started, Loops loops) {
        loops.start("certificates", EVERY, this::measure);
    }

    private void measure() {
        Map<Tags, Validity> all = new HashMap<>();
        quorum.own().ifPresent(own -> all.put(tags("quorum-client", "", ""), own));
        quorum.authority().ifPresent(authority -> all.put(tags("quorum-authority", "", ""), authority));
        estates.all().stream()
                .map(EstateRuntime::local)
                .filter(city -> city.caSecret().isPresent())
                .forEach(city -> ofPatroni(city, all));
        begins.tell(seconds(all, Validity::from));
        ends.tell(seconds(all, Validity::until));
    }

    private void ofPatroni(LocalCity city, Map<Tags, Validity> all) {
        List<Pod> pods = members.pods(city).orElse(List.of());
        for (Pod pod : pods) {
            members.member(city, pod)
                    .flatMap(patroni::certificate)
                    .ifPresent(shown -> all.put(
                            tags("patroni", city.namespace(), pod.getMetadata().getName()), shown));
        }
        // All members are shown the same one.
        pods.stream()
                .flatMap(pod -> members.member(city, pod).stream())
                .findFirst()
                .flatMap(any -> any.access().tls())
                .flatMap(PatroniAccess.Tls::client)
                .flatMap(own -> Validity.ofChain(own.certificate()))
                .ifPresent(own -> all.put(tags("patroni-client", city.namespace(), ""), own));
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
