package dev.siaga.lab.estate;

import dev.siaga.lab.Lab;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.sql.SQLException;
import java.util.List;

/**
 * The slots at the primary whose cities have power and don't stream with them. A city that returns streams without its
 * slot until a member leads there. Taking it again breaks the stream for a moment.
 */
final class UnusedSlots {
    private UnusedSlots() {}

    /** Their names, or why they aren't known. Empty when all are in use. */
    static List<String> at(Lab lab, DatabaseMember primary) {
        try {
            var active = Superuser.ask(
                    primary,
                    "SELECT array_to_string(ARRAY(SELECT slot_name FROM pg_replication_slots WHERE active), ' ')");
            return lab.powered().stream()
                    .filter(city -> !city.equals(primary.city()))
                    .flatMap(city -> new CityClusters(lab).slot(city).stream())
                    .filter(slot -> !List.of(active.split(" ")).contains(slot))
                    .toList();
        } catch (SQLException | KubernetesClientException e) {
            return List.of("unknown: " + e.getMessage());
        }
    }
}
