package dev.siaga.agent;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.siaga.city.RealPostgres;
import dev.siaga.lab.client.LaggingConsumer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShutdownWatchIT {
    private static final String HOST = "127.0.0.1";
    private static final Duration SOON = Duration.ofSeconds(90);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            postgres: orders: walsender capture orders 10.0.0.7(40112) START_REPLICATION    | true
            postgres: walsender capture orders [local] START_REPLICATION                    | true
            postgres: orders: walsender streaming_replica 10.0.0.8(40114) START_REPLICATION | false
            postgres: orders: walsender streaming_replica fd00::8(40114) streaming 0/3000060 | false
            postgres: orders: app orders 10.0.0.9(40116) idle                               | false
            """)
    void only_a_walsender_with_a_database_is_logical(String title, boolean logical) {
        assertEquals(logical, ShutdownWatch.LOGICAL.matcher(title).lookingAt());
    }

    @Test
    void a_shutdown_that_a_lagging_consumer_holds_up_ends_cleanly(@TempDir Path folder) throws Exception {
        try (var server = new RealPostgres(folder, HOST)) {
            assumeTrue(Integer.parseInt(Files.readString(server.data().resolve("PG_VERSION"))
                            .strip())
                    >= 16);
            server.execute("ALTER SYSTEM SET cluster_name = 'orders-jakarta'");
            server.decodeLogically();
            var watch = new ShutdownWatch(server.data(), new PodProcesses());
            try (var consumer = LaggingConsumer.start(HOST + "/postgres", "debezium", "capture", "")) {
                await().atMost(SOON).until(() -> consumer.changes() > 0);
                assertFalse(watch.endConsumers(0) || watch.endConsumers(ShutdownWatch.GRACE.toNanos()), "it runs");

                var stopped = server.beginToStop();
                assertThrows(TimeoutException.class, () -> stopped.get(2, TimeUnit.SECONDS));

                await().atMost(SOON).until(() -> watch.endConsumers(System.nanoTime()));
                assertEquals(0, stopped.get(SOON.toSeconds(), TimeUnit.SECONDS).exitValue());
            }
        }
    }
}
