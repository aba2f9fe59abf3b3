package dev.siaga.lab;

import dev.siaga.operator.ApiSockets;
import dev.siaga.operator.ApiSockets.Silence;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Opens a client on a kubeconfig. It doesn't retry: who awaits a condition asks again, and a fault should show at once. */
final class Clients {
    private static final Silence AFTER_POWER_CUT = new Silence(Duration.ofSeconds(10), Duration.ZERO);

    /** While the Nodes keep the processors busy, loading a class can take seconds. Held here, or its level would be forgotten. */
    private static final Logger BLOCKED_THREADS = Logger.getLogger("io.vertx.core.impl.BlockedThreadChecker");

    static {
        BLOCKED_THREADS.setLevel(Level.OFF);
    }

    private Clients() {}

    static KubernetesClient open(Path kubeconfig) {
        try {
            var config = Config.fromKubeconfig(Files.readString(kubeconfig));
            config.setRequestRetryBackoffLimit(0);
            config.setConnectionTimeout(5_000);
            config.setRequestTimeout(20_000);
            return new KubernetesClientBuilder()
                    .withConfig(config)
                    .withHttpClientFactory(new ApiSockets(AFTER_POWER_CUT))
                    .build();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
