package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.lab.City;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The primary city's database is deleted with its data, and its manifests then make an empty one. */
@Tag("slow")
class ReinstallIT extends FaultScenario {
    private static final String REASON = "OtherDatabase";

    /** Patroni needs one to delete a standby's data. */
    private static final Duration PATRONI_LOOPS = Duration.ofSeconds(10);

    @Test
    @Order(1)
    @Fault("reinstalled")
    void another_city_takes_over_from_an_empty_database() throws SQLException {
        takesOver("reinstalled");
    }

    @Test
    @Order(2)
    @Fault("synchronous-reinstalled")
    void it_does_so_where_commits_wait_for_other_cities() throws SQLException {
        running().commitsWait(true);
        takesOver("synchronous-reinstalled");
        running().commitsWait(false);
    }

    @Test
    @Order(3)
    @Fault("paused-reinstalled")
    void the_other_cities_keep_their_data_in_a_pause() throws SQLException {
        patchPolicy("{\"paused\": true}");
        var data = DataFolders.of(running());
        var lost = new CityDatabase(running(), old());
        lost.remove();
        running()
                .until(
                        "writers to be refused before another database answers",
                        PATIENCE,
                        () -> City.ALL.stream().allMatch(this::refusesWriters));
        lost.install(old());
        running().until("the empty database to lose the primary role", PATIENCE, () -> announces(old(), REASON));
        RunningEstate.last(PATRONI_LOOPS);
        assertEquals(List.of(), running().estate().primaries());
        running()
                .until(
                        "the failover to wait for the pause",
                        PATIENCE,
                        () -> others().stream().anyMatch(city -> decides(city, "Paused")));
        assertWritersStayAwayWithoutQuorum(others().getLast());

        faultBegins();
        patchPolicy("{\"paused\": false}");

        var next = takenOver("paused-reinstalled-takeover");
        lost.remove();
        lost.install(next);
        judge("paused-reinstalled", next, data);
    }

    /** Follows the steps of docs/disaster-recovery.md. */
    @Test
    @Order(4)
    @Fault("reinstalled-with-policy")
    void an_empty_database_is_not_adopted_when_the_policy_had_gone_too() throws Exception {
        var data = DataFolders.of(running());
        var lost = new CityDatabase(running(), old());
        lost.letGo();
        lost.remove();
        var removed = Instant.now();
        lost.install(old());
        running()
                .until("a human to be called", PATIENCE, () -> others().stream().anyMatch(this::calls));

        OperatorInstall.applyEstate(lab(), old());

        awaitDecision(City.ALL, REASON);
        assertEquals(epochBefore(), running().policies().epoch());
        for (City city : others()) {
            assertTrue(refusesWriters(city), "writers of " + city);
        }
        lost.remove();
        lost.letGoEverywhere();
        var next = lost.passOnByHand();
        lost.install(next);
        City.ALL.forEach(city -> OperatorInstall.applyEstate(lab(), city));
        awaitRepaired("reinstalled-with-policy", next, data, old());
        // Without a policy, orders-rw selects whichever primary this city has, also an empty one.
        assertEquals(
                List.of(),
                lost().stream().filter(row -> row.doneBefore(removed)).toList());
    }

    @Test
    @Order(5)
    @Fault("let-go-and-cut-off")
    void cities_that_have_let_go_of_an_unguarded_primary_follow_it_again_with_their_data() throws SQLException {
        var data = DataFolders.of(running());
        new CityDatabase(running(), old()).letGo();
        lab().cutOff(old().name());
        running()
                .until(
                        "the others to let go",
                        PATIENCE,
                        () -> others().stream().allMatch(city -> announces(city, "UpstreamDown")));

        lab().healAll();
        OperatorInstall.applyEstate(lab(), old());

        assertEquals(old(), running().settle());
        running().awaitSameRows(PATIENCE);
        tell("let-go-and-cut-off");
        assertEquals(Set.of(), data.clonedSince());
    }

