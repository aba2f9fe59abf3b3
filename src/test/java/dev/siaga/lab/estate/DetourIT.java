package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.lab.City;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Cities that connect while the load balancer of the primary city is late, and so stream from a replica there. */
@Tag("slow")
class DetourIT extends WaitingCommitsScenario {
    @Test
    @Order(1)
    @Fault("detour")
    void cities_that_stream_from_a_replica_come_back_to_the_primary() throws Exception {
        judge("detour");
    }

    @Test
    @Order(2)
    @Fault("synchronous-detour")
    void commits_that_wait_for_such_cities_go_on() throws Exception {
        running().commitsWait(true);
        judge("synchronous-detour");
    }

    private void judge(String scenario) throws SQLException {
        var primary = running().estate().awaitPrimary();
        var replica = running().estate().replica(old());

        try {
            running().estate().pointStreams(old(), "replica");
            running().until("both cities to stream from the replica", PATIENCE, () -> {
                ofOtherCities(primary, "count(pg_terminate_backend(pid))");
                return feedsBoth(replica);
            });
        } finally {
            running().estate().pointStreams(old(), "primary");
        }

        running().until("both cities to stream from the primary", PATIENCE, () -> feedsBoth(primary));
        running().awaitWhole(old(), PATIENCE);
        running().awaitWrites(City.ALL, PATIENCE);
        tell(scenario);
        assertNothingMoved();
        assertEquals(primary.pod(), running().estate().awaitPrimary().pod());
        assertEquals(List.of(), lost());
        assertTrue(announces(old(), "StreamsFromReplica"), "it told why");
    }

    private boolean feedsBoth(DatabaseMember member) throws SQLException {
        return ofOtherCities(member, "count(*)").equals("2");
    }

    private String ofOtherCities(DatabaseMember member, String what) throws SQLException {
        return Superuser.ask(
                member, "SELECT %s FROM pg_stat_replication WHERE application_name !~ '%s'".formatted(what, old()));
    }
}
