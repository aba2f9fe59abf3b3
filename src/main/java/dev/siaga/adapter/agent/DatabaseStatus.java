package dev.siaga.adapter.agent;

import dev.siaga.adapter.wire.Fields;
import dev.siaga.adapter.wire.MalformedAnswer;
import dev.siaga.rules.failover.model.CommitSettings;
import dev.siaga.rules.failover.model.Followers;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.TimelineHistory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What PostgreSQL answers to the agent's query.
 *
 * @param timeline zero if it isn't known
 * @param position what a primary has written, or a standby has received
 * @param history the timelines in its newest history file, which may be one that it can't follow
 * @param oldestWal where the oldest segment in its {@code pg_wal} begins
 * @param standby empty on a primary
 */
public record DatabaseStatus(
        String systemIdentifier,
        String startedAt,
        long timeline,
        Lsn position,
        List<TimelineHistory.Beginning> history,
        Optional<Lsn> oldestWal,
        CommitSettings.Read commits,
        Followers followers,
        Optional<Standby> standby,
        Optional<Stall> stall) {
    private static final Pattern HISTORY_LINE =
            Pattern.compile("(?m)^(\\d{1,10})\\t([0-7]?[0-9A-F]{1,7})/([0-9A-F]{1,8})\\t");

    /**
     * @param reportsReceived false while it still replays the WAL that it had before its start
     * @param receiverRuns also while the WAL receiver only connects, and while {@code restore_command} runs: after that,
     *     PostgreSQL starts a receiver for its earlier source before it reads its settings again
     * @param disconnectMarker the value of {@code siaga.disconnected} that is in effect, while its source is nowhere
     */
    public record Standby(
            Lsn replayed,
            boolean reportsReceived,
            boolean replayPaused,
            boolean streaming,
            boolean receiverRuns,
            Optional<String> disconnectMarker,
            Optional<Instant> lastCommit) {}

    /** A primary answers, but can't commit. */
    public record Stall(String cause, Duration lasted) {}

    /** A row of {@code pg_stat_replication}. */
    public record Sender(String name, boolean streaming, boolean synchronous) {}

    public static DatabaseStatus parse(Fields answer) {
        return new DatabaseStatus(
                answer.text("systemIdentifier").orElseThrow(() -> new MalformedAnswer("no systemIdentifier")),
                answer.text("startedAt").orElse(""),
                answer.number("timeline").orElse(0),
                new Lsn(AgentStatus.required(answer, "position")),
                history(
                        answer.text("history").orElse(""),
                        answer.number("historyTimeline").orElse(0)),
                answer.has("oldestWal")
                        ? Optional.of(new Lsn(AgentStatus.required(answer, "oldestWal")))
                        : Optional.empty(),
                new CommitSettings.Read(
                        answer.text("synchronousCommit").orElse(""),
                        // CloudNativePG writes no blank after a comma, and Siaga does.
                        answer.text("synchronousStandbyNames").orElse("").replace("\",\"", "\", \"")),
                followers(answer.list(
                                "senders",
                                row -> new Sender(
                                        row.text("name").orElse(""), row.flag("streaming"), row.flag("synchronous"))))
                        .withConsumers(Set.copyOf(
                                answer.list("consumers", row -> row.text("name").orElse("")))),
                answer.object("standby").map(DatabaseStatus::standby),
                answer.object("stall")
                        .map(stall -> new Stall(
                                "%.100s".formatted(stall.text("cause").orElse("")),
                                Duration.ofMillis(AgentStatus.required(stall, "millis")))));
    }

    private static Standby standby(Fields answer) {
        return new Standby(
                new Lsn(AgentStatus.required(answer, "replayed")),
                answer.flag("reportsReceived"),
                answer.flag("replayPaused"),
                answer.flag("streaming"),
                answer.flag("receiverRuns"),
                answer.text("disconnectMarker"),
                answer.number("lastCommitMillis").stream()
                        .mapToObj(Instant::ofEpochMilli)
                        .findFirst());
    }

    /** Each line of the file names a timeline and its end, which is where the next one begins. */
    static List<TimelineHistory.Beginning> history(String file, long newest) {
        List<MatchResult> lines = HISTORY_LINE.matcher(file).results().toList();
        return IntStream.range(0, lines.size())
                .mapToObj(at -> new TimelineHistory.Beginning(
                        at + 1 < lines.size() ? Long.parseLong(lines.get(at + 1).group(1)) : newest,
                        Long.parseLong(lines.get(at).group(1)),
                        new Lsn(Long.parseLong(lines.get(at).group(2), 16) << 32
                                | Long.parseLong(lines.get(at).group(3), 16))))
                .toList();
    }

    public static Followers followers(List<Sender> senders) {
        Map<String, Long> counts = senders.stream().collect(Collectors.groupingBy(Sender::name, Collectors.counting()));
        return new Followers(
                names(senders, Sender::streaming),
                names(senders, one -> one.streaming() && one.synchronous() && counts.get(one.name()) == 1),
                names(senders, one -> one.synchronous() && counts.get(one.name()) > 1),
                names(senders, one -> one.streaming() && !one.synchronous()));
    }

    private static Set<String> names(List<Sender> senders, Predicate<Sender> wanted) {
        return senders.stream().filter(wanted).map(Sender::name).collect(Collectors.toSet());
    }

    public boolean streaming() {
        return standby.filter(Standby::streaming).isPresent();
    }

    public Optional<TimelineHistory.Beginning> beginning() {
        return history.stream().filter(began -> began.timeline() == timeline).findFirst();
    }

    /** Whether it has replayed WAL that the newest timeline of its source doesn't have, so that it can never follow. */
    public boolean diverged() {
        if (standby.isEmpty()
                || streaming()
                || timeline == 0
                || history.isEmpty()
                || history.getLast().timeline() <= timeline) {
            return false;
        }
        return history.stream()
                .noneMatch(next -> next.parent() == timeline
                        && next.at().compareTo(standby.get().replayed()) >= 0);
    }
}
