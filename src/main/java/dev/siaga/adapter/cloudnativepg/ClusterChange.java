package dev.siaga.adapter.cloudnativepg;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** A change of a Cluster's spec. */
public sealed interface ClusterChange {
    /**
     * Also switches reconciliation off. Until the instance has left recovery, CloudNativePG's operator sees a primary
     * cluster without a primary, and would fail over to a replica that has as much WAL and an earlier name.
     */
    record Promote() implements ClusterChange {}

    /** Only switches reconciliation off, for the same reason, when a Cluster is primary already. */
    record Pause() implements ClusterChange {}

    /** Only switches reconciliation on again after a promotion. Every other change does that too. */
    record Resume() implements ClusterChange {}

    record Follow(String entry) implements ClusterChange {}

    /**
     * Follows the entry that leads nowhere.
     *
     * @param marker a new value each time. PostgreSQL shows it once the instance has applied this change, and not only an earlier one
     */
    record Disconnect(String entry, String marker) implements ClusterChange {
        public static final String MARKER = "siaga.disconnected";
    }

    /** @param names as {@code synchronous_standby_names} has them; empty if commits are to wait for nobody */
    record SyncStandbys(Optional<String> names) implements ClusterChange {
        private static final Pattern NUMBER = Pattern.compile("\\d+");
        private static final Pattern NAME = Pattern.compile("\"([^\"]+)\"");

        private void write(ObjectNode patch) {
            patch.withObject("/metadata/annotations")
                    .put(ClusterState.OWN_SYNCHRONOUS, names.isPresent() ? "true" : null);
            if (names.isEmpty()) {
                patch.withObject("/spec/postgresql").putNull("synchronous");
                return;
            }
            List<String> standbys = NAME.matcher(names.get())
                    .results()
                    .map(found -> found.group(1))
                    .toList();
            ObjectNode synchronous = patch.withObject("/spec/postgresql/synchronous")
                    .put("method", "any")
                    .put(
                            "number",
                            Integer.parseInt(NUMBER.matcher(names.get())
                                    .results()
                                    .findFirst()
                                    .orElseThrow()
                                    .group()))
                    .put("dataDurability", "required")
                    .put("maxStandbyNamesFromCluster", 0);
            standbys.forEach(synchronous.putArray("standbyNamesPre")::add);
        }
    }

    /** As a JSON merge patch. */
    default ObjectNode patch(ClusterState cluster) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        if (cluster.promoting()) {
            patch.withObject("/metadata/annotations")
                    .putNull(ClusterState.PROMOTING)
                    .putNull(ClusterState.RECONCILIATION);
        }
        switch (this) {
            case Promote _ -> {
                role(patch, cluster.self());
                pause(patch);
            }
            case Pause _ -> pause(patch);
            case Resume _ -> {}
            case Follow(String entry) -> {
                role(patch, entry).put("source", entry);
                if (cluster.baseBackup()) {
                    // A clone that is under way must not go on trying the old primary.
                    patch.withObject("/spec/bootstrap/pg_basebackup").put("source", entry);
                }
            }
            case Disconnect(String entry, String marker) -> {
                role(patch, entry).put("source", entry);
                patch.withObject("/spec/postgresql/parameters").put(Disconnect.MARKER, marker);
            }
            case SyncStandbys standbys -> standbys.write(patch);
        }
        return patch;
    }

    private static void pause(ObjectNode patch) {
        patch.withObject("/metadata/annotations")
                .put(ClusterState.PROMOTING, "true")
                .put(ClusterState.RECONCILIATION, "disabled");
    }

    /** A promotion token that is left from a manual switchover would make the Cluster unrecoverable. */
    private static ObjectNode role(ObjectNode patch, String primary) {
        return patch.withObject("/spec/replica")
                .putNull("enabled")
                .putNull("promotionToken")
                .put("primary", primary);
    }
}
