package dev.siaga.rules.failover.standby;

import static dev.siaga.rules.failover.Given.BANDUNG;
import static dev.siaga.rules.failover.Given.JAKARTA;
import static dev.siaga.rules.failover.Given.NOW;
import static dev.siaga.rules.failover.Given.SURABAYA;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.rules.failover.FailoverDecider;
import dev.siaga.rules.failover.Given;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.StartHistory;
import dev.siaga.simulation.Altered;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BrokenMemberTest {
    private static final Duration RTO = Given.TIMING.recoveryTime();
    private static final Instant MOVED = NOW.minus(Duration.ofHours(2));
    private static final StartHistory BROKEN = starts(Optional.of(MOVED), RTO, Optional.empty());

    @Test
    void aMemberThatHasNotStartedSinceTheMoveIsClonedInAnyCity() {
        assertEquals("Reinitialize", action(standby(), BROKEN));
        assertEquals("Reinitialize", action(primary(), BROKEN));
    }

    @Test
    void theDecisionNamesThatMemberAndWhy() {
        assertEquals(
                new FailoverDecision.Reinitialize(
                        "db-2",
                        Reason.START_FAILED,
                        "Patroni can't start db-2 since the primary moved: having it cloned again"),
                FailoverDecider.decide(
                        new Altered(standby().snapshot()).with(BROKEN).snapshot()));
    }

    @Test
    void patroniHasTheRecoveryTimeForStartingIt() {
        assertEquals("Hold", action(standby(), starts(Optional.of(MOVED), RTO.minusSeconds(1), Optional.empty())));
    }

    @Test
    void oneThatRanWellAfterTheMoveIsLeftToAHuman() {
        Instant settled = MOVED.plus(RTO);

        assertEquals("Reinitialize", action(standby(), starts(Optional.of(MOVED), RTO, Optional.of(settled))));
        assertEquals("Hold", action(standby(), starts(Optional.of(MOVED), RTO, Optional.of(settled.plusSeconds(1)))));
    }

    @Test
    void anOperatorThatStartedSinceBlamesTheMoveForAnHour() {
        StartHistory unseen = starts(Optional.empty(), RTO, Optional.empty());

        assertEquals("Reinitialize", action(standby().heldFor(Duration.ofMinutes(59)), unseen));
        assertEquals("Hold", action(standby().heldFor(Duration.ofMinutes(61)), unseen));
    }

    @Test
    void anAdoptionIsNoMove() {
        assertEquals("Hold", action(Given.in(BANDUNG), BROKEN));
    }

    @Test
    void nothingIsDeletedUnlessAnotherCityHasTheData() {
        assertEquals(
                "AwaitDiscard",
                action(standby().heartbeat(Given.heartbeat(JAKARTA, Heartbeat.Role.READ_ONLY, 1000)), BROKEN));
        assertEquals("AwaitDiscard", action(primary().without(BANDUNG), BROKEN), "Surabaya is yet to follow");
    }

    @Test
    void nothingIsDeletedInADryRunOrAPause() {
        var paused = new Observation.Settings(
                Given.PATRONI,
                true,
                false,
                Given.settings(Optional.of(JAKARTA)).standbyOf(),
                Duration.ZERO,
                Optional.empty());
        var seen =
                new Observation.Observed(NOW, Given.standbyOf(JAKARTA).members(), Optional.of(paused), Duration.ZERO);

        assertEquals("AwaitDiscard", action(standby().observation(seen), BROKEN));
        assertEquals("Hold", action(standby().dryRun(), BROKEN));
        assertEquals("AwaitDiscard", action(primary().paused(), BROKEN));
    }

    private static Given standby() {
        return Given.in(SURABAYA).holder(JAKARTA, 2).permit(new Permit.Standby(2));
    }

    private static Given primary() {
        var follows = new Heartbeat(
                BANDUNG,
                Heartbeat.Role.STANDBY,
                2,
                2,
                Optional.of(Given.SYSTEM),
                2,
                new Lsn(1000),
                2,
                Given.GRACE,
                0,
                2,
                Optional.empty());
        return Given.in(JAKARTA)
                .holder(JAKARTA, 2)
                .permit(new Permit.Primary(2, NOW.plusSeconds(5)))
                .heartbeat(follows);
    }

    private static StartHistory starts(Optional<Instant> turnedAt, Duration failing, Optional<Instant> ranAt) {
        return new StartHistory(
                turnedAt,
                List.of(new StartHistory.Failing("db-2", failing, ranAt)),
                Set.of("db-2"),
                Set.of(),
                Optional.empty(),
                Duration.ZERO);
    }

    private static String action(Given given, StartHistory starts) {
        return FailoverDecider.decide(new Altered(given.snapshot()).with(starts).snapshot())
                .action();
    }
}
