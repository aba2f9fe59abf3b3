package dev.siaga.rules.incident;

import static dev.siaga.rules.incident.GivenIncident.at;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.rules.words.Severity;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReopeningsTest {
    private final GivenIncident given = GivenIncident.of(Severity.SEV2).calm(1);
    private Course course = given.seenAt(1);

    @Test
    void one_with_a_time_before_the_last_opening_is_named_and_holds_back_no_later_one() {
        course = given.reopened(10).calm(11).seenAt(11, course);

        course = given.reopened(5).seenAt(12, course);

        assertEquals(Phase.MITIGATED, course.phase());
        assertEquals(
                List.of(
                        "2026-11-20T12:05:00Z lies before the last opening, 2026-11-20T12:10:00Z: write when it came back"),
                remedies(12));
        assertReopened(given.reopened(13), 13);
        assertEquals(List.of(), remedies(13));
    }

    @Test
    void one_with_a_time_in_the_future_holds_back_no_later_one() {
        course = given.reopened(7 * 60).seenAt(2, course);

        assertEquals(Phase.MITIGATED, course.phase());
        assertReopened(given.reopened(3), 3);
    }

    @Test
    void when_there_is_no_room_for_more_the_last_one_counts_again_with_each_new_time() {
        for (int time = 1; time <= Reopenings.MOST + 3; time++) {
            int minute = 2 * time;
            assertReopened(
                    time > Reopenings.MOST ? given.reopenedInPlaceOfTheLast(minute) : given.reopened(minute), minute);

            course = given.calm(minute + 1).seenAt(minute + 1, course);
            assertEquals(Phase.MITIGATED, course.phase());
        }
    }

    private void assertReopened(GivenIncident written, long minutes) {
        course = written.seenAt(minutes, course);
        assertEquals(Phase.REOPENED, course.phase());
        assertEquals(at(minutes), course.openedAt());
    }

    private List<String> remedies(long minutes) {
        return FactCheck.problems(given.facts(), course, at(minutes)).stream()
                .map(FactCheck.Problem::remedy)
                .toList();
    }
}
