package dev.siaga.adapter.notify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.rules.incident.Courier.Receipt;
import dev.siaga.rules.incident.Course;
import dev.siaga.rules.incident.GivenIncident;
import dev.siaga.rules.incident.Hearer;
import dev.siaga.rules.incident.Notice;
import dev.siaga.rules.incident.Outbox;
import dev.siaga.rules.incident.Outbox.Delivery;
import dev.siaga.rules.incident.Posting;
import dev.siaga.rules.incident.RoutingTable;
import dev.siaga.rules.incident.RoutingTable.Route;
import dev.siaga.rules.words.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Whom PagerDuty calls in the course of an incident, and what is left open there. Every sink is a pager. */
class PagesTest {
    private static final Duration LONG = Duration.ofDays(9);
    private static final RoutingTable BY_SEVERITY = new RoutingTable(List.of(
            route(List.of(Severity.SEV1), "head"),
            route(List.of(Severity.SEV2), "night"),
            route(List.of(Severity.SEV3), "day")));
    private static final RoutingTable TWO_IN_TURN = new RoutingTable(List.of(route(List.of(), "first", "second")));

    private final Pager pager = new Pager();
    private Outbox outbox = Outbox.EMPTY;
    private Course course;

    @Test
    void what_gets_worse_calls_whoever_is_responsible_now_also_after_an_acknowledgement() {
        GivenIncident given = GivenIncident.of(Severity.SEV3).within(LONG, LONG);
        assertEquals(List.of("day"), called(BY_SEVERITY, given, 0));
        assertEquals(List.of(), called(BY_SEVERITY, given.acknowledged(1), 1));
        assertEquals(0, pager.ringing());

        assertEquals(List.of("night"), called(BY_SEVERITY, given.severity(Severity.SEV2), 2));
        assertEquals(1, pager.ringing());
        assertEquals(List.of("head"), called(BY_SEVERITY, given.severity(Severity.SEV1), 3));

        called(BY_SEVERITY, given.mitigated(4).resolved(5), 6);
        assertEquals(0, pager.open());
    }

    @Test
    void who_is_responsible_for_both_severities_is_called_again() {
        GivenIncident given = GivenIncident.of(Severity.SEV3).within(LONG, LONG);
        assertEquals(List.of("first"), called(TWO_IN_TURN, given, 0));
        called(TWO_IN_TURN, given.acknowledged(1), 1);

        assertEquals(List.of("first"), called(TWO_IN_TURN, given.severity(Severity.SEV2), 2));
        assertEquals(List.of(), called(TWO_IN_TURN, given.update(3).can(3), 4));
        assertEquals(1, pager.ringing());

        called(TWO_IN_TURN, given.mitigated(4).resolved(5), 6);
        assertEquals(0, pager.open());
    }

    @Test
    void what_is_not_resolved_in_time_gets_worse_and_calls() {
        GivenIncident given = GivenIncident.of(Severity.SEV3)
                .within(LONG, Duration.ofMinutes(30))
                .acknowledged(1);
        called(BY_SEVERITY, given, 2);

        assertEquals(List.of("night"), called(BY_SEVERITY, given, 31));
    }

    @Test
    void what_gets_better_closes_the_alert_of_those_whom_it_no_longer_concerns() {
        GivenIncident given = GivenIncident.of(Severity.SEV1).within(LONG, LONG);
        assertEquals(List.of("head"), called(BY_SEVERITY, given, 0));
        called(BY_SEVERITY, given.acknowledged(1), 1);

        assertEquals(List.of(), called(BY_SEVERITY, given.severity(Severity.SEV2), 2));

        assertEquals(0, pager.open());
        assertEquals(List.of("head"), called(BY_SEVERITY, given.severity(Severity.SEV1), 3), "worse again");
    }

    @Test
    void what_gets_better_before_anybody_answered_calls_whoever_is_to_answer_now() {
        GivenIncident given = GivenIncident.of(Severity.SEV2).within(LONG, LONG);
        called(BY_SEVERITY, given, 0);

        assertEquals(List.of("day"), called(BY_SEVERITY, given.severity(Severity.SEV3), 1));
        assertEquals(1, pager.open());
    }

    @Test
    void a_contact_whose_turn_comes_again_is_called_again() {
        GivenIncident given = GivenIncident.of(Severity.SEV2).within(Duration.ofMinutes(5), LONG);

        assertEquals(List.of("first"), called(TWO_IN_TURN, given, 0));
        assertEquals(List.of("second"), called(TWO_IN_TURN, given, 5));
        assertEquals(List.of("first"), called(TWO_IN_TURN, given, 10));
        assertEquals(List.of("second"), called(TWO_IN_TURN, given, 15));
        assertEquals(4, pager.ringing());

        called(TWO_IN_TURN, given.acknowledged(16), 16);
        assertEquals(0, pager.ringing());
        called(TWO_IN_TURN, given.mitigated(17).resolved(18), 18);
        assertEquals(0, pager.open());
    }

