package dev.siaga.rules.failover;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Followers;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.WaitOrder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What is done while a decision waits, and what a pause or a dry run leaves of it. */
class WaitOrdersTest {
    @Test
    void a_city_without_a_running_primary_releases_the_leader_lock() {
        assertEquals(List.of(WaitOrder.PUBLISH_PRIMARY, WaitOrder.RELEASE_LEADER_LOCK), orders(primaryDown()));
        assertEquals(orders(primaryDown()), orders(primaryDown().paused()));
    }

    @Test
    void a_dry_run_leaves_the_leader_lock_alone() {
        assertEquals(List.of(WaitOrder.PUBLISH_PRIMARY), orders(primaryDown().dryRun()));
    }

    @Test
    void a_standby_that_does_not_stream_disconnects_shortly_before_the_fence_grace_ends() {
        assertEquals(List.of(), orders(awaitingFence(Duration.ofSeconds(7))));
        assertEquals(List.of(WaitOrder.DISCONNECT), orders(awaitingFence(Duration.ofSeconds(5))));
    }

    @Test
    void it_stays_connected_in_a_pause_and_in_a_dry_run() {
        assertEquals(List.of(), orders(awaitingFence(Duration.ofSeconds(5)).paused()));
        assertEquals(List.of(), orders(awaitingFence(Duration.ofSeconds(5)).dryRun()));
    }

    @Test
    void a_filter_that_changes_a_decision_gives_its_name() {
        assertEquals(
                "wait-for-local-failover",
                FailoverDecider.evaluate(primaryDown().snapshot()).rule());
        assertEquals(
                "pause-or-dry-run",
                FailoverDecider.evaluate(primaryDown().dryRun().snapshot()).rule());
    }

    private static Given primaryDown() {
        return Given.in(Given.JAKARTA).observation(Given.down(Duration.ofSeconds(1)));
    }

    private static Given awaitingFence(Duration remaining) {
        var leader = new Member.Running(
                "member-0",
                "10.0.0.1",
                Member.Role.STANDBY_LEADER,
                1,
                new Lsn(1000),
                false,
                Optional.of(Given.SYSTEM),
                Optional.empty(),
                true,
                Followers.UNKNOWN);
        return Given.in(Given.BANDUNG)
                .holderGone(Given.GRACE.minus(remaining))
                .observation(new Observation.Observed(
                        Given.NOW,
                        List.of(leader),
                        Optional.of(Given.settings(Optional.of(Given.JAKARTA))),
                        Duration.ZERO));
    }

    private static List<WaitOrder> orders(Given given) {
        return switch (given.decision()) {
            case FailoverDecision.Hold wait -> wait.orders();
            case FailoverDecision.AwaitFence wait -> wait.orders();
            case FailoverDecision other -> throw new AssertionError("it doesn't wait: " + other);
        };
    }
}
