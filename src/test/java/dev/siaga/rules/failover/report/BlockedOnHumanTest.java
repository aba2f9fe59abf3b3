package dev.siaga.rules.failover.report;

import static dev.siaga.rules.failover.Given.BANDUNG;
import static dev.siaga.rules.failover.Given.GRACE;
import static dev.siaga.rules.failover.Given.JAKARTA;
import static dev.siaga.rules.failover.Given.SURABAYA;
import static dev.siaga.rules.failover.Given.heartbeat;
import static dev.siaga.rules.failover.Given.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.siaga.rules.failover.FailoverDecider;
import dev.siaga.rules.failover.Given;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Snapshot;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Whether a human has to end what a city decides. */
class BlockedOnHumanTest {
    @ParameterizedTest(name = "{0}")
    @MethodSource({"whatStopsAllWrites", "whatStopsNothing"})
    void a_hold_waits_for_a_human_when_nothing_else_ends_it(String rule, Given given, BlockedOnHuman expected) {
        Snapshot seen = given.snapshot();

        assertEquals(expected, BlockedOnHuman.of(seen, FailoverDecider.decide(seen)), () -> given.decision() + "");
    }

    static Stream<Arguments> whatStopsAllWrites() {
        return Stream.of(
                arguments(
                        "the policy wants to ask before more is lost than it allows",
                        in(BANDUNG)
                                .holderGone(GRACE)
                                .heartbeat(heartbeat(BANDUNG, Heartbeat.Role.STANDBY, 899))
                                .without(SURABAYA),
                        BlockedOnHuman.WRITES_BY_POLICY),
                arguments(
                        "no city could take over",
                        in(BANDUNG).holderGone(GRACE).without(BANDUNG).without(SURABAYA),
                        BlockedOnHuman.WRITES),
                arguments("the best city doesn't take over", in(SURABAYA).holderGone(GRACE), BlockedOnHuman.WRITES),
                arguments(
                        "the quorum lost its data, and a city that may know more isn't heard of",
                        in(JAKARTA).wiped().without(SURABAYA),
                        BlockedOnHuman.WRITES),
                arguments(
                        "the quorum was set back, and names a holder that waits for the others",
                        in(BANDUNG).holder(BANDUNG, 2).setBack(),
                        BlockedOnHuman.WRITES),
                arguments(
                        "the holder is lost while the policy is paused",
                        in(BANDUNG).holderGone(GRACE).paused(),
                        BlockedOnHuman.WRITES),
                arguments(
                        "the holder is lost in a dry run of an estate that was guarded",
                        in(BANDUNG).holderGone(GRACE).dryRun(),
                        BlockedOnHuman.WRITES),
                arguments(
                        "the holder's database stays down, and nobody could take over",
                        in(JAKARTA)
                                .observation(Given.down(Duration.ofSeconds(60)))
                                .without(BANDUNG)
                                .without(SURABAYA),
                        BlockedOnHuman.WRITES));
    }

    static Stream<Arguments> whatStopsNothing() {
        return Stream.of(
                arguments("a standby follows", in(BANDUNG), BlockedOnHuman.NOTHING),
                arguments(
                        "a quorum that is silent is told by itself", in(BANDUNG).quorumLost(), BlockedOnHuman.NOTHING),
                arguments(
                        "the holder's database has its chance",
                        in(JAKARTA).observation(Given.down(Duration.ofSeconds(5))),
                        BlockedOnHuman.NOTHING),
                arguments(
                        "a paused policy keeps a planned move waiting while its primary writes",
                        in(JAKARTA).requested(BANDUNG, "move-1").paused(),
                        BlockedOnHuman.NOTHING),
                arguments(
                        "a switchover waits for its target",
                        in(JAKARTA).requested(BANDUNG, "move-1").without(BANDUNG),
                        BlockedOnHuman.NOTHING),
                arguments(
                        "a new estate waits for a city",
                        in(JAKARTA).neverAdopted().without(SURABAYA),
                        BlockedOnHuman.GUARD),
                arguments(
                        "a new estate is tried in a dry run",
                        in(JAKARTA).neverAdopted().without(SURABAYA).dryRun(),
                        BlockedOnHuman.NOTHING),
                arguments(
                        "a dry run would take on a new estate",
                        in(JAKARTA).neverAdopted().dryRun(),
                        BlockedOnHuman.NOTHING));
    }
}
