package dev.siaga.adapter.patroni;

import com.fasterxml.jackson.databind.JsonNode;
import dev.siaga.adapter.wire.Fields;
import dev.siaga.adapter.wire.MalformedAnswer;
import java.util.Optional;

/** What Patroni's dynamic configuration says of the guard scripts. What can't be read counts as not set. */
public final class GuardSettings {
    private GuardSettings() {}

    /** Whether Patroni's dynamic configuration has the guard run in the place of pg_rewind. */
    public static boolean configured(byte[] config) {
        return json(config)
                .filter(tree -> tree.path("postgresql")
                        .path("bin_name")
                        .path("pg_rewind")
                        .asText()
                        .contains("guard-rewind"))
                .isPresent();
    }

    /** Whether Patroni's dynamic configuration has the guards wait before a rewind. */
    public static boolean paused(byte[] config) {
        return json(config)
                .filter(tree -> tree.path(ConfigPatch.PAUSED).asBoolean())
                .isPresent();
    }

    /** With this setting, a Patroni that can't rewind a diverged member deletes its data, and runs no guard. */
    public static boolean deletesUnguarded(byte[] config) {
        return json(config)
                .map(tree -> tree.at("/postgresql/remove_data_directory_on_diverged_timelines"))
                // Patroni takes every text for true, also "off".
                .filter(setting -> setting.isTextual() ? !setting.asText().isEmpty() : setting.asBoolean())
                .isPresent();
    }

    private static Optional<JsonNode> json(byte[] text) {
        try {
            return Optional.of(Fields.tree(text));
        } catch (MalformedAnswer _) {
            return Optional.empty();
        }
    }
}
