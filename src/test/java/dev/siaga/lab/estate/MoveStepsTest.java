package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MoveStepsTest {
    @Test
    void a_step_of_cloudnativepg_names_its_instance(@TempDir Path logs) throws IOException {
        Files.writeString(logs.resolve("jakarta-orders-db-jakarta-2-postgres.log"), """
                {"level":"info","ts":"2026-12-26T04:55:01.1Z","logger":"instance-manager","msg":"Setting myself as primary"}
                {"level":"info","ts":"2026-12-26T04:55:01.5Z","logger":"postgres","msg":"record","record":{"message":"received promote request"}}
                """);

        assertEquals(
                List.of(
                        " 1.10 s jakarta: CloudNativePG has the Lease in orders-db-jakarta-2",
                        " 1.50 s jakarta: PostgreSQL begins its promotion in orders-db-jakarta-2",
                        " 2.00 s jakarta: its client writes again"),
                MoveSteps.of(logs, Instant.parse("2026-12-26T04:55:00Z"), Map.of("jakarta", Duration.ofSeconds(2))));
    }

    @Test
    void a_return_has_only_the_steps_of_that_city_and_estate(@TempDir Path logs) throws IOException {
        var rewind = "2026-12-26 04:55:0%d,250 INFO: running pg_rewind from remote_member:1\n";
        Files.writeString(logs.resolve("jakarta-stretched-jakarta-0-patroni.log"), rewind.formatted(1));
        Files.writeString(logs.resolve("bandung-orders-db-bandung-0-patroni.log"), rewind.formatted(2));
        Files.writeString(logs.resolve("jakarta-orders-db-jakarta-0-patroni.log"), rewind.formatted(3));
        var from = Instant.parse("2026-12-26T04:55:00Z");

        assertEquals(
                List.of(" 3.25 s jakarta: Patroni begins a rewind"),
                MoveSteps.ofCity(logs, "{orders-db,siaga}", "jakarta", from, from.plusSeconds(9)));
    }

    @Test
    void each_step_of_this_move_is_told_once_in_the_order_of_time(@TempDir Path logs) throws IOException {
        Files.writeString(logs.resolve("jakarta-siaga-1-operator.log"), """
                2026-12-26T04:00:00.000Z INFO  [DecisionReports] city=jakarta decision=Serve reason=Serving epoch=3 it is primary
                2026-12-26T04:55:00.200Z INFO  [DecisionReports] city=jakarta decision=Demote reason=Switching epoch=3 demoting
                2026-12-26T04:55:00.300Z INFO  [DecisionReports] city=jakarta decision=Demote reason=Switching epoch=3 again
                2026-12-26T04:55:09.000Z INFO  [DecisionReports] city=jakarta decision=Hold reason=Following epoch=4 standby
                """);
        Files.writeString(logs.resolve("jakarta-orders-db-jakarta-0-patroni.log"), """
                2026-12-26 04:55:01,000 INFO: Demoting self (demote-cluster)
                2026-12-26 04:55:01.100 UTC [167] LOG:  received fast shutdown request
                2026-12-26 04:55:01.110 UTC [167] LOG:  aborting any active transactions
                """);
        Files.writeString(logs.resolve("bandung-orders-db-bandung-0-patroni.log"), """
                2026-12-26 04:55:02.300 UTC [248] LOG:  database system is ready to accept connections
                """);

        assertEquals(
                List.of(
                        " 0.20 s jakarta: Demote (Switching)",
                        " 1.10 s jakarta: PostgreSQL begins to stop",
                        " 2.30 s bandung: PostgreSQL accepts writes",
                        " 2.60 s bandung: its client writes again",
                        " 2.85 s jakarta: its client writes again"),
                MoveSteps.of(
                        logs,
                        Instant.parse("2026-12-26T04:55:00Z"),
                        Map.of("jakarta", Duration.ofMillis(2850), "bandung", Duration.ofMillis(2600))));
    }
}
