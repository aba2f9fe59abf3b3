package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.api.v1alpha1.FailoverPolicyStatus;
import dev.siaga.api.v1alpha1.LogicalSlot;
import dev.siaga.lab.City;
import dev.siaga.lab.Layout;
import dev.siaga.lab.Patience;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Logical replication slots while the primary moves. */
@Tag("slow")
class ChangeCaptureIT extends FaultScenario {
    private static final String SLOT = "debezium";
    private static final String STALE =
            "SELECT count(*) FROM pg_replication_slots WHERE failover AND NOT synced AND pg_is_in_recovery()";

    @Override
    Layout layout() {
        return super.layout().withDefaultPolicy();
    }

    @Test
    @Order(1)
    @Fault("change-capture")
    void debezium_misses_no_row_through_a_switchover_a_power_cut_and_a_switchover_back() throws Exception {
        City second = others().getFirst();
        try (var debezium = new Debezium(running(), others().getLast())) {
            awaitCopies(old());
            switchOverInsideTheCity();
            switchOver(second, "captured");
            awaitCopies(second);

            Instant fault = Instant.now();
            lab().powerCut(second.name());
            Replacement.await(running(), second, fault, others().getLast(), PATIENCE);
            awaitCopies(running().settle());
            switchOver(second, "captured-back");

            Set<Long> rows = running().estate().rows();
            long last = Collections.max(rows);
            running()
                    .until(
                            "Debezium to read on",
                            PATIENCE,
                            () -> debezium.ids().stream().anyMatch(id -> id > last));
            Set<Long> captured = debezium.ids();
            Set<Long> kept = running().estate().rows();
            long missed = rows.stream().filter(id -> !captured.contains(id)).count();
            long phantoms = captured.stream().filter(id -> !kept.contains(id)).count();
            running()
                    .judges()
                    .tell("change-capture moves=%d rows=%d missed=%d captured_but_lost=%d"
                            .formatted(moves(), rows.size(), missed, phantoms));
            assertEquals(0, missed);
            assertEquals(0, phantoms);
            assertEquals(3, moves());
            for (City city : lab().everyCity()) {
                for (DatabaseMember member : running().estate().members(city)) {
                    assertEquals("0", Superuser.ask(member, STALE), member.pod());
                }
            }
        }
        running().policies().withdrawMove();
        DatabaseMember primary = running().estate().awaitPrimary();
        running()
                .until(
                        "its walsender to end",
                        PATIENCE,
                        () -> Superuser.ask(
                                        primary,
                                        "SELECT count(*) FROM pg_replication_slots WHERE slot_type = 'logical' AND active")
                                .equals("0"));
        Superuser.ask(primary, "SELECT pg_drop_replication_slot('%s')".formatted(SLOT));
        for (City city : lab().everyCity()) {
            for (DatabaseMember member : running().estate().members(city)) {
                running()
                        .until(
                                member.pod() + " to stop copying",
                                PATIENCE,
                                () -> Superuser.ask(
                                                member,
                                                "SELECT current_setting('sync_replication_slots') || current_setting('synchronized_standby_slots')")
                                        .equals("off"));
            }
        }
    }

    @Test
    @Order(2)
    @Fault("logical-slots")
    void a_slot_of_patronis_own_holds_a_switchover_up_and_is_missing_after_an_accepted_loss() throws Exception {
        City to = others().getFirst();
        for (City city : List.of(old(), to)) {
            configure(city, """
                    {"slots": {"own": {"type": "logical", "database": "orders", "plugin": "pgoutput"}}}""");
        }
        awaitSlot(old(), "own", slot -> slot.problem().contains("no failover slot"));
        Superuser.run(
                running().estate().awaitPrimary(),
                "orders",
                "SELECT pg_create_logical_replication_slot('plain', 'pgoutput')");

        running().policies().askToMove(to, "waits");
        running()
                .until(
                        "the switchover to wait for the slot",
                        PATIENCE,
                        () -> status(old())
                                .orElseThrow()
                                .lastDecision()
                                .message()
                                .contains("the logical slot own has unread changes"));
        assertNothingMoved();
        running().policies().askToMoveWithSlotLoss(to, "accepted");
        running().awaitWhole(to, PATIENCE);

        awaitSlot(old(), "own", slot -> slot.problem().contains("it was lost"));
        assertEquals(
                "0",
                Superuser.ask(
                        running().estate().awaitPrimary(),
                        "SELECT count(*) FROM pg_replication_slots WHERE slot_name IN ('own', 'plain')"));
        assertEquals(List.of(), lost());
        running().policies().withdrawMove();
        tell("logical-slots");
    }

    private void switchOverInsideTheCity() throws Exception {
        DatabaseMember primary = running().estate().awaitPrimary();
        DatabaseMember replica = running().estate().members(old()).stream()
                .filter(member -> !member.equals(primary))
                .findFirst()
                .orElseThrow();
        running()
                .until(
                        "the replica's copy",
                        PATIENCE,
                        () -> Superuser.ask(
                                        replica,
                                        "SELECT count(*) FROM pg_replication_slots WHERE synced AND NOT temporary")
                                .equals("1"));
        PatroniRest.switchover(primary, replica.pod());
        running()
                .until(
                        "the replica to be primary",
                        PATIENCE,
                        () -> running().estate().primary().equals(Optional.of(replica)));
        running().settle();
    }

    private void switchOver(City to, String id) {
        running().policies().askToMove(to, id);
        running().awaitWhole(to, PATIENCE);
        running().awaitWrites(lab().everyCity(), PATIENCE);
    }

    /** The status of the last primary may still say so, and names this city then. */
    private void awaitCopies(City primary) {
        Instant since = Instant.now();
        awaitSlot(
                primary,
                SLOT,
                slot -> slot.problem() == null && !slot.survivesIn().contains(primary.name()));
        System.out.printf(
                "the slot survives in both standby cities after %.1f s%n",
                Verdict.seconds(Duration.between(since, Instant.now())));
    }

    private void awaitSlot(City city, String name, Predicate<LogicalSlot> expected) {
        Supplier<List<LogicalSlot>> listed =
                () -> status(city).map(FailoverPolicyStatus::logicalSlots).orElse(List.of());
        Patience.until(
                "the status of the slot " + name,
                PATIENCE,
                () -> listed.get().stream()
                        .filter(slot -> slot.name().equals(name))
                        .anyMatch(expected),
                () -> ": " + listed.get());
    }
}
