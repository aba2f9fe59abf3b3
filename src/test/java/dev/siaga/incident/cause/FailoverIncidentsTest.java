package dev.siaga.incident.cause;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.estate.EstateKey;
import dev.siaga.rules.failover.model.LastPrimary;
import dev.siaga.rules.failover.model.LogicalSlots;
import dev.siaga.rules.failover.model.Loss;
import dev.siaga.rules.failover.model.PrimaryChange;
import dev.siaga.rules.incident.Affected;
import dev.siaga.rules.incident.Cause;
import dev.siaga.rules.incident.Situation;
import dev.siaga.rules.words.City;
import dev.siaga.rules.words.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class FailoverIncidentsTest {
    private static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");

    @Test
    void a_failover_to_this_city_tells_its_measured_rto_and_what_is_known_of_its_cost() {
        Cause cause = cause("bandung", move("jakarta", "HolderLost", 17.24, unknown(120)), NOON.plusSeconds(60))
                .orElseThrow();

        assertEquals("failover/orders/5", cause.key());
        assertEquals("The primary of orders moved from jakarta to bandung", cause.title());
        assertEquals(
                "HolderLost; writes were possible again after 17.2 s, within the objective of 180 s; what was lost isn't known until jakarta is back (at least 120 bytes); epoch 5",
                cause.summary());
        assertEquals(Severity.SEV2, cause.severity());
        assertEquals(Optional.of(Situation.ONE_STANDBY_CITY_DOWN), cause.situation());
        assertEquals(new Affected(List.of("jakarta"), List.of(), List.of("orders")), cause.affected());
        assertEquals(NOON, cause.seen());
    }

    @Test
    void a_synchronous_failover_reports_the_bytes_that_only_the_old_primary_had() {
        PrimaryChange move = move(
                Optional.of(new City("jakarta")),
                "HolderSealed",
                Optional.of(NOON.plusSeconds(4)),
                new Loss.Known(512),
                true,
                Optional.of(NOON));

        String summary =
                cause("bandung", move, NOON.plusSeconds(60)).orElseThrow().summary();

        assertTrue(summary.contains("; 512 bytes were lost; epoch 5"), summary);
        assertTrue(
                observation("bandung", move)
                        .orElseThrow()
                        .startsWith(
                                "jakarta came back with 512 bytes of WAL that only it had (acknowledged only if their commits did not wait for other cities); they"));
    }

    @Test
    void what_nobody_knows_yet_is_told_with_its_bound_and_never_as_nothing() {
        PrimaryChange move = move(
                "jakarta",
                "HolderLost",
                17.24,
                new Loss.Unknown(0, OptionalLong.of(51_200), Optional.of(Duration.ofSeconds(27))));

        String summary =
                cause("bandung", move, NOON.plusSeconds(60)).orElseThrow().summary();

        assertTrue(
                summary.contains(
                        "what was lost isn't known until jakarta is back: at most what it acknowledged in its last 27 s, some 51200 bytes at the rate of before"),
                summary);
    }

    @Test
    void an_old_primary_that_shows_only_the_segment_in_which_its_log_ended_is_told_so() {
        assertEquals(
                Optional.of(
                        "jakarta came back with WAL that only it had, at least 1032 bytes and at most 16471640, for its members show only in which segment that ended; it is lost: what it committed after an unknown time until an unknown time, by its own clock"),
                observation(
                        "bandung",
                        returned(new Loss.Unknown(1032, OptionalLong.of(16_471_640L), Optional.empty()), null)));
    }

    @Test
    void one_whose_log_may_have_ended_at_the_fork_is_not_said_to_have_had_more() {
        PrimaryChange move = returned(new Loss.Unknown(0, OptionalLong.of(16_533_856L), Optional.empty()), null);

        String told = observation("bandung", move).orElseThrow();

        assertTrue(
                told.startsWith(
                        "jakarta came back, perhaps with WAL that only it had, at most 16533856 bytes, for its members"),
                told);
    }

    @Test
    void where_moves_are_traced_it_names_the_trace() {
        String trace = "4bf92f3577b34da6a3ce929d0e0e4736";

        Cause cause = cause("bandung", move("jakarta", "HolderLost", 17.24, unknown(120)), Optional.of(trace), NOON)
                .orElseThrow();

        assertEquals(Optional.of(trace), cause.trace());
        assertTrue(cause.summary().endsWith("; epoch 5; trace " + trace), cause.summary());
    }

    @Test
    void one_beyond_the_recovery_time_is_a_sev1() {
        assertEquals(
                Severity.SEV1,
                cause("bandung", move("jakarta", "DatabaseDown", 180.5, unknown(0)), NOON)
                        .orElseThrow()
                        .severity());
    }

    @Test
    void only_the_city_that_took_over_declares() {
        assertEquals(Optional.empty(), cause("surabaya", move("jakarta", "HolderLost", 17.0, unknown(0)), NOON));
    }

    @Test
    void neither_a_planned_move_nor_an_adoption_nor_an_unfinished_one_is_an_incident() {
        assertEquals(Optional.empty(), cause("bandung", move("jakarta", "SwitchedOver", 3.0, new Loss.Known(0)), NOON));
        assertEquals(
                Optional.empty(),
                cause(
                        "bandung",
                        move(
                                Optional.empty(),
                                "Adopted",
                                Optional.of(NOON),
                                new Loss.Known(0),
                                false,
                                Optional.empty()),
                        NOON));
        assertEquals(Optional.empty(), cause("bandung", move("bandung", "HolderLost", 9.0, new Loss.Known(0)), NOON));
        PrimaryChange open = move(
                Optional.of(new City("jakarta")), "HolderLost", Optional.empty(), unknown(0), false, Optional.empty());
        assertEquals(Optional.empty(), cause("bandung", open, NOON));
    }

    @Test
    void a_city_that_wins_again_with_another_member_has_an_incident() {
        Cause cause = cause("bandung", inBandung("HolderLost", Optional.of(NOON.plusSeconds(9)), unknown(0)), NOON)
                .orElseThrow();

        assertEquals("The primary of orders failed over inside bandung", cause.title());
        assertEquals(Severity.SEV2, cause.severity());
    }

    @Test
    void a_change_of_member_inside_an_epoch_has_one_when_it_is_known_to_have_lost_something() {
        Optional<Instant> ended = Optional.of(NOON.plusSeconds(3));

        assertEquals(Optional.empty(), cause("bandung", inBandung("LocalFailover", ended, unknown(0)), NOON));
        assertEquals(
                Optional.of(Severity.SEV2),
                cause("bandung", inBandung("LocalFailover", ended, new Loss.Known(512)), NOON)
                        .map(Cause::severity));
    }

    @Test
    void a_new_primary_whose_commits_wait_beyond_the_recovery_time_is_a_sev1() {
        PrimaryChange waiting = inBandung("HolderSealed", Optional.empty(), unknown(0));

        assertEquals(Optional.empty(), cause("bandung", waiting, NOON.plusSeconds(20)));
        assertEquals(
                Optional.of(Severity.SEV1),
                cause("bandung", waiting, NOON.plusSeconds(181)).map(Cause::severity));
    }

    private static PrimaryChange inBandung(String reason, Optional<Instant> completed, Loss loss) {
        var bandung = new City("bandung");
        var members = new PrimaryChange.Primaries(
                Optional.of(new LastPrimary("a", 1)), Optional.empty(), Optional.empty(), Optional.empty(), false);
        return new PrimaryChange(
                5,
                Optional.of(bandung),
                bandung,
                reason,
                NOON,
                completed,
                loss,
                Optional.empty(),
                false,
                Optional.empty(),
                Optional.empty(),
                true,
                members.promoted(new LastPrimary("b", 2), NOON.plusSeconds(3)));
    }

    @Test
    void an_old_failover_is_not_told_after_a_restart() {
        assertEquals(
                Optional.empty(),
                cause("bandung", move("jakarta", "HolderLost", 17.0, unknown(0)), NOON.plus(Duration.ofHours(2))));
    }

    @Test
    void what_the_old_primary_brings_back_is_told_by_the_city_that_took_over_once_it_is_known() {
        assertEquals(
                Optional.of(
                        "jakarta came back with 4096 bytes of WAL that only it had; they are lost: what it committed after 2026-11-20T11:59:58Z until 2026-11-20T12:00:00Z, by its own clock"),
                observation("bandung", returned(4096L, NOON)));
        assertEquals(
                Optional.of("jakarta came back: its WAL has nothing that the new primary lacks"),
                observation("bandung", returned(0L, null)));
        assertEquals(Optional.empty(), observation("surabaya", returned(4096L, NOON)));
        assertEquals(Optional.empty(), observation("bandung", move("jakarta", "HolderLost", 17.0, unknown(0))));
    }

    private static Optional<String> observation(String self, PrimaryChange move) {
        return FailoverIncidents.observation(new City(self), move);
    }

    private static PrimaryChange returned(long bytes, Instant until) {
        return returned(new Loss.Known(bytes), until);
    }

    private static PrimaryChange returned(Loss loss, Instant until) {
        return move(
                Optional.of(new City("jakarta")),
                "HolderLost",
                Optional.of(NOON.plusSeconds(17)),
                loss,
                true,
                Optional.ofNullable(until));
    }

    private static Loss unknown(long atLeast) {
        return new Loss.Unknown(atLeast, OptionalLong.empty(), Optional.empty());
    }

    @Test
    void the_slots_that_a_failover_has_lost_are_named_with_what_their_consumers_may_have_read() {
        PrimaryChange lossy = move("jakarta", "HolderLost", 17.24, unknown(120));
        PrimaryChange whole = move("jakarta", "HolderLost", 17.24, new Loss.Known(0));
        List<LogicalSlots.Lost> lost = List.of(
                new LogicalSlots.Lost("earlier", 4, NOON.minusSeconds(60)),
                new LogicalSlots.Lost("debezium", 5, NOON.plusSeconds(20)));

        assertEquals(
                Optional.of(
                        "These logical slots were lost, so their consumers need a new snapshot: debezium. Each of them may have read transactions that were lost"),
                LostSlots.of(lossy, List.of(lossy), lost));
        assertTrue(LostSlots.of(whole, List.of(whole), lost)
                .orElseThrow()
                .endsWith("None of them has read a lost transaction"));
        assertEquals(Optional.empty(), LostSlots.of(lossy, List.of(lossy), lost.subList(0, 1)));
    }

    private static PrimaryChange move(String from, String reason, double took, Loss loss) {
        Instant completed = NOON.plusMillis(Math.round(took * 1000));
        return move(Optional.of(new City(from)), reason, Optional.of(completed), loss, false, Optional.empty());
    }

    private static PrimaryChange move(
            Optional<City> from,
            String reason,
            Optional<Instant> completed,
            Loss loss,
            boolean reported,
            Optional<Instant> until) {
        Optional<Instant> lastCommit = until.map(_ -> NOON.minusSeconds(2));
        return new PrimaryChange(
                5,
                from,
                new City("bandung"),
                reason,
                NOON,
                completed,
                loss,
                lastCommit,
                reported,
                until,
                Optional.empty(),
                true,
                PrimaryChange.Primaries.UNKNOWN);
    }

    private static Optional<Cause> cause(String self, PrimaryChange move, Instant now) {
        return cause(self, move, Optional.empty(), now);
    }

    private static Optional<Cause> cause(String self, PrimaryChange move, Optional<String> trace, Instant now) {
        return FailoverIncidents.cause(
                new EstateKey("orders", "orders"), new City(self), move, trace, Duration.ofMinutes(3), now);
    }
}
