package dev.siaga.app;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.lab.City;
import dev.siaga.lab.DeadConnections;
import dev.siaga.lab.Patience;
import dev.siaga.lab.SingleCity;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The operator's client at a real API server. */
class ApiConnectionsIT {
    private static final String OWN = "default";
    private static final int AT_ONCE = 8;
    private static final Duration SOON = Duration.ofSeconds(30);

    private static SingleCity city;

    private final Vertx renewing = Vertx.vertx();
    private final ApiConnections connections = new ApiConnections();
    private Config config;
    private KubernetesClient client;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        city = SingleCity.start(folder);
    }

    @AfterAll
    static void stop() {
        city.close();
    }

    @BeforeEach
    void connect() throws IOException {
        config = Config.fromKubeconfig(Files.readString(city.kubeconfig()));
        config.setRequestRetryBackoffLimit(0);
        client = connections.client(config, city.client().getKubernetesSerialization(), renewing, OWN);
    }

    @AfterEach
    void close() {
        connections.close(client);
        renewing.close();
    }

    /** The server's machine dies, and another one answers at its address. */
    @Test
    void at_most_one_request_fails_and_a_watch_shows_what_it_has_missed() {
        var maps = client.configMaps().inNamespace(OWN).inform();
        openSeveralForPermits();

        try (maps;
                var dead = DeadConnections.ofProcess(
                        City.JAKARTA, ProcessHandle.current().pid())) {
            assertTrue(dead.count() > AT_ONCE);
            // Not even one fails if a busy machine has kept this thread waiting.
            assertTrue(IntStream.range(0, 2).anyMatch(_ -> permitsAreRead()));

            assertTrue(
                    city.kubectl().run("create", "configmap", "news", "-n", OWN).succeeded());
            Patience.until("the watch's news", SOON, () -> maps.getStore().getByKey(OWN + "/news") != null);
        }
    }

    private boolean permitsAreRead() {
        try {
            client.leases().inNamespace(OWN).list();
            return true;
        } catch (KubernetesClientException _) {
            return false;
        }
    }

    /** Each is answered only after a second, so none can use the connection of another. */
    private void openSeveralForPermits() {
        var http = client.getHttpClient();
        var slow = http.newHttpRequestBuilder()
                .uri(client.getMasterUrl() + "apis/coordination.k8s.io/v1/leases?watch=true&timeoutSeconds=1")
                .build();
        var answers = Stream.generate(() -> http.sendAsync(slow, String.class))
                .limit(AT_ONCE)
                .toList();
        answers.forEach(answer -> assertTrue(answer.join().isSuccessful()));
    }
}
