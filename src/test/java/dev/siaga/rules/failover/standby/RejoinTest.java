package dev.siaga.rules.failover.standby;

import static dev.siaga.rules.failover.Given.BANDUNG;
import static dev.siaga.rules.failover.Given.NOW;
import static dev.siaga.rules.failover.Given.SURABAYA;
import static dev.siaga.rules.failover.Given.SYSTEM;
import static dev.siaga.rules.failover.Given.heartbeat;
import static dev.siaga.rules.failover.Returning.ENDED;
import static dev.siaga.rules.failover.Returning.LAST_COMMIT;
import static dev.siaga.rules.failover.Returning.at;
import static dev.siaga.rules.failover.Returning.branched;
import static dev.siaga.rules.failover.Returning.following;
import static dev.siaga.rules.failover.Returning.follows;
import static dev.siaga.rules.failover.Returning.holds;
import static dev.siaga.rules.failover.Returning.of;
import static dev.siaga.rules.failover.Returning.reclones;
import static dev.siaga.rules.failover.Returning.returning;
import static dev.siaga.rules.failover.Returning.running;
import static dev.siaga.rules.failover.Returning.unbranched;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.siaga.adapter.patroni.Reported;
import dev.siaga.rules.failover.Given;
import dev.siaga.rules.failover.Returning;
import dev.siaga.rules.failover.model.Divergence;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Followers;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.TimelineHistory;
import dev.siaga.rules.words.City;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a city does that comes back, as {@code Returning} says. */
class RejoinTest {

    @Test
    void tells_what_only_it_has_before_it_follows() {
        var follow = follows(returning(running(1, 1300)));

        assertEquals(counted(300), follow.divergence());
        assertEquals(2, follow.epoch());
    }

    /** Beyond the 1000 at which Bandung took over. */
    private static Optional<Divergence> counted(long bytes) {
        Lsn end = new Lsn(1000 + bytes);
        return Optional.of(new Divergence(1, new Lsn(1000), end, end, Optional.of(LAST_COMMIT)));
    }

    @Test
    void tells_of_nothing_when_the_new_primary_had_it_all() {
        assertEquals(
                0,
                follows(returning(running(1, 900))).divergence().orElseThrow().atMost());
    }

    @Test
    void waits_until_the_new_primary_has_said_where_it_began() {
        Given unsaid = returning(running(1, 1300)).record(unbranched());

        holds(Reason.AWAITING_NEW_PRIMARY, unsaid);
    }

    @Test
    void a_city_that_was_never_primary_follows_at_once() {
        assertEquals(
                Optional.empty(),
                follows(returning(running(1, 1000)).permit(new Permit.Standby(1)))
                        .divergence());
    }

    @Test
    void a_fork_with_an_equal_timeline_number_is_made_anew_and_told_of_before_the_city_follows() {
        var reclone = assertInstanceOf(
                FailoverDecision.Reclone.class, returning(running(2, 1500)).decision());

        assertEquals(NOW.plus(Given.TIMING.margin()), reclone.olderThan());
        assertEquals(2, reclone.epoch());
        assertEquals(500, reclone.divergence().orElseThrow().atLeast());
        follows(returning(running(2, 1500)).permit(new Permit.Recloning(2, ENDED)));
    }

    @Test
    void a_fork_stays_until_the_cities_that_received_it_have_turned_to_the_new_primary() {
        Given returning = returning(running(2, 1500));

        holds(Reason.FORKED, returning.heartbeat(at(2, 1, heartbeat(SURABAYA, Heartbeat.Role.STANDBY, 1500))));
        reclones(returning.heartbeat(at(1, 1, heartbeat(SURABAYA, Heartbeat.Role.STANDBY, 1000))));
        reclones(returning.heartbeat(at(2, 2, heartbeat(SURABAYA, Heartbeat.Role.STANDBY, 1500))));
        holds(Reason.FORKED, returning.without(SURABAYA));
        reclones(returning
                .without(SURABAYA)
                .observation(new Observation.Observed(
                        NOW,
                        List.of(running(2, 1500)),
                        Optional.of(Given.settings(Optional.empty())),
                        Given.TIMING.recoveryTime())));
    }

    @Test
    void a_log_that_ends_on_the_timeline_before_is_left_to_a_rewind() {
        follows(returning(running(1, 1500)));
    }

