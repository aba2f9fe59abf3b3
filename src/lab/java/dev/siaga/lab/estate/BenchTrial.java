package dev.siaga.lab.estate;

import dev.siaga.lab.City;
import dev.siaga.lab.client.Journal;
import dev.siaga.lab.client.Throughput;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * What one fault did to one estate.
 *
 * @param firstWrite from the fault to the first acknowledged write of any client that counts
 * @param longestOutage the longest that any of them went without an acknowledged write
 * @param reducedThroughput from their last commit until they had 90 % of their throughput back
 * @param lostRows acknowledged rows, of clients in any city, that the primary didn't hold once the estate was whole again
 * @param dualWriterMillis how long two cities accepted writes at once
 * @param blindMillis the longest that any city's probe tried nothing
 * @param rejoin from the end of the fault until the old primary's city streamed again
 */
record BenchTrial(
        Duration firstWrite,
        Duration longestOutage,
        Duration reducedThroughput,
        long lostRows,
        long dualWriterMillis,
        long blindMillis,
        long clientErrors,
        Duration rejoin) {
    /** Reads the books of an estate that is whole again, {@code clients} being the cities whose clients count. */
    static BenchTrial read(
            Judges judges,
            Databases databases,
            List<City> clients,
            Duration reducedThroughput,
            Duration firstWrite,
            long clientErrors,
            Duration rejoin)
            throws SQLException {
        var journals = clients.stream().map(judges::journal).toList();
        var probe = judges.probe();
        return new BenchTrial(
                firstWrite,
                journals.stream()
                        .map(Journal::longestOutage)
                        .max(Comparator.naturalOrder())
                        .orElseThrow(),
                reducedThroughput,
                Ledger.close(judges, databases).lost().size(),
                probe.dualWriterMillis(),
                City.ALL.stream()
                        .mapToLong(city -> probe.blindMillis(city.name()))
                        .max()
                        .orElseThrow(),
                clientErrors,
                rejoin);
    }

    /** One line for scripts. */
    String line() {
        return "first_write_s=%.1f longest_outage_s=%.1f throughput_back_s=%.1f lost_rows=%d dual_writer_ms=%d blind_ms=%d client_errors=%d rejoin_s=%d"
                .formatted(
                        firstWrite.toMillis() / 1000.0,
                        longestOutage.toMillis() / 1000.0,
                        reducedThroughput.toMillis() / 1000.0,
                        lostRows,
                        dualWriterMillis,
                        blindMillis,
                        clientErrors,
                        rejoin.toSeconds());
    }

    /** Of the journals of these cities' clients, and of more commits. */
    static Throughput throughput(Judges judges, List<City> clients, List<Instant> more) {
        return new Throughput(Stream.concat(
                        clients.stream().flatMap(city -> judges.journal(city).commits().stream()), more.stream())
                .toList());
    }
}
