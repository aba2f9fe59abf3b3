package dev.siaga.adapter.patroni;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The settings that must be at least as high on a standby as on its primary. Patroni takes them only from its dynamic configuration. */
public final class StandbyLimits {
    private static final Map<String, String> DEFAULTS = Map.of(
            "max_connections", "100",
            "max_locks_per_transaction", "64",
            "max_prepared_transactions", "0",
            "max_wal_senders", "10",
            "max_worker_processes", "8");

    private StandbyLimits() {}

    /** What this configuration asks for, or else Patroni's default. */
    public static SortedMap<String, String> of(JsonNode configuration) {
        JsonNode parameters = configuration.at("/postgresql/parameters");
        SortedMap<String, String> limits = new TreeMap<>(DEFAULTS);
        limits.replaceAll((name, usual) ->
                parameters.hasNonNull(name) ? parameters.get(name).asText() : usual);
        return limits;
    }
}