    @Test
    void a_city_that_follows_may_have_the_new_timeline_from_there_and_keeps_its_data() {
        assertInstanceOf(
                FailoverDecision.MarkStandby.class, following(running(2, 1500)).decision());
    }

    @Test
    void a_standby_that_may_have_received_the_old_primarys_fork_is_made_anew_before_it_turns_to_the_new_one() {
        Given strayed = returning(running(2, 1500)).permit(new Permit.Standby(1));

        var reclone = assertInstanceOf(FailoverDecision.Reclone.class, strayed.decision());
        assertEquals(NOW.plus(Given.TIMING.margin()), reclone.olderThan());
        assertEquals(2, reclone.epoch());
        follows(strayed.permit(new Permit.Recloning(2, NOW)));
    }

    @Test
    void a_city_whose_permit_was_deleted_goes_by_the_one_it_had() {
        Given strayed = returning(running(2, 1500));

        reclones(strayed.permit(new Permit.Standby(1).deleted()));
        reclones(strayed.permit(new Permit.Primary(1, ENDED).deleted()));
        follows(strayed.permit(new Permit.Recloning(2, ENDED).deleted()));
        follows(strayed.permit(new Permit.Absent()));
    }

    /** Jakarta has no permit, and is configured to follow this address. Surabaya was primary under epoch 1. */
    private static Given newCity(Estate.Upstream upstream, long timeline, boolean streaming, TimelineHistory history) {
        Member leader = new Member.Running(
                "a",
                "10.0.0.1",
                Member.Role.STANDBY_LEADER,
                timeline,
                new Lsn(1100),
                streaming,
                Optional.of(SYSTEM),
                Optional.empty(),
                true,
                Followers.UNKNOWN);
        Observation.Settings usual = Given.settings(Optional.empty());
        var settings = new Observation.Settings(
                usual.timing(),
                false,
                false,
                Optional.of(new Observation.Following(Optional.of(upstream), Optional.empty())),
                Duration.ZERO,
                usual.oldestVersion());
        return returning(leader)
                .permit(new Permit.Absent())
                .record(Returning.of(history))
                .observation(new Observation.Observed(NOW, List.of(leader), Optional.of(settings), Duration.ZERO));
    }

    private static TimelineHistory.Win win(long epoch, City city) {
        return new TimelineHistory.Win(epoch, Optional.of(city), 1, new Lsn(1000), false, Optional.empty());
    }

    @Test
    void a_new_city_that_may_have_followed_the_old_primary_is_cloned_if_it_has_the_new_timeline_number() {
        var branch = new TimelineHistory.Branch(2, new Lsn(1000), 2, false);
        TimelineHistory failover = TimelineHistory.UNKNOWN
                .won(win(1, SURABAYA))
                .won(win(2, BANDUNG))
                .with(branch);
        TimelineHistory adoption = TimelineHistory.UNKNOWN.won(win(2, BANDUNG)).with(branch);
        Estate.Upstream old = Given.settings(Optional.of(SURABAYA))
                .standbyOf()
                .flatMap(Observation.Following::upstream)
                .orElseThrow();
        var otherName = new Estate.Upstream("db.example.org", 5432);

        reclones(newCity(old, 2, false, failover));
        reclones(newCity(old, 2, true, failover));
        reclones(newCity(otherName, 2, false, failover));
        follows(newCity(otherName, 2, true, failover));
        follows(newCity(old, 1, false, failover));
        follows(newCity(old, 2, false, adoption));
    }

    @Test
    void also_one_of_whose_members_only_another_has_the_fork() {
        Observation both = new Observation.Observed(
                NOW,
                List.of(
                        running(1, 900),
                        new Member.Running(
                                "b",
                                "10.0.0.2",
                                Member.Role.REPLICA,
                                2,
                                new Lsn(1500),
                                false,
                                Optional.of(SYSTEM),
                                Optional.empty(),
                                false,
                                Followers.UNKNOWN)),
                Optional.of(Given.settings(Optional.empty())),
                Duration.ZERO);

        assertInstanceOf(
                FailoverDecision.Reclone.class,
                returning(running(1, 900))
                        .permit(new Permit.Standby(1))
                        .observation(both)
                        .decision());
    }

