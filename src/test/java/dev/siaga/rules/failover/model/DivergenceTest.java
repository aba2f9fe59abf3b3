package dev.siaga.rules.failover.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The estate's log left that of a city at 0/2000100, in the middle of a segment of 16 MiB. */
class DivergenceTest {
    private static final Lsn LEFT = new Lsn(0x2000100);
    private static final Instant LAST = Instant.parse("2026-11-20T12:00:00Z");
    /** Where PostgreSQL 15 stands once it was killed in the segment before and closed in single-user mode. */
    private static final Member.Running CLOSED = member("a", 0x30000A0, Optional.empty());

    private static final Lsn END = new Lsn(0x2000508);
    private static final Lsn SEGMENT = new Lsn(0x3000000);

    @Test
    void a_log_that_ends_within_a_segment_is_counted_to_its_end() {
        Member.Running furthest = member("a", 0x2000508, Optional.of(LAST));

        assertEquals(
                new Divergence(1, LEFT, END, END, Optional.of(LAST)), Divergence.of(furthest, List.of(furthest), LEFT));
    }

    @Test
    void the_empty_rest_of_a_segment_was_never_written_by_anybody() {
        Divergence told = Divergence.of(CLOSED, List.of(CLOSED), LEFT);

        assertEquals(new Divergence(1, LEFT, LEFT, SEGMENT, Optional.empty()), told);
        assertFalse(told.exact());
    }

    @Test
    void another_member_of_the_city_shows_what_was_there_at_least_and_its_last_commit() {
        Member.Running replica = member("b", 0x2000508, Optional.of(LAST));

        assertEquals(
                new Divergence(1, LEFT, END, SEGMENT, Optional.of(LAST)),
                Divergence.of(CLOSED, List.of(CLOSED, replica), LEFT));
    }

    @Test
    void one_that_was_behind_already_shows_nothing() {
        Member.Running late = member("b", 0x1F00500, Optional.empty());

        assertEquals(0, Divergence.of(CLOSED, List.of(CLOSED, late), LEFT).atLeast());
    }

    @Test
    void whoever_read_the_log_before_it_was_closed_knows_to_the_byte() {
        Divergence told = Divergence.of(CLOSED, List.of(CLOSED), LEFT);

        assertEquals(0x408, told.ended(1, END).atLeast());
        assertTrue(told.ended(1, END).exact());
        assertEquals(told, told.ended(2, END), "of another timeline");
        assertEquals(told, told.ended(1, new Lsn(0x3000508)), "of an earlier or later life");
        assertEquals(told, told.ended(1, new Lsn(0x2000000)), "read before it was primary");
    }

    private static Member.Running member(String name, long position, Optional<Instant> lastCommit) {
        return new Member.Running(
                name,
                "10.0.0.1",
                Member.Role.REPLICA,
                1,
                new Lsn(position),
                false,
                Optional.of("7"),
                lastCommit,
                true,
                Followers.UNKNOWN);
    }
}
