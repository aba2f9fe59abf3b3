package dev.siaga.adapter.patroni;

import dev.siaga.adapter.wire.Fields;
import dev.siaga.adapter.wire.MalformedAnswer;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;

/**
 * What a member wrote of itself in its last loop, as an annotation of its Pod.
 *
 * @param state of a standby how it is fed, such as {@code streaming}; else of its database, such as {@code running}
 * @param timeline of one that streams that of the stream; empty while its database isn't up
 */
public record MemberRecord(String state, OptionalLong timeline) {
    public static final String ANNOTATION = "status";
    private static final String PROMOTED = "promoted";
    private static final Set<String> STANDBY = Set.of("standby_leader", "replica");

    /**
     * Whether Patroni has told the member's database to become primary, and hasn't seen it open yet. Its REST interface calls such a one a replica.
     */
    public static boolean promoted(Map<String, String> annotations) {
        return plays(PROMOTED, annotations);
    }

    /** Whether Patroni has ever written what it runs there. */
    public static boolean written(Map<String, String> annotations) {
        return read(annotations, text -> Fields.parse(text).text("state"))
                .or(() -> role(annotations))
                .isPresent();
    }

    /** As what the member runs, in Patroni's word of its version, such as {@code primary}; empty where nothing is said that can be read. */
    public static Optional<String> role(Map<String, String> annotations) {
        return read(annotations, text -> Fields.parse(text).text("role"));
    }

    /** Whether Patroni wrote last that the member follows another one. */
    public static boolean standby(Map<String, String> annotations) {
        return STANDBY.stream().anyMatch(role -> plays(role, annotations));
    }

    /** Asked at every look, so only a record that has the word is parsed. */
    private static boolean plays(String word, Map<String, String> annotations) {
        return Optional.ofNullable(annotations)
                .map(all -> all.get(ANNOTATION))
                .filter(text -> text.contains(word))
                .flatMap(_ -> role(annotations))
                .filter(word::equals)
                .isPresent();
    }

    /** Whether its tags let Patroni make it primary. They stay there while its database is down. */
    public static boolean promotable(Map<String, String> annotations) {
        return read(annotations, text -> Fields.parse(text).object("tags"))
                .map(Parsing::promotable)
                .orElse(true);
    }

    /** The bytes of WAL that a standby had received and not replayed; zero where it doesn't say. */
    public static long unreplayed(Map<String, String> annotations) {
        return read(annotations, Parsing::unreplayed).orElse(0L);
    }

    /** Where its PostgreSQL listens. */
    public static OptionalInt databasePort(Map<String, String> annotations) {
        return read(annotations, text -> Fields.parse(text).text("conn_url"))
                .map(MemberRecord::port)
                .orElse(OptionalInt.empty());
    }

    private static OptionalInt port(String url) {
        try {
            int port = URI.create(url).getPort();
            return port > 0 && port <= Parsing.LARGEST_PORT ? OptionalInt.of(port) : OptionalInt.empty();
        } catch (IllegalArgumentException _) {
            return OptionalInt.empty();
        }
    }

    /** Where its REST interface listens. */
    public static Optional<URI> api(Map<String, String> annotations) {
        return read(annotations, text -> Fields.parse(text).text("api_url"))
                .filter(url -> url.matches("https?://([\\w.-]+|\\[[0-9a-f:]+]):\\d+/patroni")
                        && port(url).isPresent())
                .map(URI::create);
    }

    /** The version of the member's Patroni; empty where nothing is said that can be read. */
    public static Optional<String> version(Map<String, String> annotations) {
        return read(annotations, text -> Fields.parse(text).text("version"));
    }

    /** Empty where there is none that can be read. */
    public static Optional<MemberRecord> in(Map<String, String> annotations) {
        return read(annotations, text -> Optional.of(Parsing.record(text)));
    }

    static <T> Optional<T> read(Map<String, String> annotations, Function<byte[], Optional<T>> what) {
        try {
            return Optional.ofNullable(annotations)
                    .map(all -> all.get(ANNOTATION))
                    .flatMap(text -> what.apply(text.getBytes(StandardCharsets.UTF_8)));
        } catch (MalformedAnswer _) {
            return Optional.empty();
        }
    }
}
