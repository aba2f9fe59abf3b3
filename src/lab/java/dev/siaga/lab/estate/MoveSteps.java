package dev.siaga.lab.estate;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Where the time of a failover or a switchover goes, read from the logs of the operators and the databases. */
final class MoveSteps {
    /** An operator writes this line when it has done what it decided. */
    private static final Pattern DECISION = Pattern.compile("^(\\S+Z) .* decision=(\\w+) reason=(\\w+) ");

    private static final Pattern DATABASE = Pattern.compile("^(\\S+) (\\S+) (\\S+) \\[\\d+] LOG: {2}(.*)");
    /** CloudNativePG's instance manager prints its own lines as JSON, and those of PostgreSQL inside them. */
    private static final Pattern INSTANCE = Pattern.compile("\"ts\":\"([^\"]+Z)\".*\"(?:msg|message)\":\"([^\"]*)");

    private static final Map<String, String> OF_INSTANCE = Map.of(
            "Requesting fast shutdown of the PostgreSQL instance",
            "CloudNativePG asks for a shutdown",
            "Setting myself as the current designated primary",
            "CloudNativePG makes it a standby",
            "Setting myself as primary",
            "CloudNativePG has the Lease");
    private static final Map<String, String> OF_DATABASE = Map.of(
            "received fast shutdown request",
            "PostgreSQL begins to stop",
            "shutting down",
            "PostgreSQL begins its last checkpoint",
            "database system is shut down",
            "PostgreSQL has stopped",
            "received promote request",
            "PostgreSQL begins its promotion",
            "archive recovery complete",
            "PostgreSQL has replayed all WAL",
            "database system is ready to accept read-only connections",
            "PostgreSQL accepts reads",
            "database system is ready to accept connections",
            "PostgreSQL accepts writes");

    private static final Pattern PATRONI = Pattern.compile("^(\\S+) (\\S+),(\\d{3}) INFO: (.*)");

    /** By the beginning of the line. */
    private static final Map<String, String> OF_PATRONI = Map.of(
            "doing crash recovery in a single user mode", "Patroni begins a crash recovery",
            "running pg_rewind from", "Patroni begins a rewind",
            "pg_rewind exit code", "the rewind has ended");

    private record Step(Instant at, String city, String what) {}

    private MoveSteps() {}

    /**
     * One line for each step, until the last client writes again.
     *
     * @param asked when the move was asked for
     * @param recoveries how long after that the client of each city wrote again
     */
    static List<String> of(Path logs, Instant asked, Map<String, Duration> recoveries) throws IOException {
        return of(logs, "*", asked, recoveries);
    }

    /** @param pods a glob for the beginning of the Pods' names, where two estates share the cities */
    static List<String> of(Path logs, String pods, Instant asked, Map<String, Duration> recoveries) throws IOException {
        var steps = logged(logs, pods);
        recoveries.forEach((city, after) -> steps.add(new Step(asked.plus(after), city, "its client writes again")));
        return lines(steps, asked, asked.plus(Collections.max(recoveries.values())));
    }

    /** The steps of one city in that time, such as those of an old primary's return. */
    static List<String> ofCity(Path logs, String pods, String city, Instant from, Instant until) throws IOException {
        var steps = logged(logs, pods);
        steps.removeIf(step -> !step.city().equals(city));
        return lines(steps, from, until);
    }

    private static List<String> lines(List<Step> steps, Instant asked, Instant end) {
        steps.removeIf(step -> step.at().isBefore(asked) || step.at().isAfter(end));
        steps.sort(Comparator.comparing(Step::at));

        List<String> lines = new ArrayList<>();
        Set<List<String>> told = new HashSet<>();
        for (Step step : steps) {
            if (told.add(List.of(step.city(), step.what()))) {
                var seconds = Verdict.seconds(asked, step.at());
                lines.add(String.format(Locale.ROOT, "%5.2f s %s: %s", seconds, step.city(), step.what()));
            }
        }
        return lines;
    }

    private static List<Step> logged(Path logs, String pods) throws IOException {
        List<Step> steps = new ArrayList<>();
        try (var files = Files.newDirectoryStream(logs, "*-" + pods + "-*-{operator,patroni,postgres}.log")) {
            for (Path file : files) {
                var name = file.getFileName().toString();
                var city = name.substring(0, name.indexOf('-'));
                // A process that was killed may leave half a character.
                for (String line : Files.readAllLines(file, StandardCharsets.ISO_8859_1)) {
                    decision(city, line)
                            .or(() -> database(city, line))
                            .or(() -> patroni(city, line))
                            .or(() -> instance(name, city, line))
                            .ifPresent(steps::add);
                }
            }
        }
        return steps;
    }

    private static Optional<Step> decision(String city, String line) {
        var said = DECISION.matcher(line);
        return said.find()
                ? Optional.of(
                        new Step(Instant.parse(said.group(1)), city, "%s (%s)".formatted(said.group(2), said.group(3))))
                : Optional.empty();
    }

    private static Optional<Step> database(String city, String line) {
        var said = DATABASE.matcher(line);
        if (!said.find() || !OF_DATABASE.containsKey(said.group(4))) {
            return Optional.empty();
        }
        var zone = said.group(3).equals("UTC") ? ZoneOffset.UTC : ZoneId.systemDefault();
        var at = LocalDateTime.parse(said.group(1) + "T" + said.group(2)).atZone(zone);
        return Optional.of(new Step(at.toInstant(), city, OF_DATABASE.get(said.group(4))));
    }

    private static Optional<Step> patroni(String city, String line) {
        var said = PATRONI.matcher(line);
        if (!said.find()) {
            return Optional.empty();
        }
        var at = Instant.parse("%sT%s.%sZ".formatted(said.group(1), said.group(2), said.group(3)));
        return OF_PATRONI.entrySet().stream()
                .filter(known -> said.group(4).startsWith(known.getKey()))
                .findFirst()
                .map(known -> new Step(at, city, known.getValue()));
    }

    /** CloudNativePG stops the replicas too, so each step names its instance. */
    private static Optional<Step> instance(String file, String city, String line) {
        var said = INSTANCE.matcher(line);
        if (!file.endsWith("-postgres.log") || !said.find()) {
            return Optional.empty();
        }
        var pod = file.substring(city.length() + 1, file.lastIndexOf('-'));
        return Optional.ofNullable(OF_DATABASE.getOrDefault(said.group(2), OF_INSTANCE.get(said.group(2))))
                .map(what -> new Step(Instant.parse(said.group(1)), city, what + " in " + pod));
    }
}