    @Test
    void a_standby_of_a_planned_move_has_no_fork_and_keeps_its_data() {
        Given handed = returning(running(2, 1500))
                .permit(new Permit.Standby(1))
                .record(branched(new TimelineHistory.Branch(2, new Lsn(1000), 2, true)));

        follows(handed);
    }

    @Test
    void a_standby_waits_until_it_is_known_where_the_timeline_began_that_it_may_have_too() {
        Given unsaid = returning(running(2, 1500))
                .permit(new Permit.Standby(1))
                .heartbeat(at(2, heartbeat(BANDUNG, Heartbeat.Role.PRIMARY, 1200)))
                .record(unbranched());

        holds(Reason.AWAITING_NEW_PRIMARY, unsaid);
    }

    @Test
    void no_data_is_given_up_before_the_city_is_certainly_fenced() {
        Given fencing = returning(running(2, 1500)).permit(new Permit.Primary(1, NOW.minusSeconds(1)));

        holds(Reason.FENCING, fencing);
    }

    @Test
    void goes_on_making_it_anew_until_the_permit_says_standby() {
        Given begun =
                following(Reported.stopped("a", "stopped", Optional.empty())).permit(new Permit.Recloning(2, ENDED));

        assertInstanceOf(FailoverDecision.Reclone.class, begun.decision());
    }

    @Test
    void goes_on_under_the_next_holder_when_the_first_dies_meanwhile() {
        Given next = following(Reported.stopped("a", "stopped", Optional.empty()))
                .holder(SURABAYA, 3)
                .heartbeat(heartbeat(SURABAYA, Heartbeat.Role.PRIMARY, 2000))
                .permit(new Permit.Recloning(2, ENDED));

        assertEquals(SURABAYA, follows(next).city());
    }

    @Test
    void a_standby_city_without_any_data_is_cloned_anew() {
        Given barren = following(new Member.Empty("a")).permit(new Permit.Standby(2));

        assertInstanceOf(FailoverDecision.BootstrapStandby.class, barren.decision());
    }

    @Test
    void a_standby_city_whose_members_stopped_with_their_data_is_left_to_patroni() {
        Given stopped =
                following(Reported.stopped("a", "stopped", Optional.empty())).permit(new Permit.Standby(2));

        holds(Reason.FOLLOWING, stopped);
    }

    @Test
    void a_standby_goes_into_the_next_epoch_with_its_holder() {
        var mark = assertInstanceOf(
                FailoverDecision.MarkStandby.class,
                following(running(1, 1000)).permit(new Permit.Standby(1)).decision());

        assertEquals(2, mark.epoch());
    }

    @Test
    void a_planned_move_had_turned_it_to_whoever_won_by_failover_and_its_fork_is_made_anew_all_the_same() {
        reclones(following(running(2, 1500)).record(won(2, BANDUNG, Optional.of(BANDUNG))));
        holds(
                Reason.AWAITING_NEW_PRIMARY,
                following(running(2, 1500))
                        .record(of(TimelineHistory.UNKNOWN.won(win(2, BANDUNG, Optional.of(BANDUNG))))));
        marks(following(running(1, 1300)).record(won(2, BANDUNG, Optional.of(BANDUNG))));
        marks(following(running(2, 1500)).record(won(2, BANDUNG, Optional.of(SURABAYA))));
    }

    @Test
    void a_standby_that_was_away_while_another_held_primacy_may_have_a_fork_of_the_holders_that_is_past() {
        Given back = following(running(2, 1500)).holder(BANDUNG, 3).permit(new Permit.Standby(1));

        reclones(back.record(won(2, SURABAYA, Optional.empty())));
        marks(back.record(won(2, BANDUNG, Optional.empty())));
    }

    /** The winner of an epoch from timeline 1 at 1000, who has told of its own. */
    private static EpochRecord won(long epoch, City by, Optional<City> turned) {
        return of(TimelineHistory.UNKNOWN
                .won(win(epoch, by, turned))
                .with(new TimelineHistory.Branch(2, new Lsn(1000), epoch, false)));
    }

    private static TimelineHistory.Win win(long epoch, City by, Optional<City> turned) {
        return new TimelineHistory.Win(epoch, Optional.of(by), 1, new Lsn(1000), false, turned);
    }

    private static void marks(Given given) {
        assertInstanceOf(FailoverDecision.MarkStandby.class, given.decision());
    }
}
