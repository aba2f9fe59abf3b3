package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.lab.City;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** All cities lose power, and two come back first. */
@Tag("slow")
class BlackoutIT extends WaitingCommitsScenario {
    /** Two cities start Kubernetes, their Pods and the databases at once. */
    private static final Duration TO_START = PATIENCE.multipliedBy(2);

    private static final Duration RPO = Duration.ofSeconds(10);

    @Test
    @Order(1)
    @Fault("blackout")
    void two_standby_cities_go_on_without_the_old_primary() throws SQLException {
        var dark = Instant.now();

        blackout("blackout", others());

        assertTrue(lost().stream().noneMatch(row -> row.doneBefore(dark.minus(RPO))), "lost beyond the rpo");
    }

    @Test
    @Order(2)
    @Fault("synchronous-blackout")
    void they_have_every_acknowledged_row_where_commits_wait_for_other_cities() throws SQLException {
        running().commitsWait(true);

        blackout("synchronous-blackout", others());

        assertEquals(List.of(), lost());
    }

    @Test
    @Order(3)
    @Fault("synchronous-blackout-primary-first")
    void so_have_the_old_primary_and_one_standby_city() throws SQLException {
        running().commitsWait(true);

        blackout("synchronous-blackout-primary-first", List.of(old(), others().getFirst()));

        assertEquals(List.of(), lost());
    }

    private void blackout(String scenario, List<City> first) {
        lab().powerCut(old().name());
        others().forEach(city -> lab().powerCut(city.name()));

        first.parallelStream().forEach(city -> lab().restore(city.name()));

        running().awaitWrites(first, TO_START);
        var primary = running().estate().awaitPrimary().city();
        assertEquals(primary, running().settle(), "the last city stays standby");
        running().judges().tell(scenario + " primary=" + primary);
    }
}
