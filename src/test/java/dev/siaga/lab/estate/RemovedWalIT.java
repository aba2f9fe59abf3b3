package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.api.v1alpha1.FailoverPolicyStatus;
import dev.siaga.lab.City;
import dev.siaga.lab.Patience;
import dev.siaga.lab.estate.ShutOut.Feed;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Members and cities that are so far behind that nobody keeps the log they need. */
@Tag("slow")
class RemovedWalIT extends WaitingCommitsScenario {
    /** Siaga waits for the {@code rto}, and two cities are cloned one after the other. */
    private static final Duration TO_CLONE = PATIENCE.multipliedBy(2);

    /** Two more of Siaga's looks at such members. */
    private static final Duration TWO_LOOKS = Duration.ofSeconds(30);

    @BeforeAll
    void wait_less() {
        patchPolicy("{\"rto\": \"30s\"}");
    }

    @Test
    @Order(1)
    @Fault("wal-kept")
    void whoever_could_still_catch_up_is_told_of_and_keeps_its_data() throws Exception {
        var data = DataFolders.of(running());
        var replica = ofReplica(old());
        var city = ofCity(others().getFirst());

        try (var shut = new ShutOut(running(), replica, city)) {
            shut.fallBehind();
            String words = "%s: its member %s receives no WAL"
                    .formatted(old(), replica.member().pod());
            running().until("another city to know: " + words, PATIENCE, () -> weak(others().getLast(), words));
            Patience.throughout(TWO_LOOKS, Duration.ofSeconds(2), () -> {
                assertFalse(announces(old(), "WalRemoved"));
                assertFalse(announces(others().getFirst(), "WalRemoved"));
            });
        }

        judge("wal-kept", data, Set.of());
    }

    @Test
    @Order(2)
    @Fault("wal-removed-replicas")
    void replicas_whose_log_is_removed_are_cloned_from_their_leaders() throws Exception {
        var data = DataFolders.of(running());
        var here = ofReplica(old());
        var there = ofReplica(others().getFirst());

        leaveBehind(here, there);

        judge(
                "wal-removed-replicas",
                data,
                Set.of(here.member().pod(), there.member().pod()));
        assertTrue(announces(old(), "WalRemoved") && announces(others().getFirst(), "WalRemoved"), "both told why");
    }

    @Test
    @Order(3)
    @Fault("wal-removed-old-primary")
    void an_old_primary_that_returns_too_late_for_a_rewind_is_cloned() throws Exception {
        var data = DataFolders.of(running());
        var former = running().estate().awaitPrimary();
        lab().cutOff(old().name());
        var next = takenOver("wal-removed-takeover");
        running()
                .until(
                        "the old primary to tell its end",
                        PATIENCE,
                        () -> former.status().position() > 0);
        awaitStreamsFrom(next);
        leaveBehind(new Feed(running().estate().awaitPrimary(), former));

        lab().healAll();

        running().awaitWhole(next, TO_CLONE);
        running().awaitSameRows(PATIENCE);
        tell("wal-removed-old-primary");
        assertEquals(data.podsOf(List.of(old())), data.clonedSince());
        assertTrue(announces(old(), "WalRemoved"), "it told why");
    }

    @Test
    @Order(4)
    @Fault("wal-removed-cities")
    void cities_whose_log_is_removed_are_cloned_and_commits_that_wait_for_them_go_on() throws Exception {
        running().commitsWait(true);
        var data = DataFolders.of(running());

        leaveBehind(ofCity(others().getFirst()), ofCity(others().getLast()));

        judge("wal-removed-cities", data, data.podsOf(others()));
        for (City city : others()) {
            assertTrue(announces(city, "WalRemoved"), city + " told why");
            assertFalse(announces(city, "Forked"), city + " had no fork");
        }
    }

    /** A member that has yet to connect would be shut out too. */
    private void awaitStreamsFrom(City next) {
        var primary = running().estate().awaitPrimary();
        var members = others().stream()
                .flatMap(city -> running().estate().members(city).stream())
                .filter(member -> !member.address().equals(primary.address()))
                .toList();
        long written = primary.status().position();
        running()
                .until(
                        "the rest to stream from " + next,
                        PATIENCE,
                        () -> members.stream()
                                .map(DatabaseMember::status)
                                .allMatch(status -> status.isStreaming() && status.position() >= written));
    }

    private void leaveBehind(Feed... feeds) throws SQLException {
        try (var shut = new ShutOut(running(), feeds)) {
            shut.fallBehind();
            shut.loseLog();
        }
    }

    private void judge(String scenario, DataFolders before, Set<String> cloned) throws SQLException {
        running().awaitWhole(old(), TO_CLONE);
        running().awaitWrites(City.ALL, PATIENCE);
        running().awaitSameRows(PATIENCE);
        running().until("the level Normal", PATIENCE, () -> !weak(old(), ""));

        tell(scenario);
        assertEquals(cloned, before.clonedSince());
        assertNothingMoved();
        assertEquals(List.of(), lost());
    }

    private boolean weak(City city, String words) {
        return status(city).map(FailoverPolicyStatus::levelReasons).stream()
                .flatMap(List::stream)
                .anyMatch(reason -> reason.contains(words));
    }

    private Feed ofReplica(City city) {
        var estate = running().estate();
        return new Feed(city.equals(old()) ? estate.awaitPrimary() : estate.standbyLeader(city), estate.replica(city));
    }

    private Feed ofCity(City city) {
        return new Feed(running().estate().awaitPrimary(), running().estate().standbyLeader(city));
    }
}
