package dev.siaga.rules.failover.standby;

import static dev.siaga.rules.failover.Given.NOW;
import static dev.siaga.rules.failover.Given.SURABAYA;
import static dev.siaga.rules.failover.Returning.ENDED;
import static dev.siaga.rules.failover.Returning.follows;
import static dev.siaga.rules.failover.Returning.holds;
import static dev.siaga.rules.failover.Returning.returning;
import static dev.siaga.rules.failover.Returning.running;
import static dev.siaga.rules.failover.Returning.with;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.adapter.patroni.Reported;
import dev.siaga.rules.failover.Given;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** For whom a city waits that comes back, as {@code Returning} says, before it follows. */
class AwaitedMembersTest {
    private static final Member STARTING = Reported.stopped("a", "starting", Optional.of(Member.Role.STANDBY_LEADER));

    @Test
    void waits_while_its_database_starts_since_only_that_can_tell() {
        holds(Reason.AWAITING_LOCAL_MEMBERS, returning(Reported.stopped("a", "starting", Optional.empty())));
        holds(Reason.AWAITING_LOCAL_MEMBERS, returning(new Member.Silent("a", "not up yet")));
    }

    @Test
    void follows_without_telling_when_its_database_cannot_start() {
        Given failed = returning(Reported.stopped("a", "start failed", Optional.empty()));
        holds(Reason.AWAITING_LOCAL_MEMBERS, failed);

        Observation lasting = new Observation.Observed(
                NOW,
                List.of(Reported.stopped("a", "start failed", Optional.empty())),
                Optional.of(Given.settings(Optional.empty())),
                Given.TIMING.recoveryTime());
        assertEquals(
                Optional.empty(),
                follows(failed.heldFor(Given.TIMING.recoveryTime()).observation(lasting))
                        .divergence());
    }

    @Test
    void waits_for_a_member_that_is_not_back_yet_since_it_may_have_a_fork_of_its_own() {
        holds(Reason.AWAITING_LOCAL_MEMBERS, returning(running(1, 900)).observation(beside(Duration.ofSeconds(1))));
    }

    @Test
    void does_not_wait_for_ever_for_a_member_that_never_comes_back() {
        Duration enough = Given.TIMING.recoveryTime();

        follows(returning(running(1, 900)).heldFor(enough).observation(beside(enough)));
    }

    /** Before that the whole city may have been down, or its API server: no member could come back then. */
    @Test
    void counts_the_time_for_members_from_the_failover_at_the_earliest() {
        Duration enough = Given.TIMING.recoveryTime();

        holds(
                Reason.AWAITING_LOCAL_MEMBERS,
                returning(running(1, 900)).heldFor(enough.minusSeconds(1)).observation(beside(enough)));
    }

    /** The next Pod of the same name has its data, and shows what was in it. */
    @Test
    void does_not_wait_for_a_deleted_pod_whose_successor_runs() {
        Member running = running(1, 900);
        Duration lately = Duration.ofSeconds(1);

        for (Member deleted : List.of(
                new Member.Gone(Member.deleted(running.name())),
                new Member.Silent(Member.deleted(running.name()), "its containers weren't seen to stop"))) {
            follows(returning(running(1, 900)).observation(beside(lately, deleted)));
        }
        holds(
                Reason.AWAITING_LOCAL_MEMBERS,
                returning(running(1, 900)).observation(beside(lately, new Member.Gone(Member.deleted("b")))));
    }

    /** One that runs, and one whose Node is down. */
    private static Observation beside(Duration missingFor) {
        return beside(missingFor, new Member.Silent("b", "no answer"));
    }

    private static Observation beside(Duration missingFor, Member other) {
        return new Observation.Observed(
                NOW, List.of(running(1, 900), other), Optional.of(Given.settings(Optional.empty())), missingFor);
    }

    @Test
    void a_standby_that_starts_is_waited_for_since_it_may_have_the_fork() {
        holds(
                Reason.AWAITING_LOCAL_MEMBERS,
                returning(Reported.stopped("a", "starting", Optional.empty())).permit(new Permit.Standby(1)));
    }

    @Test
    void a_standby_none_of_whose_members_runs_waits_for_them_as_long_as_a_recovery_may_take() {
        Given down = returning(Reported.stopped("a", "stopped", Optional.of(Member.Role.REPLICA)))
                .permit(new Permit.Standby(1));

        holds(
                Reason.AWAITING_LOCAL_MEMBERS,
                down.heldFor(Given.TIMING.recoveryTime().minusMillis(1)));
        follows(down.heldFor(Given.TIMING.recoveryTime()));
        follows(returning(new Member.Empty("a")).permit(new Permit.Standby(1)).heldFor(Duration.ZERO));
    }

    /** {@link StalledStartTest} says what happens then. */
    @Test
    void a_city_whose_members_cannot_start_is_waited_for_as_long_as_a_recovery_may_take() {
        for (Permit permit : List.of(new Permit.Primary(1, ENDED), new Permit.Standby(1))) {
            Given stuck = with(Optional.of(SURABAYA), STARTING).permit(permit);
            Duration most = Given.TIMING.recoveryTime();

            assertEquals(
                    Reason.AWAITING_APPROVAL,
                    stuck.observation(stuck(STARTING, most))
                            .heldFor(most)
                            .startingFor(most)
                            .decision()
                            .reason());
            holds(
                    Reason.AWAITING_LOCAL_MEMBERS,
                    stuck.observation(stuck(STARTING, most.minusMillis(1))).heldFor(most));
            holds(
                    Reason.AWAITING_LOCAL_MEMBERS,
                    stuck.observation(stuck(STARTING, most)).heldFor(most.minusMillis(1)));
        }
    }

    @Test
    void one_that_recovers_from_a_crash_of_its_own_is_waited_for_however_long_it_takes() {
        Duration long_ = Given.TIMING.recoveryTime().multipliedBy(100);
        Observation alone =
                new Observation.Observed(NOW, List.of(STARTING), Optional.of(Given.settings(Optional.empty())), long_);

        holds(
                Reason.AWAITING_LOCAL_MEMBERS,
                returning(STARTING).observation(alone).heldFor(long_));
    }

    private static Observation stuck(Member member, Duration missingFor) {
        return new Observation.Observed(
                NOW, List.of(member), Optional.of(Given.settings(Optional.of(SURABAYA))), missingFor);
    }
}
