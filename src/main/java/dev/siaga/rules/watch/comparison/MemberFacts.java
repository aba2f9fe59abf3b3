package dev.siaga.rules.watch.comparison;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What is known of one member's PostgreSQL.
 *
 * @param version as {@code server_version_num} has it
 * @param pendingRestart the settings that wait for a restart. Their new values matter only for the {@link #LIMITS}
 * @param inspected empty if no agent has answered
 */
public record MemberFacts(int version, Map<String, String> pendingRestart, Optional<Inspected> inspected) {
    /** A standby stops its replay when the primary has more of one of these. */
    public static final List<String> LIMITS = List.of(
            "max_connections",
            "max_locks_per_transaction",
            "max_prepared_transactions",
            "max_wal_senders",
            "max_worker_processes");

    /**
     * @param limits the values that are in effect
     * @param extensions those that are installed in any database
     * @param withoutFiles those of them whose control file or library this member lacks
     * @param collations those of the databases, and those that indexes use
     * @param withoutLocale the databases that can't be opened, because the operating system lacks their locale
     * @param unread how many databases weren't inspected
     * @param login empty if the member has none to try
     */
    public record Inspected(
            Map<String, Integer> limits,
            boolean replayPaused,
            List<String> preloaded,
            List<String> extensions,
            List<String> withoutFiles,
            List<Collation> collations,
            List<String> withoutLocale,
            long unread,
            List<Disk> disks,
            Optional<Login> login) {}

    /** @param library {@code glibc}, or {@code ICU} and a locale: each of those has its own version */
    public record Collation(String library, String recorded, String actual) {}

    /** The volume of the data, or of the WAL, in bytes. */
    public record Disk(long total, long free) {
        int freePercent() {
            return (int) Math.min(100, free * 100 / total);
        }
    }

    /** Those of the settings that are {@link #LIMITS}, and have a number. */
    public static Map<String, Integer> limits(Map<String, String> settings) {
        Map<String, Integer> limits = new TreeMap<>();
        settings.forEach((name, value) -> {
            if (LIMITS.contains(name) && value.matches("\\d{1,9}")) {
                limits.put(name, Integer.valueOf(value));
            }
        });
        return limits;
    }

    /** An engine may start a standby with the primary's higher limit. Then only the engine knows that its own is lower. */
    public MemberFacts withPendingOf(MemberFacts engine) {
        Map<String, String> all = new HashMap<>(pendingRestart);
        all.putAll(engine.pendingRestart);
        return new MemberFacts(version, all, inspected);
    }

    Map<String, Integer> runningLimits() {
        return inspected.map(Inspected::limits).orElse(Map.of());
    }

    Map<String, Integer> pendingLimits() {
        return limits(pendingRestart);
    }
}
