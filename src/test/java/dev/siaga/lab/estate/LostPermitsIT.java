package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.lab.City;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * No city has a permit or a fence any more, as in clusters that were built again. The quorum still names the last
 * primary, and doesn't know that a database writes without a fence.
 */
@Tag("slow")
class LostPermitsIT extends WaitingCommitsScenario {
    /** Longer than the lease and the fence grace. */
    private static final Duration TO_TAKE_OVER = Duration.ofSeconds(25);

    @Test
    @Order(1)
    @Fault("lost-city-replaced")
    void a_city_that_was_promoted_by_hand_is_adopted_when_the_lost_one_is_replaced() throws Exception {
        var replaced = new CityDatabase(running(), old());
        City.ALL.forEach(city -> lab().operator(city.name()).kill());
        replaced.remove();
        removeFences();
        City next = replaced.passOnByHand();
        replaced.install(next);
        running()
                .until(
                        "the others to stream from " + next,
                        PATIENCE,
                        () -> running().estate().isStreaming(next));

        City.ALL.forEach(city -> OperatorInstall.applyEstate(lab(), city));

        assertEquals(next, running().settle());
        tell("lost-city-replaced");
    }

    @Test
    @Order(2)
    @Fault("permits-lost")
    void the_primary_goes_on_when_the_other_cities_operators_start_first() throws SQLException {
        running().commitsWait(true);
        City.ALL.forEach(city -> lab().operator(city.name()).kill());
        removeFences();
        City.ALL.forEach(city -> OperatorInstall.applyEstate(lab(), city));
        patchPolicy("{\"replication\": \"Synchronous\"}");

        others().forEach(city -> lab().operator(city.name()).restore());
        running()
                .until(
                        "the others to decide",
                        PATIENCE,
                        () -> others().stream().allMatch(city -> status(city).isPresent()));
        RunningEstate.last(TO_TAKE_OVER);

        running().awaitWrites(List.of(old()), PATIENCE);
        assertEquals(old(), running().settle());
        assertEquals(0, moves());
        assertEquals(List.of(), lost());
        tell("permits-lost");
    }

    private void removeFences() {
        City.ALL.forEach(city -> new CityDatabase(running(), city).removeFence());
    }
}
