package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.siaga.api.v1alpha1.FailoverPolicyStatus.Move;
import dev.siaga.lab.City;
import dev.siaga.lab.Layout;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each outage has a row in the history, with about the time that a client's ledger shows. */
@Tag("slow")
class OutageHistoryIT extends WaitingCommitsScenario {
    /** Polls are up to 4 s apart, and a client needs a moment to connect again. */
    private static final double TOLERANCE_SECONDS = 5;

    @Override
    Layout layout() {
        return super.layout().withDefaultPolicy();
    }

    @Test
    @Order(1)
    @Fault("history-local-switchover")
    void a_switchover_by_patroni_has_a_row_whose_loss_is_unknown() throws Exception {
        var leader = running().estate().awaitPrimary();
        var replica = running().estate().members(old()).stream()
                .filter(member -> !member.equals(leader))
                .findFirst()
                .orElseThrow();

        PatroniRest.switchover(leader, replica.pod());

        Move row = timedLikeTheClientOf(old(), "history-local-switchover");
        assertEquals("LocalFailover", row.reason());
        assertNull(row.lostBytes());
    }

    @Test
    @Order(2)
    @Fault("history-pod-deleted")
    void a_deleted_primary_pod_has_a_row() {
        var leader = running().estate().awaitPrimary();

        client(old())
                .pods()
                .inNamespace(Estate.NAMESPACE)
                .withName(leader.pod())
                .delete();

        timedLikeTheClientOf(old(), "history-pod-deleted");
    }

    @Test
    @Order(3)
    @Fault("history-postgres-frozen")
    void a_frozen_postgresql_has_a_row() {
        var leader = running().estate().awaitPrimary();

        lab().stopProgram(old().name(), Estate.NAMESPACE, leader.pod(), "postgres");

        timedLikeTheClientOf(old(), "history-postgres-frozen");
    }

    @Test
    @Order(4)
    @Fault("history-synchronous-power-cut")
    void a_synchronous_failover_lasts_until_commits_are_acknowledged_and_its_loss_is_measured() {
        running().commitsWait(true);

        lab().powerCut(old().name());

        City next = takenOver("history-synchronous-power-cut");
        Move row = timedLikeTheClientOf(next, "history-synchronous-power-cut");
        running().settle();
        running()
                .until(
                        "the old primary's report",
                        PATIENCE,
                        () -> History.moves(status(next)).stream()
                                .anyMatch(move -> move.epoch().equals(row.epoch()) && move.lostBytes() != null));
    }

    private Move timedLikeTheClientOf(City city, String scenario) {
        running().until("a row of the history", PATIENCE, () -> longest(city).isPresent());
        running().awaitWrites(List.of(city), PATIENCE);
        Move row = longest(city).orElseThrow();
        Duration ledger =
                running().judges().journal(city).since(begun().minusSeconds(1)).longestOutage();
        double seconds = ledger.toMillis() / 1000.0;
        running()
                .judges()
                .tell("%s reason=%s history_s=%s outage_s=%.1f"
                        .formatted(scenario, row.reason(), row.rtoSeconds(), seconds));
        assertNotNull(row.rtoSeconds(), row::toString);
        assertEquals(seconds, row.rtoSeconds(), TOLERANCE_SECONDS, row::toString);
        return row;
    }

    /** Of the outages that have ended in this scenario. */
    private Optional<Move> longest(City city) {
        return status(city).stream()
                .flatMap(status -> status.history().stream())
                .filter(row -> row.completedAt() != null
                        && Instant.parse(row.completedAt()).isAfter(begun()))
                .max(Comparator.comparing(Move::rtoSeconds, Comparator.nullsFirst(Comparator.naturalOrder())));
    }
}
