package dev.siaga.lab.maker;

import dev.siaga.lab.City;
import dev.siaga.lab.Patience;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What an operator that makes databases has said in the lab.
 *
 * @param round the line that it says once in each round of its work
 */
public record MakersLog(Path logs, String deployment, Predicate<String> round) {
    public static MakersLog ofZalando(Path logs) {
        return new MakersLog(logs, "postgres-operator", line -> line.contains("syncing of the cluster started"));
    }

    /** A round counts only if Patroni's configuration was written, changed or not. */
    public static MakersLog ofPercona(Path logs) {
        return new MakersLog(logs, "percona-postgresql-operator", line -> line.contains("replaced configuration"));
    }

    /**
     * Waits until the operator of every city has begun and ended so many rounds: a whole one lies between two of its lines.
     * The clock can't tell, because a round may be slow or left out.
     */
    public void awaitRounds(int whole, Duration atMost) {
        var before = City.ALL.stream().collect(Collectors.toMap(Function.identity(), this::rounds));
        before.forEach((city, done) -> Patience.until(
                "%d whole rounds of %s in %s".formatted(whole, deployment, city),
                atMost,
                () -> rounds(city) > done + whole,
                () -> "; logs are in " + logs));
    }

    public long rounds(City city) {
        return lines(city, round);
    }

    /** How many lines of all cities hold a text. */
    public long lines(String text) {
        return City.ALL.stream()
                .mapToLong(city -> lines(city, line -> line.contains(text)))
                .sum();
    }

    private long lines(City city, Predicate<String> wanted) {
        try (var files = Files.newDirectoryStream(logs, "%s-%s-*.log".formatted(city, deployment))) {
            long lines = 0;
            for (Path file : files) {
                lines += Files.readAllLines(file).stream().filter(wanted).count();
            }
            return lines;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
