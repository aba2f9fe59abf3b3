package dev.siaga.lab.client;

import static dev.siaga.lab.client.Outcome.ACCEPTED;
import static dev.siaga.lab.client.Outcome.REFUSED;
import static dev.siaga.lab.client.Outcome.UNKNOWN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.lab.City;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class JournalTest {
    private final Journal journal = new Journal(List.of(
            row(1, 0, 5, ACCEPTED),
            row(2, 10, 15, ACCEPTED),
            row(3, 20, 2_020, UNKNOWN),
            row(4, 2_030, 2_031, REFUSED),
            row(5, 17_000, 17_200, ACCEPTED)));

    @Test
    void only_acknowledged_rows_can_be_lost() {
        assertEquals(3, journal.acknowledged());
        assertEquals(
                List.of(2L),
                journal.lost(Set.of(1L, 5L)).stream().map(Attempt::n).toList());
    }

    @Test
    void recovery_is_the_first_write_after_the_writer_felt_the_fault() {
        assertEquals(Optional.of(Duration.ofMillis(17_190)), journal.recoveryAfter(Instant.ofEpochMilli(10)));
    }

    @Test
    void an_outage_counts_as_far_as_it_lies_between_two_instants() {
        assertEquals(Duration.ofMillis(17_185), journal.outage(Instant.EPOCH, Instant.ofEpochMilli(17_200)));
        assertEquals(Duration.ofMillis(2_985), journal.outage(Instant.EPOCH, Instant.ofEpochMilli(3_000)));
        assertEquals(Duration.ZERO, journal.outage(Instant.EPOCH, Instant.ofEpochMilli(20)));
    }

    @Test
    void a_slow_commit_is_no_outage_but_a_long_silence_is() {
        assertEquals(Duration.ZERO, journal.outage(Instant.ofEpochMilli(17_200), Instant.ofEpochMilli(20_000)));
        assertEquals(Duration.ofSeconds(5), journal.outage(Instant.ofEpochMilli(17_200), Instant.ofEpochMilli(22_200)));
    }

    @Test
    void a_fault_that_is_not_over_has_no_recovery() {
        var early = new Journal(journal.attempts().subList(0, 4));

        assertEquals(Optional.empty(), early.recoveryAfter(Instant.ofEpochMilli(10)));
    }

    @Test
    void a_fault_that_was_not_felt_has_no_recovery() {
        assertEquals(Optional.empty(), new Journal(List.of(row(1, 10, 15, ACCEPTED))).recoveryAfter(Instant.EPOCH));
    }

    @Test
    void a_commit_of_the_old_primary_between_two_stops_is_none_of_the_new_one() {
        var stumbling = new Journal(List.of(
                row(1, 0, 5, ACCEPTED).answeredBy(City.BANDUNG.hostIp()),
                row(2, 20, 21, REFUSED),
                row(3, 900, 910, ACCEPTED).answeredBy(City.JAKARTA.hostIp()),
                row(4, 1_000, 3_000, UNKNOWN).answeredBy(City.BANDUNG.hostIp()),
                row(5, 17_000, 17_200, ACCEPTED).answeredBy(City.BANDUNG.hostIp())));
        var fault = Instant.ofEpochMilli(10);

        assertEquals(Optional.of(Duration.ofMillis(17_190)), stumbling.firstCommitIn(City.BANDUNG, fault));
        assertEquals(Optional.empty(), stumbling.firstCommitIn(City.SURABAYA, fault));
    }

    @Test
    void only_a_write_sent_afterwards_shows_that_writes_are_accepted() {
        assertTrue(journal.acceptedSince(Instant.ofEpochMilli(17_000)));
        assertFalse(journal.acceptedSince(Instant.ofEpochMilli(17_100)));
    }

    @Test
    void the_longest_outage_is_between_two_acknowledged_rows() {
        assertEquals(Duration.ofMillis(17_185), journal.longestOutage());
    }

    private static Attempt row(long n, long sentMillis, long doneMillis, Outcome outcome) {
        return new Attempt("jakarta", "orders-rw", n, sentMillis * 1_000, doneMillis * 1_000, outcome, "", "");
    }
}
