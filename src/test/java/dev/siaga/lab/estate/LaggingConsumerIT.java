package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.api.v1alpha1.CityCluster;
import dev.siaga.api.v1alpha1.CityClusterStatus;
import dev.siaga.lab.City;
import dev.siaga.lab.Layout;
import dev.siaga.lab.client.LaggingConsumer;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Somebody receives the primary's changes and doesn't apply them: a logical consumer, or a standby whose replay is delayed. */
@Tag("slow")
class LaggingConsumerIT extends FaultScenario {
    /** As for any other switchover on a busy machine. */
    private static final Duration OUTAGE = Duration.ofSeconds(20);

    private static final Duration RTO = Duration.ofSeconds(60);
    private static final String DELAY = "{\"postgresql\": {\"recovery_conf\": {\"recovery_min_apply_delay\": %s}}}";

    @Override
    Layout layout() {
        return super.layout().withDefaultPolicy();
    }

    @Test
    @Order(1)
    @Fault("lagging-consumer")
    void a_switchover_ends_a_lagging_consumer_also_that_of_a_superuser() throws Exception {
        var to = others().getFirst();
        var primary = running().estate().awaitPrimary();
        try (var _ = consumer(primary, "debezium", "postgres", "lab-superuser")) {
            running().policies().askToMoveWithSlotLoss(to, "consumed");
            running().awaitWhole(to, PATIENCE);
            running().awaitWrites(City.ALL, PATIENCE);
        }
        var outage = report("lagging-consumer");

        assertTrue(outage.compareTo(OUTAGE) < 0, "writes were impossible for " + outage);
        assertEquals(1, moves());
    }

    /** A frozen walsender doesn't end when the agent tells it to. */
    @Test
    @Order(2)
    @Fault("demotion-held-up")
    void a_consumer_that_cannot_be_ended_costs_a_bounded_outage_and_no_row() throws Exception {
        var primary = running().estate().awaitPrimary();
        try (var _ = consumer(primary, "debezium", "postgres", "lab-superuser")) {
            String sender =
                    Superuser.ask(primary, "SELECT pid FROM pg_stat_replication WHERE application_name = 'debezium'");
            lab().runInPod(old().name(), Estate.NAMESPACE, primary.pod(), "kill -STOP " + sender);
            running().policies().askToMoveWithSlotLoss(others().getFirst(), "held-up");
            running().until("a new epoch", PATIENCE, () -> running().policies().epoch() > epochBefore());
            running().awaitWrites(City.ALL, PATIENCE);
        }
        running().settle();
        var outage = report("demotion-held-up");

        assertTrue(outage.compareTo(RTO) < 0, "writes were impossible for " + outage);
        assertFalse(announces(old(), "SwitchoverCalledOff"), "the old primary was said to go on");
    }

    /** Patroni would end a pause of the replay in its next loop. */
    @Test
    @Order(3)
    @Fault("replay-delayed")
    void a_city_whose_replay_is_delayed_is_shown_as_lagging_and_is_not_read() throws Exception {
        var delayed = others().getFirst();
        var members = running().estate().members(delayed);
        configure(delayed, DELAY.formatted("\"1h\""));
        try {
            running()
                    .until(
                            "the level to say so",
                            PATIENCE,
                            () -> status(old()).orElseThrow().levelReasons().stream()
                                    .anyMatch(reason -> reason.contains("replay of a standby in " + delayed)));
            running()
                    .until(
                            "the condition to say so",
                            PATIENCE,
                            () -> shown(delayed).conditions().stream()
                                    .anyMatch(condition -> condition.getReason().equals("ReplayBehind")));
            running().until("its readers to be led elsewhere", PATIENCE, () -> {
                var led = running().estate().led(delayed, "orders-ro");
                return !led.isEmpty()
                        && members.stream().map(DatabaseMember::ip).noneMatch(led::contains);
            });
            var shown = shown(delayed);
            running()
                    .judges()
                    .tell("replay-delayed lag_bytes=%d lag_s=%d".formatted(shown.lagBytes(), shown.lagSeconds()));
            assertTrue(shown.lagBytes() > 0 && shown.lagSeconds() > 10, shown::toString);
        } finally {
            configure(delayed, DELAY.formatted("null"));
        }
        running()
                .until(
                        "its lag to end",
                        PATIENCE,
                        () -> shown(delayed).conditions().stream()
                                .anyMatch(condition -> condition.getReason().equals("WithinRecoveryPoint")));
        assertNothingMoved();
    }

    private LaggingConsumer consumer(DatabaseMember primary, String name, String user, String password) {
        var consumer = LaggingConsumer.start(primary.address() + "/orders", name, user, password);
        // Some seconds of changes: Siaga has polled the primary since.
        running().until("the consumer to read", PATIENCE, () -> consumer.changes() > 1000);
        return consumer;
    }

    private Duration report(String name) throws SQLException {
        var outage = longestOutage(begun());
        var lost = lost();
        running().judges().tell("%s outage_s=%.1f lost_rows=%d".formatted(name, Verdict.seconds(outage), lost.size()));
        running().policies().withdrawMove();
        assertEquals(List.of(), lost);
        return outage;
    }

    /** A city as the primary city shows it. */
    private CityClusterStatus shown(City city) {
        return client(old())
                .resources(CityCluster.class)
                .inNamespace(Estate.NAMESPACE)
                .withName(city.name())
                .get()
                .getStatus();
    }
}
