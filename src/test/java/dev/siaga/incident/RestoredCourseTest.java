package dev.siaga.incident;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.api.v1alpha1.Incident;
import dev.siaga.incident.mirror.ResumedCourse;
import dev.siaga.incident.notice.Notifications;
import dev.siaga.incident.resource.FactsMapping;
import dev.siaga.incident.resource.Origin;
import dev.siaga.rules.incident.Facts;
import dev.siaga.rules.incident.IncidentDecider;
import dev.siaga.rules.incident.Outbox;
import dev.siaga.rules.incident.Outbox.Delivery;
import dev.siaga.rules.incident.Posting;
import dev.siaga.rules.incident.Purpose;
import dev.siaga.rules.incident.RoutingTable;
import dev.siaga.rules.incident.RoutingTable.Route;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** An acknowledged SEV2 whose page is open, restored from a backup at one o'clock: same name, no status, another uid. */
class RestoredCourseTest {
    private static final Instant ONE = Instant.parse("2026-11-20T13:00:00Z");
    private static final String ACKNOWLEDGED = "acknowledged: {by: Budi, at: \"2026-11-20T12:02:00Z\"}";
    private static final String MARK = "old orders/slow 2026-11-20T12:00:00Z";
    private static final RoutingTable ROUTES = new RoutingTable(
            List.of(new Route(List.of(), List.of(), List.of(), List.of("chat"), List.of(List.of("pager")))));

    @Test
    void nobody_is_called_again_and_the_open_page_ends_with_the_incident() {
        assertEquals(List.of(), told(ACKNOWLEDGED, ONE.plusSeconds(60)));

        String ended = ACKNOWLEDGED + """

                  mitigation: {by: Budi, at: "2026-11-20T13:00:00Z", text: rolled back}
                  resolution: {by: Budi, at: "2026-11-20T13:00:00Z", text: rolled back}
                """;
        List<Delivery> told = told(ended, ONE.plusSeconds(60));
        assertTrue(told.stream().noneMatch(delivery -> delivery.purpose() == Purpose.PAGE), told::toString);
        assertTrue(
                told.stream()
                        .anyMatch(delivery -> delivery.sink().equals("pager") && delivery.purpose() == Purpose.END),
                told::toString);
    }

    @Test
    void what_was_over_before_the_backup_is_no_news() {
        assertEquals(List.of(), told(ACKNOWLEDGED + """

                  mitigation: {by: Budi, at: "2026-11-20T12:10:00Z", text: rolled back}
                  resolution: {by: Budi, at: "2026-11-20T12:20:00Z", text: rolled back}
                """, ONE.plusSeconds(60)));
    }

    @Test
    void it_is_known_under_its_first_uid_and_a_copy_of_its_manifest_is_not() {
        assertEquals("old", Origin.uid(incident("slow", MARK, ACKNOWLEDGED)));
        assertTrue(Origin.bare(incident("slow", MARK, ACKNOWLEDGED)));
        assertEquals("new", Origin.uid(incident("slower", MARK, ACKNOWLEDGED)));
        assertEquals("new", Origin.uid(incident("slow", "x", ACKNOWLEDGED)));
        assertEquals(Optional.empty(), Origin.unmarked(incident("slow", MARK, ACKNOWLEDGED)));
    }

    private static List<Delivery> told(String spec, Instant now) {
        Incident incident = incident("slow", MARK, spec);
        Facts facts = assertInstanceOf(
                        FactsMapping.Mapped.Usable.class,
                        FactsMapping.map(incident, Optional.empty(), _ -> Optional.empty()))
                .facts();
        ResumedCourse restored = RestoredCourse.of(
                incident, facts, new Notifications.Usable(ROUTES, Set.of(), Set.of(), Map.of(), List.of()));
        var course =
                IncidentDecider.run(facts, restored.course().orElseThrow(), now).course();
        Outbox outbox = Posting.post(ROUTES, facts, course, restored.outbox(), now);
        return outbox.deliveries();
    }

    private static Incident incident(String name, String mark, String spec) {
        return new KubernetesSerialization().unmarshal("""
                apiVersion: siaga.dev/v1alpha1
                kind: Incident
                metadata:
                  name: %s
                  namespace: orders
                  uid: new
                  creationTimestamp: "2026-11-20T13:00:00Z"
                  annotations: {siaga.dev/known-as: "%s"}
                spec:
                  title: Orders are slow
                  severity: SEV2
                  declared: {by: Dewi, at: "2026-11-20T12:00:00Z"}
                  %s
                """.formatted(name, mark, spec), Incident.class);
    }
}
