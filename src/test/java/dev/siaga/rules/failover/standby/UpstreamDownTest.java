package dev.siaga.rules.failover.standby;

import static dev.siaga.rules.failover.Given.BANDUNG;
import static dev.siaga.rules.failover.Given.GRACE;
import static dev.siaga.rules.failover.Given.JAKARTA;
import static dev.siaga.rules.failover.Given.NOW;
import static dev.siaga.rules.failover.Given.SURABAYA;
import static dev.siaga.rules.failover.Reinstalled.decided;
import static dev.siaga.rules.failover.Reinstalled.heartbeat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.adapter.patroni.Reported;
import dev.siaga.rules.failover.Given;
import dev.siaga.rules.failover.Members;
import dev.siaga.rules.failover.Returning;
import dev.siaga.rules.failover.SynchronousGiven;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Bandung's stream from Jakarta has ended. The estate's log ended at 900 a recovery point ago. */
class UpstreamDownTest {
    private static final String LETS_GO = "StopReceiving UpstreamDown";
    private static final Heartbeat DOWN = heartbeat(JAKARTA, Heartbeat.Role.UNKNOWN, null, 0);

    @ParameterizedTest
    @CsvSource({
        "UNKNOWN, , 0, StopReceiving UpstreamDown, Hold UpstreamDown",
        "PRIMARY, , 50, StopReceiving UpstreamDown, Hold UpstreamDown",
        "PRIMARY, 74, 50, StopReceiving UpstreamDown, Hold UpstreamDown",
        "PRIMARY, 74, 1100, Hold Following, Follow Rejoining",
        "PRIMARY, " + Given.SYSTEM + ", 50, Hold Following, Follow Rejoining",
        "READ_ONLY, " + Given.SYSTEM + ", 1000, Hold Following, Hold AwaitingNewPrimary"
    })
    void a_city_connects_only_to_a_database_that_a_beacon_has_shown(
            Heartbeat.Role role, String system, long at, String connected, String afterwards) {
        Given given = cut().heartbeat(heartbeat(JAKARTA, role, system, at));

        assertEquals(connected, decided(given));
        assertEquals(afterwards, decided(given.observation(SynchronousGiven.receivingNothing())));
    }

    @Test
    void one_that_streams_goes_on_whatever_the_beacon_says() {
        assertEquals("Hold Following", decided(Given.in(BANDUNG).heartbeat(DOWN)));
        assertEquals(
                "Hold Following",
                decided(cut().heartbeat(DOWN).observation(with(Members.member("a", Member.Role.REPLICA, 1000, true)))));
    }

    @Test
    void members_that_do_not_run_are_protected_too_unless_they_have_no_data() {
        Given given = cut().heartbeat(DOWN);

        assertEquals(LETS_GO, decided(given.observation(with(Reported.stopped("a", "stopped", Optional.empty())))));
        given.observation(new Observation.Observed(
                NOW,
                List.of(new Member.Empty("a")),
                SynchronousGiven.receivingNothing().settings(),
                Duration.ZERO));
        assertEquals(
                "Follow Rejoining", decided(given.heartbeat(heartbeat(JAKARTA, Heartbeat.Role.PRIMARY, "74", 50))));
    }

    @Test
    void it_lets_go_in_a_pause_and_not_in_a_dry_run() {
        assertEquals(LETS_GO, decided(cut().heartbeat(DOWN).paused()));
        assertEquals(LETS_GO, decided(cut().holderGone(GRACE).paused()));
        assertEquals("Hold Following", decided(cut().heartbeat(DOWN).dryRun()));
    }

    @Test
    void it_lets_go_while_a_human_must_decide() {
        assertEquals(
                LETS_GO,
                decided(cut().holderGone(GRACE).record(Given.record(1, JAKARTA).retire())));
        assertEquals(LETS_GO, decided(cut().holderGone(GRACE).without(BANDUNG).without(SURABAYA)));
    }

    @Test
    void no_move_is_held_up_by_it() {
        assertEquals("Contend HolderLost", decided(cut().holderGone(GRACE)));
        assertEquals("Hold Following", decided(cut().heartbeat(DOWN).handover(BANDUNG, Duration.ZERO)));
    }

    @ParameterizedTest
    @CsvSource({"1, Follow Rejoining", "2, Reclone Forked"})
    void an_old_primary_neither_follows_an_empty_database_nor_gives_its_fork_up_for_it(long timeline, String usually) {
        Given returning = Returning.returning(Returning.running(timeline, 1500));
        assertEquals(usually, decided(returning));

        for (String system : new String[] {"74", null}) {
            returning.heartbeat(heartbeat(BANDUNG, Heartbeat.Role.PRIMARY, system, 50));
            assertEquals("Hold AwaitingNewPrimary", decided(returning));
        }
    }

    @Test
    void a_clone_that_has_begun_waits_for_the_estates_database_too() {
        Given given = Returning.following(Returning.running(2, 1500))
                .permit(new Permit.Recloning(2, NOW))
                .heartbeat(heartbeat(BANDUNG, Heartbeat.Role.UNKNOWN, null, 0));

        assertEquals("AwaitDiscard NoSecondCopy", decided(given));
    }

    private static Given cut() {
        return Given.in(BANDUNG).observation(Given.led(1000, 1000));
    }

    private static Observation with(Member member) {
        return new Observation.Observed(
                NOW, List.of(member), Given.standbyOf(JAKARTA).settings(), Duration.ZERO);
    }
}
