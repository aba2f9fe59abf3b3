package dev.siaga.lab.client;

import dev.siaga.lab.City;
import dev.siaga.lab.Spread;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** What a writer was told, judged against what the final primary holds. */
public record Journal(List<Attempt> attempts) {
    /** A client that is refused for less has only connected again. */
    private static final Duration REFUSED_FOR = Duration.ofSeconds(1);

    /** A commit that takes less is only slow: all cities share one machine. */
    private static final Duration SILENT_FOR = Duration.ofSeconds(4);

    public Journal {
        attempts = List.copyOf(attempts);
    }

    /** Rows whose commit was acknowledged. */
    public long acknowledged() {
        return accepted().size();
    }

    /** Acknowledged rows that are not among those present: lost. */
    public List<Attempt> lost(Set<Long> present) {
        return accepted().stream()
                .filter(attempt -> !present.contains(attempt.n()))
                .toList();
    }

    /** From a fault to the first commit after the writer felt it; empty while it felt nothing or was told none since. */
    public Optional<Duration> recoveryAfter(Instant fault) {
        var since = MachineClock.micros(fault);
        return attempts.stream()
                .filter(attempt -> attempt.outcome() != Outcome.ACCEPTED && attempt.done() >= since)
                .map(Attempt::sent)
                .findFirst()
                .flatMap(this::firstSentAfter)
                .map(first -> micros(first.done() - since));
    }

    /** From an instant to the first commit that a member of one city told; empty while there is none. */
    public Optional<Duration> firstCommitIn(City primary, Instant since) {
        return accepted().stream()
                .filter(attempt -> !attempt.doneBefore(since))
                .filter(attempt -> City.at(attempt.by()).equals(Optional.of(primary)))
                .findFirst()
                .map(first -> micros(first.done() - MachineClock.micros(since)));
    }

    /** Whether a write sent after an instant was acknowledged. */
    public boolean acceptedSince(Instant instant) {
        return firstSentAfter(MachineClock.micros(instant)).isPresent();
    }

    private Optional<Attempt> firstSentAfter(long instant) {
        return accepted().stream().filter(attempt -> attempt.sent() >= instant).findFirst();
    }

    /** The part of the journal that was sent from an instant on. */
    public Journal since(Instant instant) {
        var from = MachineClock.micros(instant);
        return new Journal(
                attempts.stream().filter(attempt -> attempt.sent() >= from).toList());
    }

    /** When each row was acknowledged. */
    public List<Instant> commits() {
        return accepted().stream().map(Attempt::answeredAt).toList();
    }

    /** The longest time between two acknowledged rows. */
    public Duration longestOutage() {
        var done = accepted().stream().mapToLong(Attempt::done).toArray();
        long longest = 0;
        for (var i = 1; i < done.length; i++) {
            longest = Math.max(longest, done[i] - done[i - 1]);
        }
        return micros(longest);
    }

    /** For how long in all the writer couldn't write between two instants. An outage that lasts beyond one of them counts up to it. */
    public Duration outage(Instant from, Instant to) {
        var marks = Stream.of(List.of(from), commits(), List.of(to))
                .flatMap(List::stream)
                .filter(at -> !at.isBefore(from) && !at.isAfter(to))
                .toList();
        var sum = Duration.ZERO;
        for (var i = 1; i < marks.size(); i++) {
            var gap = Duration.between(marks.get(i - 1), marks.get(i));
            if (gap.compareTo(SILENT_FOR) > 0
                    || gap.compareTo(REFUSED_FOR) > 0 && failed(marks.get(i - 1), marks.get(i))) {
                sum = sum.plus(gap);
            }
        }
        return sum;
    }

    private boolean failed(Instant from, Instant to) {
        return attempts.stream()
                .anyMatch(attempt ->
                        attempt.outcome() != Outcome.ACCEPTED && !attempt.doneBefore(from) && attempt.doneBefore(to));
    }

    /** The rows that a member holds now. */
    public static Set<Long> present(String address, String user, String password) throws SQLException {
        var url = "jdbc:postgresql://" + address + "/orders?sslmode=disable&connectTimeout=3&socketTimeout=30";
        try (var connection = DriverManager.getConnection(url, user, password);
                var rows = connection.createStatement().executeQuery("SELECT id FROM orders")) {
            var ids = new HashSet<Long>();
            while (rows.next()) {
                ids.add(rows.getLong(1));
            }
            return ids;
        }
    }

    /** A digest of the rows that a member holds of those written before an instant: equal where the rows are. */
    public static String digest(String address, String user, String password, Instant before) throws SQLException {
        var url = "jdbc:postgresql://" + address + "/orders?sslmode=disable&connectTimeout=3&socketTimeout=30";
        try (var connection = DriverManager.getConnection(url, user, password);
                var query = connection.prepareStatement(
                        "SELECT count(*) || ' rows, md5 ' || md5(string_agg(id || client || extract(epoch FROM at), ',' ORDER BY id)) FROM orders WHERE at < ?")) {
            query.setTimestamp(1, Timestamp.from(before));
            try (var row = query.executeQuery()) {
                row.next();
                return row.getString(1);
            }
        }
    }

    /** How long a commit took that was acknowledged. */
    public double medianCommitMillis() {
        return Spread.of(accepted().stream()
                        .map(attempt -> (attempt.done() - attempt.sent()) / 1_000.0)
                        .toList())
                .median();
    }

    private List<Attempt> accepted() {
        return attempts.stream()
                .filter(attempt -> attempt.outcome() == Outcome.ACCEPTED)
                .toList();
    }

    private static Duration micros(long micros) {
        return Duration.of(micros, ChronoUnit.MICROS);
    }
}
