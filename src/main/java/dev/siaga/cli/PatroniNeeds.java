package dev.siaga.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.siaga.adapter.patroni.GuardSettings;
import dev.siaga.adapter.patroni.Upkeep;
import dev.siaga.cli.doctor.Facts;
import dev.siaga.rules.failover.model.Timing;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * What one city's dynamic configuration of Patroni must have for an estate. The operator keeps only the slots, and only after the dry run.
 *
 * @param slots those that this city keeps for the others
 * @param stream how a standby city streams from the primary city
 * @param timing the slowest that is wanted, if the timeouts may be changed
 * @param fast whether PostgreSQL gets the timeouts of the fast profile
 */
record PatroniNeeds(Set<String> slots, Optional<Stream> stream, Optional<Timing.LockTiming> timing, boolean fast) {
    private static final String STANDBY = "standby_cluster";
    private static final String PARAMETERS = "/postgresql/parameters";

    /** @param slot the one that the city at this host keeps for this one */
    record Stream(String host, String slot) {}

    /** A merge patch of the configuration. It is empty if nothing is missing. */
    ObjectNode missingIn(JsonNode config) {
        byte[] bytes = config.toString().getBytes(StandardCharsets.UTF_8);
        Facts.Settings settings = PatroniObjects.settings(config.toString());
        ObjectNode change = slots(config, bytes);
        if (!settings.rewinds()) {
            change.withObject("/postgresql").put("use_pg_rewind", true);
        }
        if (!settings.logsHints()) {
            change.withObject(PARAMETERS).put("wal_log_hints", "on");
        }
        if (GuardSettings.deletesUnguarded(bytes)) {
            change.withObject("/postgresql").put("remove_data_directory_on_diverged_timelines", false);
        }
        // A slot that nobody reads would hold the primary's WAL for as long as the dry run lasts.
        stream.filter(from -> config.path(STANDBY).path("host").asText().equals(from.host())
                        && config.path(STANDBY)
                                .path("primary_slot_name")
                                .asText("")
                                .isEmpty())
                .ifPresent(from -> change.putObject(STANDBY).put("primary_slot_name", from.slot()));
        timing.ifPresent(most -> {
            lower(change, "ttl", settings.timing().ttl(), most.ttl());
            lower(change, "loop_wait", settings.timing().loopWait(), most.loopWait());
            lower(change, "retry_timeout", settings.timing().retryTimeout(), most.retryTimeout());
        });
        if (fast) {
            unlessSet(change, config, "wal_retrieve_retry_interval", "200ms");
            unlessSet(change, config, "wal_receiver_timeout", "5s");
            unlessSet(change, config, "wal_sender_timeout", "5s");
        }
        return change;
    }

    /** What the operator would change, but no slot is removed in a dry run. */
    private ObjectNode slots(JsonNode config, byte[] bytes) {
        ObjectNode change = Upkeep.of(bytes, slots, Optional::empty)
                .map(Upkeep::document)
                .orElseGet(JsonNodeFactory.instance::objectNode);
        String section = Upkeep.sectionOfSlots(config);
        if (change.get(section) instanceof ObjectNode changed
                && changed.removeNulls().isEmpty()) {
            change.remove(section);
        }
        return change;
    }

    private static void lower(ObjectNode change, String name, Duration actual, Duration most) {
        if (actual.compareTo(most) > 0) {
            change.put(name, Math.toIntExact(most.toSeconds()));
        }
    }

    private static void unlessSet(ObjectNode change, JsonNode config, String parameter, String value) {
        if (!config.at(PARAMETERS).hasNonNull(parameter)) {
            change.withObject(PARAMETERS).put(parameter, value);
        }
    }
}
