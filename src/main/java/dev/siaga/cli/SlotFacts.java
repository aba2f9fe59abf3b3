package dev.siaga.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.siaga.adapter.patroni.Upkeep;
import dev.siaga.cli.doctor.Facts;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What Patroni's configuration says of the slots that it keeps whether anybody reads from them or not. */
final class SlotFacts {
    private SlotFacts() {}

    static Facts.Slots of(JsonNode config) {
        Set<String> kept = new HashSet<>();
        Set<String> everywhere = new HashSet<>();
        section(config).properties().forEach(slot -> {
            if (!Upkeep.isLogical(slot.getValue())) {
                kept.add(slot.getKey());
                if (!slot.getValue().path("cluster_type").asText().equals("primary")) {
                    everywhere.add(slot.getKey());
                }
            }
        });
        String most = config.path("postgresql")
                .path("parameters")
                .path("max_slot_wal_keep_size")
                .asText("-1");
        return new Facts.Slots(Set.copyOf(kept), Set.copyOf(everywhere), !most.startsWith("-"), logical(config));
    }

    private static Optional<List<String>> logical(JsonNode config) {
        List<String> permanent = section(config)
                .propertyStream()
                .filter(slot -> Upkeep.isLogical(slot.getValue()))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
        return Optional.of(permanent)
                .filter(_ -> !permanent.isEmpty()
                        || config.at("/postgresql/parameters/wal_level")
                                .asText()
                                .equals("logical"));
    }

    private static JsonNode section(JsonNode config) {
        return config.path(Upkeep.sectionOfSlots(config));
    }
}
