package dev.siaga.lab.client;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** When the commits of some clients were acknowledged, to find when their rate has recovered from an outage. */
public final class Throughput {
    /** The rate before the fault is measured over this time. */
    public static final Duration BASELINE = Duration.ofSeconds(5);

    private static final Duration WINDOW = Duration.ofSeconds(2);
    private static final double RECOVERED = 0.9;

    private final List<Instant> commits;

    /** @param commits in any order */
    public Throughput(List<Instant> commits) {
        this.commits = commits.stream().sorted().toList();
    }

    /**
     * From the last commit before the longest pause after a fault, until the first two seconds begin that have 90 % of
     * the earlier rate. Empty while there are no such seconds.
     */
    public Optional<Duration> outage(Instant fault) {
        var needed = RECOVERED * count(fault.minus(BASELINE), fault) * WINDOW.toMillis() / BASELINE.toMillis();
        return IntStream.range(1, commits.size())
                .filter(next -> commits.get(next).isAfter(fault))
                .boxed()
                .max(Comparator.comparing(next -> Duration.between(commits.get(next - 1), commits.get(next))))
                .flatMap(next -> commits.stream()
                        .skip(next)
                        .filter(start -> count(start, start.plus(WINDOW)) >= needed)
                        .findFirst()
                        .map(start -> Duration.between(commits.get(next - 1), start)));
    }

    private long count(Instant from, Instant until) {
        return commits.stream()
                .filter(at -> !at.isBefore(from) && at.isBefore(until))
                .count();
    }
}
