package dev.siaga.traffic;

import dev.siaga.estate.TrafficPlan;
import dev.siaga.rules.traffic.Origin;
import dev.siaga.rules.traffic.Room;
import dev.siaga.rules.traffic.RoomSight;
import dev.siaga.rules.watch.Finding;
import dev.siaga.rules.watch.Reason;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Whether the users who come to a service find enough instances, for a human to read. */
final class RoomFinding {
    private RoomFinding() {}

    /**
     * One service.
     *
     * @param reset whether somebody keeps setting the floor back
     * @param homeless what the scheduler says of instances that find no Node
     */
    static Finding of(TrafficPlan.Service service, RoomSight sight, boolean reset, Optional<String> homeless) {
        Room room = sight.room();
        String name = service.name();
        int needed = room.needed(sight.coming());
        if (!sight.expects() || needed == 0) {
            return new Finding(Reason.ENOUGH_REPLICAS, name + ": nobody comes from elsewhere");
        }
        String why = "%s needs %d replicas for %.0f requests/s%s".formatted(name, needed, sight.coming(), from(sight));
        if (room.readyFor(sight.coming()) && needed <= room.most()) {
            return new Finding(Reason.ENOUGH_REPLICAS, "%s: %d are ready".formatted(why, room.ready()));
        }
        if (homeless.isPresent()) {
            return new Finding(
                    Reason.NO_NODE,
                    "%s, %d are ready, and others find no Node: %s".formatted(why, room.ready(), homeless.get()));
        }
        TrafficPlan.Scale scale = service.scale().orElseThrow();
        if (reset) {
            return new Finding(
                    Reason.FLOOR_RESET,
                    "%s, but somebody keeps resetting %s of %s: let GitOps ignore that field"
                            .formatted(why, ScaledObjects.field(scale), scale));
        }
        return needed > room.most()
                ? new Finding(
                        Reason.TOO_FEW_REPLICAS,
                        "%s, and %s may have %d: raise maxReplicas".formatted(why, scale, room.most()))
                : new Finding(Reason.SCALING, "%s: %d are ready".formatted(why, room.ready()));
    }

    /** It is said at all times, so that nobody learns it during a failover. */
    static Finding ownedByKeda(TrafficPlan.Service service, String scaledObject) {
        return new Finding(
                Reason.OWNED_BY_KEDA,
                "KEDA owns the autoscaler of %s and undoes what Siaga sets: raise minReplicaCount of the ScaledObject %s to what a failover needs, and remove scale from the service"
                        .formatted(service.name(), scaledObject));
    }

    private static String from(RoomSight sight) {
        return sight.guests().isEmpty()
                ? ""
                : sight.guests().stream()
                        .map(Origin::city)
                        .collect(Collectors.joining(" and ", ", with the users of ", ""));
    }

    /** The worst of them, with all that is alike. Empty where no service says what scales it. */
    static Optional<Finding> worst(List<Finding> all) {
        return all.stream()
                .max(Comparator.comparing(Finding::verdict))
                .map(worst -> new Finding(
                        worst.reason(),
                        all.stream()
                                .filter(one -> one.reason() == worst.reason())
                                .map(Finding::message)
                                .collect(Collectors.joining("; "))));
    }

    /** What the scheduler says of the first of these Pods that it finds no Node for. */
    static Optional<String> homeless(List<Pod> pods) {
        return pods.stream()
                .filter(pod -> pod.getStatus() != null)
                .flatMap(pod ->
                        Stream.ofNullable(pod.getStatus().getConditions()).flatMap(List::stream))
                .filter(condition -> condition.getType().equals("PodScheduled")
                        && condition.getStatus().equals("False")
                        && condition.getMessage() != null)
                .map(condition -> condition.getMessage())
                .findFirst();
    }
}
