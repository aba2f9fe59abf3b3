package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.lab.City;
import dev.siaga.rules.failover.model.EpochRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Planned moves on real processes, under load: asked for by the same manifest in every city, and no acknowledged row is ever lost. */
@Tag("slow")
class SwitchoverIT extends FaultScenario {
    /** Aimed at five seconds on a quiet machine; the bound holds on a busy one too. */
    private static final Duration OUTAGE = Duration.ofSeconds(20);

    @Test
    @Order(1)
    @Fault("switchover")
    void a_planned_move_around_all_cities_loses_no_row_and_has_one_writer_at_a_time() throws Exception {
        var next = old();
        for (City to : List.of(others().getFirst(), others().getLast(), old())) {
            next = switchOver(next, to, "round-" + to);
        }
        assertEquals(3, moves(), "one move for each request");
        assertEquals(List.of(), lost());
    }

    @Test
    @Order(2)
    @Fault("switchover-repeated")
    void a_request_with_a_known_id_is_not_carried_out_again() throws Exception {
        var to = others().getFirst();
        running().policies().askToMove(to, "once");
        awaitDone(to, "once");
        running().policies().askToMove(old(), "back");
        awaitDone(old(), "back");

        running().policies().change(to, Policies.move(to, "once"));
        running().policies().change(old(), Policies.move(to, "once")); // a manifest that is older than what was done

        staysAt(old(), 2);
        assertEquals(List.of(), lost());
        tell("switchover-repeated", begun());
    }

    @Test
    @Order(3)
    @Fault("switchover-waits")
    void a_request_to_a_city_that_is_cut_off_waits_until_that_city_is_back() throws Exception {
        var to = others().getFirst();
        lab().cutOff(to.name());
        running()
                .until(
                        "the target to be missed",
                        PATIENCE,
                        () -> status(old()).orElseThrow().levelReasons().stream()
                                .anyMatch(reason -> reason.contains(to + " sends no heartbeat")));
        running().policies().askToMove(to, "patient");

        awaitDecision(List.of(old()), "SwitchoverWaits");
        staysAt(old(), 0);
        lab().healAll();

        awaitDone(to, "patient");
        assertEquals(1, moves());
        assertEquals(List.of(), lost());
        tell("switchover-waits", begun());
    }

    @Test
    @Order(4)
    @Fault("switchover-cut")
    void a_target_cut_off_in_the_middle_of_a_move_is_given_up_and_the_old_primary_goes_on() throws Exception {
        var to = others().getLast();
        running().policies().askToMove(to, "broken-off");
        running()
                .until(
                        "the demotion to begin",
                        PATIENCE,
                        () -> running()
                                .policies()
                                .record(old())
                                .flatMap(EpochRecord::successor)
                                .isPresent());
        lab().cutOff(to.name());

        running()
                .until(
                        "the old primary to go on",
                        PATIENCE,
                        () -> running()
                                        .judges()
                                        .journal(old())
                                        .acceptedSince(Instant.now().minusMillis(500))
                                && "broken-off"
                                        .equals(status(old()).orElseThrow().switchoverId()));
        tell("switchover-cut", begun());
        lab().healAll();

        awaitDone(old(), "broken-off");
        assertEquals(0, moves());
        assertEquals(List.of(), lost());
    }

    /** Moves the primary, checks what the cities show of it, and tells how long clients waited. Returns the new primary. */
    private City switchOver(City from, City to, String id) {
        var asked = Instant.now();
        running().policies().askToMove(to, id);
        awaitDone(to, id);
        running().awaitWrites(City.ALL, PATIENCE);
        var handover = running().judges().probe().handovers().getLast();
        assertEquals(from.name(), handover.before().city());
        assertEquals(to.name(), handover.after().city());
        assertTrue(handover.gapMillis() > 0, "the old primary accepted writes until the new one did");
        var outage = tell("switchover from=" + from + " to=" + to + " no_writer_ms=" + handover.gapMillis(), asked);
        assertTrue(outage.compareTo(OUTAGE) < 0, "writes were impossible for " + outage);
        return to;
    }

    private Duration tell(String scenario, Instant since) {
        var outage = longestOutage(since);
        System.out.printf(
                "RESULT name=%s longest_outage_s=%.1f dual_writer_ms=%d%n",
                scenario, outage.toMillis() / 1000.0, running().judges().probe().dualWriterMillis());
        return outage;
    }

    private void awaitDone(City holder, String id) {
        running().awaitWhole(holder, PATIENCE);
        running()
                .until(
                        "every city to show the request as done",
                        PATIENCE,
                        () -> City.ALL.stream()
                                .allMatch(city ->
                                        id.equals(status(city).orElseThrow().switchoverId())));
    }

    private void staysAt(City city, int moves) {
        running().estate().watchPrimaryIn(city, () -> {
            var seen = moves();
            assertTrue(seen <= moves, seen + " moves, though only " + moves + " may be");
            return seen == moves;
        });
    }
}
