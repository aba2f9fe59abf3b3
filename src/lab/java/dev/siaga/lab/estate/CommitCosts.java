package dev.siaga.lab.estate;

import dev.siaga.lab.City;
import dev.siaga.lab.Distance;
import dev.siaga.lab.Progress;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;

/**
 * What a commit costs a client beside the primary where it waits for another city, with so much distance between the cities: on Siaga's estate, and on the stretched
 * Patroni in its synchronous mode.
 */
final class CommitCosts {
    /** How long a question takes to another city and back: a city nearby, one of the same island, and one of the same country. */
    private static final List<Duration> WAYS =
            List.of(Duration.ofMillis(5), Duration.ofMillis(15), Duration.ofMillis(60));

    private static final int ROWS = 200;

    private final Path run;
    private final Progress progress;
    private final Map<Duration, StringJoiner> figures = new TreeMap<>();

    CommitCosts(Path run, Progress progress) {
        this.run = run;
        this.progress = progress;
    }

    void measure(BenchContender contender) throws IOException {
        for (Duration way : WAYS) {
            figures.computeIfAbsent(way, _ -> new StringJoiner(" "))
                    .add(String.format(Locale.ROOT, "%s_commit_ms=%.1f", contender.name(), median(contender, way)));
        }
    }

    void print() {
        figures.forEach(
                (way, measured) -> System.out.println("RESULT name=commit-" + way.toMillis() + "ms " + measured));
    }

    private double median(BenchContender contender, Duration way) throws IOException {
        contender.begin();
        var primary = contender.settle();
        progress.say("COMMITS of %s, %d ms from city to city and back".formatted(contender.name(), way.toMillis()));
        var folder = run.resolve("commits").resolve(contender.name() + "-" + way.toMillis());
        try (var judges = contender.underLoad(folder);
                var _ = Distance.between(City.ALL, way)) {
            var far = Instant.now();
            BenchMain.awaitJournals(
                    "commits",
                    judges,
                    List.of(primary),
                    journal -> journal.since(far).acknowledged() >= ROWS);
            return judges.journal(primary).since(far).medianCommitMillis();
        }
    }
}
