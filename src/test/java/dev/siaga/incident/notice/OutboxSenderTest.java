package dev.siaga.incident.notice;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.notify.Sink;
import dev.siaga.adapter.notify.SinkAccess;
import dev.siaga.api.v1alpha1.Incident;
import dev.siaga.incident.resource.FactsMapping;
import dev.siaga.operator.Lead;
import dev.siaga.operator.QueueScheduler;
import dev.siaga.rules.incident.Courier;
import dev.siaga.rules.incident.Courier.Receipt;
import dev.siaga.rules.incident.Course;
import dev.siaga.rules.incident.Facts;
import dev.siaga.rules.incident.IncidentDecider;
import dev.siaga.rules.incident.Outbox;
import dev.siaga.rules.incident.RoutingTable;
import dev.siaga.rules.incident.RoutingTable.Route;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class OutboxSenderTest {
    private static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");

    private final OutboxSender sender = new OutboxSender(new Deliveries(null, new QueueScheduler(false)), new Lead());

    @Test
    void who_could_not_be_told_while_the_file_was_broken_is_told_within_a_minute_of_its_mending() {
        OutboxSender.Subject subject = declared(incident());

        OutboxSender.Sending broken = sender.advance(subject, Outbox.EMPTY, new Notifications.Unusable("a tab"), NOON);
        OutboxSender.Sending mended = sender.advance(subject, broken.outbox(), chat(), NOON.plusSeconds(60));

        assertTrue(broken.pause(Instant.MAX, false, NOON).compareTo(Duration.ofMinutes(1)) <= 0);
        assertEquals(
                List.of("chat"),
                mended.outbox().deliveries().stream().map(Outbox.Delivery::sink).toList());
    }

    @Test
    void an_incident_that_claims_to_be_one_of_another_namespace_keeps_no_notice_of_it_back() {
        var started = new ArrayList<String>();
        var noting = new OutboxSender(
                new Deliveries(null, new QueueScheduler(false)) {
                    @Override
                    void start(String key, Supplier<Sink> sink, Function<Courier, Receipt> task) {
                        started.add(key);
                    }

                    @Override
                    Optional<Receipt> claim(String key, Duration wait) {
                        return Optional.empty();
                    }
                },
                new Lead());
        Incident foreign = incident();
        foreign.getMetadata().setNamespace("shop");
        foreign.getMetadata().setUid("f00d");
        foreign.getMetadata().setLabels(Map.of("a", "b"));
        foreign.getMetadata().setAnnotations(Map.of("siaga.dev/home-uid", "5ca1ab1e"));

        for (OutboxSender.Subject subject : List.of(declared(foreign), declared(incident()))) {
            Outbox stored = noting.advance(subject, Outbox.EMPTY, chat(), NOON).outbox();
            noting.advance(subject, stored, chat(), NOON);
        }

        assertEquals(2, Set.copyOf(started).size(), started::toString);
    }

    private static Notifications chat() {
        var routes = new RoutingTable(List.of(new Route(List.of(), List.of(), List.of(), List.of("chat"), List.of())));
        return new Notifications.Usable(
                routes,
                Set.of(),
                Set.of(),
                Map.of("chat", () -> new Sink.CloudEvents(URI.create("http://chat"), SinkAccess.OPEN)),
                List.of());
    }

    static Incident incident() {
        return new KubernetesSerialization().unmarshal("""
                apiVersion: siaga.dev/v1alpha1
                kind: Incident
                metadata: {name: api-1, namespace: orders, generation: 1, uid: 5ca1ab1e}
                spec: {title: Orders fail, severity: SEV2, declared: {by: Dewi, at: "2026-11-20T12:00:00Z"}}
                """, Incident.class);
    }

    static OutboxSender.Subject declared(Incident incident) {
        Facts facts = assertInstanceOf(
                        FactsMapping.Mapped.Usable.class,
                        FactsMapping.map(incident, Optional.empty(), _ -> Optional.empty()))
                .facts();
        var course = IncidentDecider.run(facts, Course.begin(facts, NOON), NOON).course();
        return OutboxSender.Subject.of(incident, facts, course);
    }
}
