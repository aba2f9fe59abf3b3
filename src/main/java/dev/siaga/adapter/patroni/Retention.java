package dev.siaga.adapter.patroni;

import com.fasterxml.jackson.databind.JsonNode;
import dev.siaga.adapter.wire.Fields;
import dev.siaga.adapter.wire.MalformedAnswer;
import dev.siaga.rules.failover.model.Lsn;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How much WAL the leader of a cluster keeps for others, as Patroni notes it in Kubernetes.
 *
 * @param from where the oldest segment begins that a slot or {@code wal_keep_size} holds; empty where that isn't known
 * @param delayed whether the configuration has members replay late: after a restart they receive nothing for as long
 */
public record Retention(Optional<Lsn> from, boolean delayed) {
    private static final long MB = 1L << 20;

    /** As PostgreSQL is usually made. Patroni assumes it too. */
    public static final long SEGMENT = 16 * MB;

    /** Patroni's default, which it also takes instead of less than a segment. */
    private static final long KEPT = 128 * MB;

    private static final int LONGEST_NAME = 63;
    private static final Pattern SIZE = Pattern.compile("\\s*([1-9]\\d{0,11}(?:\\.\\d+)?|0)\\s*(|B|kB|MB|GB|TB)\\s*");
    private static final Map<String, Long> UNITS =
            Map.of("", MB, "B", 1L, "kB", 1L << 10, "MB", MB, "GB", 1L << 30, "TB", 1L << 40);

    /**
     * Empty if either text can't be read.
     *
     * @param slots the annotation of that name on Patroni's lock: where each of the leader's slots stands
     */
    public static Optional<Retention> of(byte[] config, Optional<String> slots, String leader) {
        try {
            JsonNode settings = Fields.tree(config);
            Optional<JsonNode> positions = slots.map(text -> Fields.tree(text.getBytes(StandardCharsets.UTF_8)));
            return Optional.of(new Retention(
                    kept(settings.path("postgresql").path("parameters"))
                            .flatMap(kept -> positions.flatMap(all -> from(all, leader, kept))),
                    settings.findValues("recovery_min_apply_delay").stream()
                            .anyMatch(
                                    delay -> !delay.isNull() && !delay.asText().equals("0"))));
        } catch (MalformedAnswer _) {
            return Optional.empty();
        }
    }

    /**
     * Under its own name the leader tells how far it is. Without that entry, as with {@code member_slots_ttl: 0}, it
     * leaves out the slots of its members too. A slot that has lost its WAL has no position.
     */
    private static Optional<Lsn> from(JsonNode slots, String leader, long kept) {
        JsonNode own = slots.path(slotOf(leader));
        if (!own.isIntegralNumber()) {
            return Optional.empty();
        }
        long oldest = own.longValue() - kept;
        for (JsonNode slot : slots) {
            oldest = slot.isNull() ? oldest : Math.min(oldest, slot.asLong(0));
        }
        return Optional.of(new Lsn(Math.max(0, oldest - oldest % SEGMENT)));
    }

    private static String slotOf(String pod) {
        String name = pod.replace('-', '_').replace('.', '_');
        return name.substring(0, Math.min(name.length(), LONGEST_NAME));
    }

    /** Patroni turns each of the two settings into the other, by PostgreSQL's version. */
    private static Optional<Long> kept(JsonNode parameters) {
        return size(parameters.path("wal_keep_size"), 1)
                .flatMap(size -> size(parameters.path("wal_keep_segments"), SEGMENT / MB)
                        .map(segments -> Math.max(size, segments)))
                .map(most -> most < SEGMENT ? KEPT : most);
    }

    private static Optional<Long> size(JsonNode setting, long times) {
        if (setting.isMissingNode() || setting.isNull()) {
            return Optional.of(0L);
        }
        return Optional.of(SIZE.matcher(setting.asText()))
                .filter(Matcher::matches)
                .map(size -> (long) (Double.parseDouble(size.group(1)) * UNITS.get(size.group(2)) * times));
    }
}
