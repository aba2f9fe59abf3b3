package dev.siaga.adapter.patroni;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.siaga.adapter.wire.Fields;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What has to be changed in a configuration so that the other cities can stream from here and this city's own members start, and nobody has to decide about.
 *
 * <p>A permanent slot holds the log until somebody has read it. Nobody reads from a standby city, so a slot there would hold all of its log for ever: each is
 * marked as one of a primary cluster, and Patroni makes it when it begins to promote, from the last restart point on.
 */
public record Upkeep(ObjectNode document) {
    private static final String STANDBY = "standby_cluster";
    private static final String SLOT = "primary_slot_name";
    private static final String SLOT_LIMIT = "max_slot_wal_keep_size";
    private static final String TYPE = "type";
    private static final String PHYSICAL = "physical";
    private static final String CLUSTER = "cluster_type";
    private static final String PRIMARY = "primary";

    /**
     * Empty when the configuration is as it should be.
     *
     * @param slots those that this city keeps for the others while it is primary
     * @param slotLimit the bytes of WAL that a slot may hold. It is asked only if the configuration has no limit; empty while that isn't known
     */
    public static Optional<Upkeep> of(byte[] configuration, Set<String> slots, Supplier<Optional<Long>> slotLimit) {
        return Optional.of(change(Fields.tree(configuration), slots, slotLimit))
                .filter(document -> !document.isEmpty())
                .map(Upkeep::new);
    }

    private static ObjectNode change(JsonNode configuration, Set<String> slots, Supplier<Optional<Long>> slotLimit) {
        ObjectNode document = JsonNodeFactory.instance.objectNode();
        // With a slot that is null Patroni can't write the recovery settings, and the member never starts.
        JsonNode standby = configuration.path(STANDBY);
        if (standby.has(SLOT) && standby.get(SLOT).isNull()) {
            document.putObject(STANDBY).put(SLOT, ConfigPatch.UNSET);
        }
        String section = sectionOfSlots(configuration);
        new TreeSet<>(slots)
                .forEach(slot -> change(configuration.path(section).path(slot))
                        .ifPresent(change -> document.withObject("/" + section).set(slot, change)));
        // A promotion would make them again at another position, and their consumers would skip changes without an
        // error.
        if (standby.isObject()) {
            configuration
                    .path(section)
                    .propertyStream()
                    .filter(slot -> isLogical(slot.getValue()))
                    .forEach(slot -> document.withObject("/" + section).putNull(slot.getKey()));
        }
        // Percona's and Crunchy's operators turn slots off unless they are told otherwise.
        if (!slots.isEmpty()
                && !configuration.path("postgresql").path("use_slots").asBoolean(true)) {
            document.withObject("/postgresql").put("use_slots", true);
        }
        // The guard scripts have no such hook, and Patroni promotes nobody if its hook fails.
        if (namesRemovedHook(configuration)) {
            document.withObject("/postgresql").putNull("pre_promote");
        }
        // By PostgreSQL's default, the slot of a city that stays away holds WAL until the disk is full.
        if (!slots.isEmpty() && !configuration.at("/postgresql/parameters").hasNonNull(SLOT_LIMIT)) {
            slotLimit
                    .get()
                    .ifPresent(bytes ->
                            document.withObject("/postgresql/parameters").put(SLOT_LIMIT, (bytes >> 20) + "MB"));
        }
        return document;
    }

    /** The samples of commit 202e1d7d wrote it into the dynamic configuration. */
    public static boolean namesRemovedHook(JsonNode configuration) {
        return configuration.at("/postgresql/pre_promote").asText().contains("guard-promotion.py");
    }

    /** Patroni goes by the first of these that isn't empty, and by no other. */
    public static String sectionOfSlots(JsonNode configuration) {
        return Stream.of("permanent_replication_slots", "permanent_slots")
                .filter(name -> !configuration.path(name).isEmpty())
                .findFirst()
                .orElse("slots");
    }

    private static Optional<ObjectNode> change(JsonNode slot) {
        ObjectNode wanted = JsonNodeFactory.instance.objectNode().put(CLUSTER, PRIMARY);
        if (!slot.isObject()) {
            return Optional.of(wanted.put(TYPE, PHYSICAL));
        }
        return !isLogical(slot) && !slot.path(CLUSTER).asText().equals(PRIMARY)
                ? Optional.of(wanted)
                : Optional.empty();
    }

    /** Patroni takes a slot with a database and a plugin for a logical one. */
    public static boolean isLogical(JsonNode slot) {
        return !slot.path(TYPE)
                .asText(slot.has("plugin") ? "logical" : PHYSICAL)
                .equals(PHYSICAL);
    }
}
