package dev.siaga.adapter.patroni;

import dev.siaga.adapter.wire.Fields;
import dev.siaga.rules.failover.model.Lsn;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where the log of a database ended that was killed. Patroni recovers such a one before it says anything of it, and then nobody can tell any more; so
 * whoever starts Patroni reads it before, and gives it the tag {@code siaga_log_end}: the timeline and the position, such as {@code 3:0/6014718}.
 */
public record LogEnd(long timeline, Lsn at) {
    public static final String ANNOTATION = "siaga.dev/log-end";

    private static final String TAG = "siaga_log_end";
    private static final Pattern TOLD = Pattern.compile("([0-9]{1,10}):([0-9A-F]{1,7})/([0-9A-F]{1,8})");

    /** As the member's Pod is annotated; empty where nobody has read it. */
    public static Optional<LogEnd> in(Map<String, String> annotations) {
        return MemberRecord.read(
                        annotations, text -> Fields.parse(text).object("tags").flatMap(tags -> tags.text(TAG)))
                .flatMap(LogEnd::parse);
    }

    /** The fence stops a primary while its Patroni runs, so the launcher annotates the Pod before the crash recovery. */
    public static Optional<LogEnd> ofFencedPrimary(Map<String, String> annotations) {
        return Optional.ofNullable(annotations.get(ANNOTATION)).flatMap(LogEnd::parse);
    }

    private static Optional<LogEnd> parse(String text) {
        return Optional.of(TOLD.matcher(text))
                .filter(Matcher::matches)
                .map(told -> new LogEnd(
                        Long.parseLong(told.group(1)),
                        new Lsn((Long.parseLong(told.group(2), 16) << 32) + Long.parseLong(told.group(3), 16))));
    }
}