    /** Siaga can't act: only guard-rewind.sh keeps the data. Patroni rewinds only from an earlier timeline. */
    @Test
    @Order(6)
    @Fault("unguarded-reinstalled")
    void the_other_cities_keep_their_data_without_siaga() throws Exception {
        City primary = others().getFirst();
        running().bringPrimary(primary, PATIENCE);
        List<City> standbys = RunningEstate.except(primary);
        var data = DataFolders.of(running());
        Set<String> members = data.podsOf(standbys);
        var lost = new CityDatabase(running(), primary);
        lost.letGoEverywhere();

        lost.remove();
        var removed = Instant.now();
        lost.install(primary);
        awaitEmptyPrimary(primary);
        standbys.forEach(
                city -> new CityDatabase(running(), city).restart()); // then Patroni certainly compares timelines

        running()
                .until(
                        "each member to refuse the rewind",
                        PATIENCE,
                        () -> members.stream()
                                .noneMatch(pod -> lab().linesOfPatroni(pod, "guard-rewind: no rewind")
                                        .isEmpty()));
        RunningEstate.last(PATRONI_LOOPS);
        lost.remove();
        var next = lost.passOnByHand();
        lost.install(next);
        City.ALL.forEach(city -> OperatorInstall.applyEstate(lab(), city));
        awaitRepaired("unguarded-reinstalled", next, data, primary);
        // Without a policy nothing keeps writers from the empty database.
        assertEquals(
                List.of(),
                lost().stream().filter(row -> row.doneBefore(removed)).toList());
    }

    private void takesOver(String scenario) throws SQLException {
        patchPolicy("{\"databaseDownAfter\": \"10m\"}");
        var data = DataFolders.of(running());
        var lost = new CityDatabase(running(), old());
        lost.remove();

        faultBegins();
        lost.install(old());

        var next = takenOver(scenario + "-takeover");
        // Whether Patroni ends its bootstrap before the permit is closed decides which reason the city gives.
        running()
                .until(
                        "the city to name the remedy",
                        PATIENCE,
                        () -> status(old())
                                .filter(said -> said.lastDecision().message().endsWith("as a standby of " + next))
                                .isPresent());
        running()
                .until(
                        "the empty database to be read-only",
                        PATIENCE,
                        () -> running().estate().primaries().stream()
                                .allMatch(member -> member.city().equals(next)));
        lost.remove();
        lost.install(next);
        judge(scenario, next, data);
        assertNull(History.moves(status(next)).getFirst().lostBytes(), "nobody can know what was lost");
    }

    private void assertWritersStayAwayWithoutQuorum(City city) {
        lab().cutOff(city.name());
        awaitDecision(List.of(city), "QuorumUnreachable");
        RunningEstate.last(Duration.ofSeconds(3));
        assertTrue(refusesWriters(city), "writers of " + city);
        lab().healAll();
        running().until("the quorum to answer again", PATIENCE, () -> !decides(city, "QuorumUnreachable"));
    }

    private boolean refusesWriters(City city) {
        return running().estate().led(city, "orders-rw").isEmpty();
    }

    private void awaitEmptyPrimary(City city) {
        running()
                .until(
                        "the empty database to be primary",
                        PATIENCE,
                        () -> running().estate().role(city).equals("primary"));
    }

    private boolean calls(City city) {
        return new Incidents(lab())
                .in(city).stream()
                        .anyMatch(incident ->
                                incident.getSpec().summary().startsWith("the policy was deleted in " + old()));
    }

    private void judge(String scenario, City primary, DataFolders before) throws SQLException {
        awaitRepaired(scenario, primary, before, old());
        assertEquals(List.of(), lost());
    }

    private void awaitRepaired(String scenario, City primary, DataFolders before, City reinstalled) {
        running().awaitWhole(primary, PATIENCE);
        running().awaitWrites(City.ALL, PATIENCE);
        running().awaitSameRows(PATIENCE);
        tell(scenario);
        assertEquals(before.podsOf(List.of(reinstalled)), before.clonedSince());
        assertFalse(decides(reinstalled, REASON));
    }
}
