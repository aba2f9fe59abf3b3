package dev.siaga.traffic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.estate.TrafficPlan;
import dev.siaga.rules.traffic.Origin;
import dev.siaga.rules.traffic.Room;
import dev.siaga.rules.traffic.RoomSight;
import dev.siaga.rules.watch.Finding;
import dev.siaga.rules.watch.Reason;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/** What is said of the room for users who come: two replicas are ready, and eight are needed. */
class RoomFindingTest {
    private static final TrafficPlan.Service API = new TrafficPlan.Service(
            "api",
            80,
            new TrafficPlan.Instances(Map.of("app", "api"), 8080),
            Optional.empty(),
            Optional.empty(),
            Optional.of(new TrafficPlan.Scale(
                    "HorizontalPodAutoscaler", Optional.empty(), "api", 200, OptionalInt.empty())));

    @Test
    void keda_is_reported_while_nobody_comes() {
        Finding worst = RoomFinding.worst(List.of(
                        new Finding(Reason.ENOUGH_REPLICAS, "fine"), RoomFinding.ownedByKeda(API, "orders-api")))
                .orElseThrow();

        assertEquals(Reason.OWNED_BY_KEDA, worst.reason());
        assertTrue(worst.message().contains("minReplicaCount of the ScaledObject orders-api"));
    }

    @Test
    void where_nobody_comes_all_is_well() {
        var alone =
                new RoomSight(new Room(2, 12, 200), OptionalDouble.of(400), false, OptionalDouble.empty(), List.of());

        assertEquals(
                new Finding(Reason.ENOUGH_REPLICAS, "api: nobody comes from elsewhere"),
                RoomFinding.of(API, alone, false, Optional.empty()));
    }

    @Test
    void it_is_said_who_comes_and_what_is_missing() {
        assertEquals(
                new Finding(
                        Reason.SCALING,
                        "api needs 8 replicas for 1600 requests/s, with the users of jakarta: 2 are ready"),
                found(2, 12, false, Optional.empty()));
        assertEquals(
                Reason.ENOUGH_REPLICAS, found(8, 12, false, Optional.empty()).reason());
        assertTrue(found(2, 5, false, Optional.empty()).message().endsWith("may have 5: raise maxReplicas"));
        assertEquals(
                Reason.TOO_FEW_REPLICAS, found(5, 5, false, Optional.empty()).reason());
        assertTrue(found(2, 12, true, Optional.empty()).message().contains("resetting spec.minReplicas"));
    }

    @Test
    void replicas_that_find_no_node_are_told_with_what_the_scheduler_misses() {
        var pending = new PodBuilder()
                .withNewStatus()
                .addNewCondition()
                .withType("PodScheduled")
                .withStatus("False")
                .withReason("Unschedulable")
                .withMessage("0/3 nodes are available: 3 Insufficient cpu.")
                .endCondition()
                .endStatus()
                .build();

        Finding found = found(2, 12, false, RoomFinding.homeless(List.of(new PodBuilder().build(), pending)));

        assertEquals(Reason.NO_NODE, found.reason());
        assertTrue(
                found.message().endsWith("find no Node: 0/3 nodes are available: 3 Insufficient cpu."),
                found.message());
    }

    @Test
    void of_several_services_the_worst_is_told() {
        Finding good = new Finding(Reason.ENOUGH_REPLICAS, "api: 8 are ready");
        Finding bad = new Finding(Reason.SCALING, "pay: 2 are ready");

        assertEquals(Optional.of(bad), RoomFinding.worst(List.of(good, bad)));
        assertEquals(Optional.empty(), RoomFinding.worst(List.of()));
    }

    private static Finding found(int ready, int most, boolean reset, Optional<String> homeless) {
        var jakarta = new Origin("jakarta", false, Optional.empty(), OptionalDouble.of(1200), List.of());
        return RoomFinding.of(
                API,
                new RoomSight(
                        new Room(ready, most, 200),
                        OptionalDouble.of(400),
                        false,
                        OptionalDouble.empty(),
                        List.of(jakarta)),
                reset,
                homeless);
    }
}