    @Test
    void a_night_without_an_answer_leaves_a_few_alerts_and_none_in_the_end() {
        GivenIncident given = GivenIncident.of(Severity.SEV2).within(Duration.ofMinutes(5), LONG);
        for (int minute = 0; minute < 8 * 60; minute += 5) {
            assertEquals(1, called(TWO_IN_TURN, given, minute).size());
        }
        assertEquals(10, pager.open());

        called(TWO_IN_TURN, given.acknowledged(500).mitigated(501).resolved(502), 502);
        assertEquals(0, pager.open());
    }

    @Test
    void what_came_while_nobody_could_be_told_calls_each_once() {
        GivenIncident given = GivenIncident.of(Severity.SEV2).within(Duration.ofMinutes(5), LONG);
        for (int minute = 0; minute <= 30; minute += 5) {
            see(given, minute);
        }

        assertEquals(List.of("first", "second"), called(TWO_IN_TURN, given, 31));
    }

    @Test
    void what_comes_back_calls_again() {
        GivenIncident given = GivenIncident.of(Severity.SEV3).within(LONG, LONG);
        called(TWO_IN_TURN, given, 0);
        called(TWO_IN_TURN, given.acknowledged(1).mitigated(2).resolved(3), 3);

        assertEquals(List.of("first"), called(TWO_IN_TURN, given.reopened(9), 9));
    }

    @Test
    void what_comes_back_after_a_mitigation_calls_again_and_only_that_call_can_be_answered() {
        GivenIncident given = GivenIncident.of(Severity.SEV2).within(LONG, LONG);
        called(TWO_IN_TURN, given, 0);
        called(TWO_IN_TURN, given.acknowledged(1).mitigated(2), 2);

        assertEquals(List.of("first"), called(TWO_IN_TURN, given.reopened(9), 9));

        assertEquals(1, pager.ringing());
        assertEquals(List.of(1, 4), outbox.hearer("first").pages());
        assertEquals(List.of(4), outbox.hearer("first").inOpening(course).pages());
        called(TWO_IN_TURN, given.acknowledged(10).mitigated(11).resolved(12), 12);
        assertEquals(0, pager.open());
    }

    @Test
    void what_comes_back_worse_calls_once_and_that_call_can_be_answered() {
        GivenIncident given = GivenIncident.of(Severity.SEV3).within(LONG, LONG);
        called(BY_SEVERITY, given.acknowledged(1).mitigated(2), 2);

        assertEquals(
                List.of("night"),
                called(BY_SEVERITY, given.severity(Severity.SEV2).reopened(9), 9));

        assertEquals(1, outbox.hearer("night").inOpening(course).pages().size());
    }

    @Test
    void a_severity_that_is_corrected_after_the_end_calls_nobody() {
        GivenIncident given = GivenIncident.of(Severity.SEV3).within(LONG, LONG);
        called(BY_SEVERITY, given.acknowledged(1).mitigated(2).resolved(3), 3);

        assertEquals(List.of(), called(BY_SEVERITY, given.severity(Severity.SEV1), 5));
        assertEquals(0, pager.open());
    }

    /** Version 0.1 kept no hearers, and had one key for all pages. */
    @Test
    void an_alert_that_an_earlier_version_opened_is_acknowledged_and_closed() {
        GivenIncident given = GivenIncident.of(Severity.SEV2).within(Duration.ofMinutes(5), LONG);
        called(TWO_IN_TURN, given, 0);
        Outbox now = outbox;
        outbox = new Outbox(
                now.deliveries(), List.of(Hearer.earlier("first", Optional.of(Severity.SEV2))), now.posted());

        assertEquals(List.of("second"), called(TWO_IN_TURN, given, 5));
        assertEquals(List.of("first"), called(TWO_IN_TURN, given, 10));
        called(TWO_IN_TURN, given.acknowledged(11).mitigated(12).resolved(13), 13);

        assertEquals(0, pager.open());
    }

    private void see(GivenIncident given, long minutes) {
        course = course == null ? given.seenAt(minutes) : given.seenAt(minutes, course);
    }

    /** Looks at the incident, sends what is due until nothing is left, and answers whom that called. */
    private List<String> called(RoutingTable routes, GivenIncident given, long minutes) {
        see(given, minutes);
        Instant now = GivenIncident.at(minutes);
        outbox = Posting.post(routes, given.facts(), course, outbox, now);
        while (!outbox.due(now).isEmpty()) {
            Delivery delivery = outbox.due(now).getFirst();
            Notice notice = notice(given, delivery);
            PagerDutyEvents.of(notice, new Secret(delivery.sink())).forEach(pager::take);
            outbox = outbox.settled(delivery, new Receipt.Accepted(), now);
        }
        List<String> called = pager.called();
        assertTrue(called.size() == new TreeSet<>(called).size(), "called twice for one thing: " + called);
        return called;
    }

    private Notice notice(GivenIncident given, Delivery delivery) {
        return Notice.of(
                new Notice.Identity("orders", "api-1", "5ca1ab1e"),
                given.facts(),
                course,
                course.timeline().entries().stream()
                        .filter(entry -> entry.number() == delivery.entry())
                        .findFirst()
                        .orElseThrow(),
                List.of(),
                delivery.purpose(),
                outbox.hearer(delivery.sink()));
    }

    private static Route route(List<Severity> severities, String... contacts) {
        return new Route(
                severities,
                List.of(),
                List.of(),
                List.of(),
                Stream.of(contacts).map(List::of).toList());
    }
}
