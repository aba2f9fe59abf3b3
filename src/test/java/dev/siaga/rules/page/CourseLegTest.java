package dev.siaga.rules.page;

import static dev.siaga.rules.page.GivenCity.NOW;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.rules.page.CourseLeg.Marks;
import dev.siaga.rules.page.CourseLeg.Stage;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** How long each stage of a move took, by what a page saw of it. */
class CourseLegTest {
    private static final Instant END = NOW.plusSeconds(20);

    private final CourseMemory memory = new CourseMemory();

    @Test
    void the_stages_of_a_move_that_was_watched_fill_the_whole_to_scale() {
        memory.held(4, NOW.minusSeconds(500), at(7));
        memory.vacant(at(8));
        memory.vacant(at(9));
        memory.held(5, at(19), at(19.4));

        assertEquals(
                List.of(
                        new CourseLeg(Stage.HELD, 8, 0, 40),
                        new CourseLeg(Stage.VACANT, 11, 40, 55),
                        new CourseLeg(Stage.STARTING, 1, 95, 5)),
                CourseLeg.of(NOW, memory.of(5), END));
    }

    @Test
    void an_operator_that_started_in_the_middle_says_how_much_it_did_not_see() {
        memory.vacant(at(15));
        memory.held(5, at(19), at(19.4));

        assertEquals(
                List.of(new CourseLeg(Stage.UNSEEN, 19, 0, 95), new CourseLeg(Stage.STARTING, 1, 95, 5)),
                CourseLeg.of(NOW, memory.of(5), END));
        assertEquals(List.of(), CourseLeg.of(NOW, memory.of(4), END));
    }

    @Test
    void an_operator_that_was_cut_off_does_not_know_when_primacy_ended() {
        memory.held(4, NOW.minusSeconds(500), at(0));
        memory.vacant(at(15));
        memory.held(5, at(19), at(19.4));

        assertEquals(new Marks(Optional.empty(), Optional.of(at(19))), memory.of(5));
    }

    @Test
    void a_time_by_another_clock_that_lies_outside_of_the_move_is_left_out() {
        assertEquals(
                List.of(new CourseLeg(Stage.HELD, 8, 0, 40), new CourseLeg(Stage.UNSEEN, 12, 40, 60)),
                CourseLeg.of(NOW, new Marks(Optional.of(at(8)), Optional.of(at(21))), END));
        assertEquals(List.of(), CourseLeg.of(NOW, new Marks(Optional.of(NOW), Optional.of(NOW)), NOW));
    }

    @Test
    void a_stage_that_took_no_time_is_still_seen() {
        List<CourseLeg> course = CourseLeg.of(NOW, new Marks(Optional.of(NOW), Optional.of(END)), END);

        assertEquals(
                List.of(0.5, 100.0, 0.5), course.stream().map(CourseLeg::width).toList());
        assertEquals(99.5, course.getLast().from());
    }

    private static Instant at(double seconds) {
        return NOW.plusMillis(Math.round(seconds * 1000));
    }
}
