package dev.siaga.rules.incident;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.rules.incident.CanReport.Action;
import dev.siaga.rules.incident.CanReport.Conditions;
import dev.siaga.rules.words.Severity;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class CanReportTest {
    private static final String NEED = "a database administrator who can look at the locks of the table payments";

    @Test
    void a_report_that_is_too_long_for_the_timeline_keeps_what_is_needed_and_says_that_it_was_cut() {
        String text = report(20, List.of(NEED)).text(Timeline.LONGEST);

        assertTrue(text.length() <= Timeline.LONGEST, "" + text.length());
        assertTrue(text.contains("\nNeeds: " + NEED + "\n"), text);
        assertTrue(text.endsWith("(shortened: the whole text is in spec.can)"), text);
    }

    @Test
    void the_longest_that_an_incident_may_hold_fits() {
        var most = new CanReport(
                GivenIncident.by("Budi", 1),
                new Conditions("t".repeat(63), "s".repeat(63), Severity.SEV1, "x".repeat(300), "y".repeat(200)),
                Collections.nCopies(20, new Action("a".repeat(200), "w".repeat(100))),
                Collections.nCopies(20, "n".repeat(200)));

        assertEquals(Timeline.LONGEST, most.text(Timeline.LONGEST).length());
    }

    @Test
    void whoever_is_told_gets_the_whole_report() {
        CanReport long20 = report(20, List.of(NEED));
        GivenIncident given = GivenIncident.of(Severity.SEV3).acknowledged(1).can(long20);
        Course course = given.seenAt(3);

        Notice notice = Notice.of(
                new Notice.Identity("orders", "api-1", "5ca1ab1e"),
                given.facts(),
                course,
                course.timeline().entries().stream()
                        .filter(entry -> entry.kind() == Timeline.Kind.CAN_REPORT)
                        .findFirst()
                        .orElseThrow(),
                List.of(),
                Purpose.NEWS,
                Hearer.unheard("chat"));

        assertEquals(long20.text(), notice.text());
    }

    private static CanReport report(int actions, List<String> needs) {
        return new CanReport(
                GivenIncident.by("Budi", 2),
                new Conditions("Errors", "ongoing", Severity.SEV3, "one in five orders fails", "api in Bandung"),
                Collections.nCopies(
                        actions, new Action("roll the release of noon back and watch the errors", "app-oncall")),
                needs);
    }
}
