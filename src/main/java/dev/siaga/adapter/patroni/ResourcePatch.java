package dev.siaga.adapter.patroni;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * A change of Patroni's configuration as a merge patch of the resource from which Percona's or Crunchy's operator writes that configuration. Whom a standby
 * cluster follows has fields of its own there; all else stands in {@code spec.patroni.dynamicConfiguration} under Patroni's names.
 */
public final class ResourcePatch {
    private static final String STANDBY = "standby_cluster";
    private static final String SLOT = "primary_slot_name";

    private ResourcePatch() {}

    public static ObjectNode of(ObjectNode change) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        change.properties().forEach(setting -> {
            if (setting.getKey().equals(STANDBY)) {
                follow(patch, setting.getValue());
            } else {
                dynamic(patch).set(setting.getKey(), setting.getValue());
            }
        });
        return patch;
    }

    /** {@code spec.standby} is never taken away: Percona's operator would leave the one that it has handed on before. */
    private static void follow(ObjectNode patch, JsonNode standby) {
        if (standby.isNull()) {
            patch.withObject("/spec/standby").put("enabled", false);
            // Their operators would copy what is left of it to Patroni, and the fence would take the city for a
            // standby.
            dynamic(patch).putNull(STANDBY);
            return;
        }
        if (standby.has("host")) {
            patch.withObject("/spec/standby")
                    .put("enabled", true)
                    .<ObjectNode>set("host", standby.get("host"))
                    .set("port", standby.get("port"));
        }
        if (standby.has(SLOT)) {
            String slot = standby.get(SLOT).asText(ConfigPatch.UNSET);
            ObjectNode section = dynamic(patch).putObject(STANDBY);
            if (slot.equals(ConfigPatch.UNSET)) {
                section.putNull(SLOT);
            } else {
                section.put(SLOT, slot);
            }
        }
    }

    private static ObjectNode dynamic(ObjectNode patch) {
        return patch.withObject("/spec/patroni/dynamicConfiguration");
    }
}
