package dev.siaga.adapter.patroni;

import dev.siaga.adapter.wire.Fields;
import dev.siaga.rules.watch.comparison.MemberFacts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A member whose PostgreSQL needs a restart for a changed setting, as Patroni notes it on the Pod.
 *
 * @param settings empty if Patroni doesn't name them
 */
public record PendingRestart(List<Setting> settings) {
    public record Setting(String name, String running, String wanted) {
        /** False for a value that is no number. */
        public boolean lowered() {
            return running.matches("\\d{1,9}")
                    && wanted.matches("\\d{1,9}")
                    && Integer.parseInt(wanted) < Integer.parseInt(running);
        }

        @Override
        public String toString() {
            return "%s from %s to %s".formatted(name, shown(running), shown(wanted));
        }

        private static String shown(String value) {
            return value.isEmpty() ? "''" : value;
        }
    }

    public static Optional<PendingRestart> in(Map<String, String> annotations) {
        return MemberRecord.read(
                annotations,
                text -> Optional.of(Fields.parse(text))
                        .filter(record -> record.flag("pending_restart"))
                        .map(record -> new PendingRestart(settings(record))));
    }

    /** Patroni says the same on the Pod and in its API. */
    static List<Setting> settings(Fields member) {
        return member.object("pending_restart_reason").stream()
                .flatMap(reasons -> reasons.names().stream()
                        .sorted()
                        .flatMap(name -> reasons.object(name).stream()
                                .map(values -> new Setting(
                                        name,
                                        values.word("old_value").orElse("?"),
                                        values.word("new_value").orElse("?")))))
                .toList();
    }

    /** Those that must be at least as high on a standby as on its primary. */
    public List<Setting> limits() {
        return settings.stream()
                .filter(setting -> MemberFacts.LIMITS.contains(setting.name()))
                .toList();
    }

    @Override
    public String toString() {
        return settings.isEmpty()
                ? "a changed setting"
                : settings.stream().map(Setting::toString).collect(Collectors.joining(", "));
    }
}
