package dev.siaga.adapter.cloudnativepg;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;

/** Where a Cluster archives its WAL. */
public final class WalArchive {
    /** On a Cluster that was cloned again: the archive that it had then. */
    public static final String BEFORE_CLONE = "siaga.dev/archive-before-clone";

    private WalArchive() {}

    /** The store and the folder in it; empty without an archive. */
    public static Optional<String> of(JsonNode cluster) {
        return cluster.at("/spec/plugins")
                .valueStream()
                .filter(plugin -> plugin.path("enabled").asBoolean(true)
                        && plugin.path("isWALArchiver").asBoolean())
                .findFirst()
                .map(plugin -> folder(cluster, plugin.path("parameters"), "barmanObjectName"))
                .or(() -> Optional.of(cluster.at("/spec/backup/barmanObjectStore"))
                        .filter(JsonNode::isObject)
                        .map(store -> folder(cluster, store, "destinationPath")));
    }

    private static String folder(JsonNode cluster, JsonNode settings, String store) {
        return settings.path(store).asText() + "/"
                + settings.path("serverName")
                        .asText(cluster.at("/metadata/name").asText());
    }

    /** What a human must do while the Cluster still has the archive from before its clone. */
    public static Optional<String> gap(JsonNode cluster) {
        return of(cluster)
                .filter(cluster.at("/metadata/annotations").path(BEFORE_CLONE).asText()::equals)
                .map(folder ->
                        "this city was cloned again, and still archives to %s. No earlier backup there can be recovered beyond the clone, and archiving may fail. Give the Cluster %s a new serverName, and then make a Backup"
                                .formatted(folder, cluster.at("/metadata/name").asText()));
    }
}
