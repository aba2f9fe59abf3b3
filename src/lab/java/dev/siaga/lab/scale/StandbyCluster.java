package dev.siaga.lab.scale;

import com.fasterxml.jackson.databind.JsonNode;

/** An imitated Patroni cluster that follows Bandung. It does at once what it is told: follow another, or become primary. */
final class StandbyCluster {
    private volatile String upstream = """
            {"host": "10.20.254.10", "port": 5432, "primary_slot_name": "siaga_jakarta"}""";
    private volatile boolean promoted;

    void patch(JsonNode change) {
        JsonNode told = change.get("standby_cluster");
        if (told != null) {
            upstream = told.toString();
            promoted = told.isNull();
        }
    }

    boolean promoted() {
        return promoted;
    }

    /** Its part of the configuration, with a comma after it. */
    String configuration() {
        return promoted ? "" : "\"standby_cluster\": %s,".formatted(upstream);
    }
}
