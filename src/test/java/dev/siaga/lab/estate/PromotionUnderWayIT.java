package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.adapter.patroni.MemberRecord;
import dev.siaga.lab.maker.Maker;
import java.net.HttpURLConnection;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A standby is told to become primary while a long read query holds its replay back. Nothing in Patroni stops it:
 * PostgreSQL opens when the query ends. If its city is cut off, the operator keeps it from that, or, when none lives,
 * the launcher.
 */
@Tag("slow")
class PromotionUnderWayIT extends FaultScenario {
    private static final Duration LATE = Duration.ofSeconds(15);

    @Test
    @Order(1)
    @Fault("promotion-under-way")
    void a_living_operator_removes_the_member_before_another_city_is_promoted() throws Exception {

        outlivesItsLock("promotion-under-way", () -> {});
    }

    @Test
    @Order(2)
    @Fault("promotion-under-way-operator-dead")
    void without_an_operator_the_launcher_ends_the_promotion_before_another_city_is_promoted() throws Exception {
        outlivesItsLock(
                "promotion-under-way-operator-dead",
                () -> lab().operator(old().name()).kill());
    }

    @Test
    @Order(3)
    @Fault("promotion-awaited")
    void writers_are_led_to_the_winner_before_it_writes_and_their_sessions_outlast_the_promotion() throws Exception {
        var to = others().getFirst();
        var primary = running().estate().awaitPrimary();
        var heir = running().estate().standbyLeader(to);
        patchPolicy("{\"databaseDownAfter\": \"60s\"}");
        try (var reader = holdingReplayBack(primary, heir);
                var session = reader.createStatement()) {
            running().policies().askToMove(to, "awaited");

            awaitWritersLed(to, heir.ip());
            RunningEstate.except(to).forEach(city -> awaitWritersLed(city, Maker.streamIp(to)));
            assertEquals("t", Superuser.ask(heir, "SELECT pg_is_in_recovery()"));

            reader.setAutoCommit(true); // ends the query, not the session
            running().awaitWhole(to, PATIENCE);
            assertEquals(1, session.executeUpdate("INSERT INTO held_back VALUES (1)"));
            session.execute("ALTER SYSTEM RESET ALL");
            session.execute("SELECT pg_reload_conf()");
        }
        assertEquals(List.of(), lost());
        tell("promotion-awaited");
    }

    /** The query ends when the new primary has written for a while: then the old city's member would open. */
    private void outlivesItsLock(String scenario, Runnable justBefore) throws Exception {
        var leader = running().estate().awaitPrimary();
        var standby = running().estate().members(old()).stream()
                .filter(member -> !member.pod().equals(leader.pod()))
                .findFirst()
                .orElseThrow();
        try (var _ = holdingReplayBack(leader, standby)) {
            var answer = PatroniRest.switchover(leader, standby.pod());
            assertEquals(HttpURLConnection.HTTP_OK, answer.statusCode(), answer::body);
            running()
                    .until(
                            "Patroni to have told " + standby.pod() + " to become primary",
                            PATIENCE,
                            () -> told(standby));
            assertEquals("t", Superuser.ask(standby, "SELECT pg_is_in_recovery()"));

            justBefore.run();
            lab().cutOff(old().name());
            faultBegins();
            takenOver(scenario);
        }
        var ended = Instant.now();
        running()
                .until(
                        "the old city to have had time to open",
                        PATIENCE,
                        () -> Instant.now().isAfter(ended.plus(LATE)));
        assertEquals(0, running().judges().probe().dualWriterMillis());
        lab().healAll();
        running().settle();
    }

    /** A reader that has looked at a table which the primary then empties: the standby's replay waits for it to end. */
    private Connection holdingReplayBack(DatabaseMember leader, DatabaseMember standby) throws Exception {
        Superuser.run(leader, "orders", "CREATE TABLE IF NOT EXISTS held_back (id int)");
        running().until("the table to reach " + standby.pod(), PATIENCE, () -> hasTable(standby));
        for (var delay : new String[] {"streaming", "archive"}) {
            Superuser.run(standby, "orders", "ALTER SYSTEM SET max_standby_" + delay + "_delay = -1");
        }
        Superuser.ask(standby, "SELECT pg_reload_conf()");
        var reader = Superuser.reading(standby);
        reader.createStatement().execute("SELECT * FROM held_back");
        Superuser.run(leader, "orders", "TRUNCATE held_back");
        return reader;
    }

    private static boolean hasTable(DatabaseMember member) throws SQLException {
        return Superuser.ask(member, "SELECT to_regclass('held_back') IS NOT NULL")
                .equals("t");
    }

    private boolean told(DatabaseMember member) {
        return MemberRecord.promoted(client(old())
                .pods()
                .inNamespace(Estate.NAMESPACE)
                .withName(member.pod())
                .get()
                .getMetadata()
                .getAnnotations());
    }
}
