package dev.siaga.rules.incident;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.rules.words.Severity;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class TimersTest {
    private static final long DAY = Duration.ofDays(1).toMinutes();

    @Test
    void what_is_calm_and_about_to_resolve_itself_is_not_raised() {
        GivenIncident given = GivenIncident.of(Severity.SEV3)
                .situation(Situation.MAIN_DOWN_BACKUP_ALIVE)
                .calm(8);

        Course course = given.seenAt(18, given.seenAt(15, given.seenAt(8)));

        assertEquals(Phase.POSTMORTEM_PENDING, course.phase());
        assertEquals(Severity.SEV3, course.worst());
    }

    @Test
    void what_is_calm_and_needs_a_human_waits_for_one_without_rising() {
        GivenIncident given = GivenIncident.of(Severity.SEV2).calm(8);

        Course nextMorning = given.seenAt(600, given.seenAt(15, given.seenAt(8)));

        assertEquals(Severity.SEV2, nextMorning.worst());
        assertEquals(Phase.MITIGATED, nextMorning.phase());
    }

    @Test
    void the_times_of_a_worse_severity_count_from_when_it_got_worse() {
        GivenIncident given = GivenIncident.of(Severity.SEV4);
        Course ticket = given.seenAt(0);

        Course worse = given.severity(Severity.SEV2).seenAt(600, ticket);

        assertEquals(Severity.SEV2, worse.effective());
        assertEquals(0, given.seenAt(602, worse).escalations());
        assertEquals(1, given.seenAt(603, worse).escalations());
        assertEquals(Severity.SEV2, given.seenAt(614, worse).effective());
        assertEquals(Severity.SEV1, given.seenAt(615, worse).effective());
    }

    @Test
    void a_milder_severity_gives_no_new_time() {
        GivenIncident given = GivenIncident.of(Severity.SEV1);
        Course declared = given.seenAt(0);

        Course milder = given.severity(Severity.SEV3).acknowledged(0).seenAt(10, declared);

        assertEquals(Severity.SEV2, given.seenAt(15, milder).effective());
    }

    @Test
    void who_has_written_the_postmortem_is_reminded_to_close() {
        GivenIncident given = GivenIncident.of(Severity.SEV2)
                .acknowledged(1)
                .mitigated(2)
                .resolved(3)
                .postmortem();

        Course course = given.seenAt(4 + 5 * DAY, given.seenAt(4));

        assertEquals(
                "the postmortem is complete: close the incident",
                course.timeline().entries().getLast().text());
    }
}
