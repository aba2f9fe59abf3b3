package dev.siaga.lab.estate;

import dev.siaga.lab.City;
import dev.siaga.lab.Lab;
import dev.siaga.lab.client.Attempt;
import dev.siaga.lab.client.AttemptLog;
import dev.siaga.lab.client.Journal;
import dev.siaga.lab.client.Outcome;
import dev.siaga.lab.client.Pgbench;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** pgbench and a JDBC pool in every city, which write through its PgBouncer. */
final class PoolerClients {
    private static final String NAME = "pooled";
    private static final int ROWS_PER_SECOND = 10;
    private static final Duration PATIENCE = Duration.ofSeconds(120);

    private final RunningEstate running;
    private final Lab lab;

    /** The clients end with the estate's judges. */
    PoolerClients(RunningEstate running, LabPooler pooler) throws IOException {
        this.running = running;
        this.lab = running.lab();
        Pgbench pgbench = PgbenchSetup.pgbench(running.estate());
        pgbench.initialize(running.estate().awaitPrimary().address(), BenchSize.SMALL.scale());
        for (City city : lab.everyCity()) {
            start(city, pgbench, pooler.address(city));
        }
    }

    private void start(City city, Pgbench pgbench, String address) throws IOException {
        Files.deleteIfExists(journalFile(city));
        Files.deleteIfExists(output(city));
        running.judges()
                .launch(
                        city,
                        NAME,
                        PoolerLoadMain.class,
                        city.name(),
                        Integer.toString(city.number()),
                        Integer.toString(ROWS_PER_SECOND),
                        journalFile(city).toString(),
                        pgbench.program().toString(),
                        Integer.toString(ROWS_PER_SECOND),
                        address);
        awaitWrites(List.of(city));
    }

    void awaitWrites(List<City> cities) {
        var now = Instant.now();
        cities.forEach(city -> running.until(
                "writes through the pooler of " + city,
                PATIENCE,
                () -> journal(city).acceptedSince(now)));
    }

    /** Of the JDBC pool. */
    Journal journal(City city) {
        return new Journal(AttemptLog.read(journalFile(city), 0, AttemptLog.size(journalFile(city))));
    }

    /** What failed for a JDBC pool, and each error that pgbench has printed. */
    List<String> errors() throws IOException {
        var errors = new ArrayList<String>();
        for (City city : lab.everyCity()) {
            journal(city).attempts().stream()
                    .filter(attempt -> attempt.outcome() != Outcome.ACCEPTED)
                    .map(attempt -> city + " at " + attempt.answeredAt() + ": " + attempt.detail())
                    .forEach(errors::add);
            Pgbench.errors(output(city)).stream()
                    .map(line -> city + ": " + line)
                    .forEach(errors::add);
        }
        return errors;
    }

    /** Acknowledged rows of the JDBC pools that the primary doesn't have. */
    List<Attempt> lost() throws SQLException {
        var journals = lab.everyCity().stream().map(this::journal).toList();
        var present = running.estate().rows();
        return journals.stream()
                .flatMap(journal -> journal.lost(present).stream())
                .toList();
    }

    /** The longest time without a commit that a city's JDBC pool has had since. */
    Duration longestPause(Instant since) {
        return lab.everyCity().stream()
                .map(city -> journal(city).since(since).longestOutage())
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    private Path journalFile(City city) {
        return lab.runFolder().resolve(NAME).resolve(city.name() + ".jsonl");
    }

    private Path output(City city) {
        return running.judges().output(city, NAME);
    }
}
