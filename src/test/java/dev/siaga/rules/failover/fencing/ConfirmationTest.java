package dev.siaga.rules.failover.fencing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.rules.failover.FailoverDecider;
import dev.siaga.rules.failover.Given;
import dev.siaga.rules.failover.model.FailoverConditions;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.report.BlockedOnHuman;
import dev.siaga.rules.failover.report.Forecast;
import dev.siaga.simulation.Altered;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Jakarta held epoch 1 with a paused Patroni, and has been gone for an hour. */
class ConfirmationTest {
    private final Given bandung = Given.in(Given.BANDUNG)
            .record(Given.record(1, Given.JAKARTA)
                    .with(new FailoverConditions(Optional.of("Patroni is paused"), Lsn.ZERO, false)))
            .holderGone(Duration.ofHours(1));

    @Test
    void the_failover_waits_and_names_the_command() {
        FailoverDecision decision = bandung.decision();

        assertEquals(Reason.FENCE_UNCONFIRMED, decision.reason());
        assertTrue(decision.message().endsWith("run kubectl siaga confirm-stopped jakarta"), decision.message());
        assertEquals(BlockedOnHuman.WRITES_BY_POLICY, BlockedOnHuman.of(bandung.snapshot(), decision));
    }

    @Test
    void so_it_does_when_the_policy_accepts_any_loss() {
        assertEquals(
                Reason.FENCE_UNCONFIRMED, bandung.promotingOnBreach().decision().reason());
    }

    @Test
    void only_the_confirmation_of_that_epoch_counts() {
        assertEquals(Reason.FENCE_CONFIRMED, confirming(1).reason());
        assertEquals(Reason.FENCE_UNCONFIRMED, confirming(2).reason());
    }

    @Test
    void the_report_of_the_old_city_is_enough() {
        assertNotEquals(
                Reason.FENCE_UNCONFIRMED,
                bandung.heartbeat(Given.fenced(Given.JAKARTA, 1)).decision().reason());
    }

    @Test
    void the_forecast_promises_no_failover() {
        Forecast forecast = Forecast.of(bandung.snapshot()).getFirst();

        assertEquals(
                List.of(Optional.empty(), Reason.FENCE_UNCONFIRMED), List.of(forecast.successor(), forecast.reason()));
    }

    private FailoverDecision confirming(long epoch) {
        return FailoverDecider.decide(
                new Altered(bandung.snapshot()).confirmingStopOf(epoch).snapshot());
    }
}
