package dev.siaga.adapter.agent;

import com.fasterxml.jackson.databind.JsonNode;
import dev.siaga.adapter.wire.Fields;
import dev.siaga.adapter.wire.MalformedAnswer;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Storage;
import dev.siaga.rules.words.Shortened;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What the guards in a member's Pod report in its annotations. What can't be read counts as not reported. */
public final class GuardReport {
    /** Of the guards that this Siaga ships. From version 3 on they rewind only after a copy from which rows can be read, and from 4 on they wait in a pause. */
    public static final int VERSION = 4;

    /** The annotation of a Pod in which the guards have run, and the label of their ConfigMap. */
    public static final String GUARDS = "siaga.dev/guards";

    private static final String KEPT = "siaga.dev/kept-wal";
    private static final String WAITING = "siaga.dev/rewind-waits";
    public static final Set<String> ANNOTATIONS = Set.of(GUARDS, KEPT, WAITING);

    private static final Pattern KEEPING_VERSION = Pattern.compile("[3-9]|[1-9][0-9]+");
    private static final Pattern FORK = Pattern.compile("([0-9]{1,10}):([0-9A-F]{1,7})/([0-9A-F]{1,8})");
    private static final Pattern ID = Pattern.compile("[a-z0-9.-]{1,100}");
    private static final int LONGEST = 300;
    private static final int MOST = 8;

    /**
     * @param transactions empty unless the guard has read the WAL to its end
     * @param rows the changes in the tables that had most, in words
     */
    public record WalCopy(
            String folder,
            long forkTimeline,
            Lsn fork,
            long timeline,
            Instant createdAt,
            Instant expiresAt,
            Optional<Long> transactions,
            String rows,
            Optional<String> report) {}

    private GuardReport() {}

    public static boolean keepsCopy(Map<String, String> annotations) {
        return text(annotations, GUARDS)
                .filter(KEEPING_VERSION.asMatchPredicate())
                .isPresent();
    }

    public static Optional<Storage.WaitingRewind> waiting(String member, Map<String, String> annotations) {
        return json(annotations, WAITING)
                .filter(told -> ID.matcher(told.path("id").asText()).matches())
                .map(told -> new Storage.WaitingRewind(
                        member,
                        told.path("id").asText(),
                        cut(told.path("why").asText()),
                        instant(told.path("firstCommit")),
                        told.path("paused").asBoolean()));
    }

    private static Optional<Instant> instant(JsonNode text) {
        try {
            return Optional.of(Instant.parse(text.asText()));
        } catch (DateTimeParseException _) {
            return Optional.empty();
        }
    }

    public static List<WalCopy> copies(Map<String, String> annotations) {
        return json(annotations, KEPT).stream()
                .flatMap(told -> told.path("copies").valueStream())
                .limit(MOST)
                .flatMap(copy -> copy(copy).stream())
                .toList();
    }

    private static Optional<WalCopy> copy(JsonNode told) {
        Matcher fork = FORK.matcher(told.path("fork").asText());
        if (!fork.matches()) {
            return Optional.empty();
        }
        try {
            return Optional.of(new WalCopy(
                    cut(told.path("folder").asText()),
                    Long.parseLong(fork.group(1)),
                    new Lsn((Long.parseLong(fork.group(2), 16) << 32) + Long.parseLong(fork.group(3), 16)),
                    told.path("timeline").asLong(),
                    Instant.parse(told.path("createdAt").asText()),
                    Instant.parse(told.path("expiresAt").asText()),
                    Optional.of(told.path("transactions"))
                            .filter(JsonNode::isIntegralNumber)
                            .map(JsonNode::asLong),
                    rows(told.path("tables"), told.path("allRows").asBoolean()),
                    Optional.of(told.path("report").asText()).filter(ID.asMatchPredicate())));
        } catch (DateTimeParseException _) {
            return Optional.empty();
        }
    }

    private static String rows(JsonNode tables, boolean all) {
        if (tables.isEmpty()) {
            return all ? "no row was changed" : "the changed rows are unknown";
        }
        return cut(tables.valueStream()
                .map(table -> "%s (%s%d inserted, %d updated, %d deleted)"
                        .formatted(
                                table.path("name").asText(),
                                all ? "" : "at least ",
                                table.path("inserted").asLong(),
                                table.path("updated").asLong(),
                                table.path("deleted").asLong()))
                .collect(Collectors.joining(", ")));
    }

    private static String cut(String text) {
        return Shortened.to(LONGEST, text.replaceAll("\\p{Cc}", " "));
    }

    private static Optional<String> text(Map<String, String> annotations, String name) {
        return Optional.ofNullable(annotations).map(all -> all.get(name));
    }

    private static Optional<JsonNode> json(Map<String, String> annotations, String name) {
        return text(annotations, name).flatMap(text -> json(text.getBytes(StandardCharsets.UTF_8)));
    }

    private static Optional<JsonNode> json(byte[] text) {
        try {
            return Optional.of(Fields.tree(text));
        } catch (MalformedAnswer _) {
            return Optional.empty();
        }
    }
}
