package dev.siaga.app;

import dev.siaga.operator.ApiSockets;
import dev.siaga.operator.ApiSockets.Silence;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Map;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/**
 * The operator's Kubernetes client. A thread of Vert.x makes handshakes and reads answers in the order in which they
 * come. With hundreds of estates that line can be seconds long, so the lead and the permits don't stand in it.
 */
@Singleton
class ApiConnections {
    private static final int THREADS_OF_OTHERS = 4;
    /**
     * When the first request times out, the other connections to that machine are gone: each would cost a timeout, too.
     * An API server ends its own answers after a minute.
     */
    private static final Silence OF_REQUESTS = new Silence(Duration.ofSeconds(3), Duration.ofSeconds(70));
    /** After a short fault of the network, hundreds of new watches would take the time that the permits need. */
    private static final Silence OF_WATCHES = new Silence(Duration.ofSeconds(20), Duration.ZERO);

    private final Vertx heartbeat = threads(1);
    private final Vertx others;

    ApiConnections() {
        this(threads(THREADS_OF_OTHERS));
    }

    ApiConnections(Vertx others) {
        this.others = others;
    }

    /** @param renewing Quarkus's own threads. They also ask the quorum and Patroni, which a permit needs as well. */
    @Produces
    @ApplicationScoped
    KubernetesClient client(
            Config config,
            KubernetesSerialization json,
            Vertx renewing,
            @ConfigProperty(name = "siaga.namespace") String namespace) {
        Map<ApiLane, HttpClient.Factory> lanes = Map.of(
                ApiLane.HEARTBEAT, new ApiSockets(OF_REQUESTS, heartbeat),
                ApiLane.PERMITS, new ApiSockets(OF_REQUESTS, renewing),
                ApiLane.OTHERS, new ApiSockets(OF_REQUESTS, others),
                ApiLane.WATCHES, new ApiSockets(OF_WATCHES, others));

        return new KubernetesClientBuilder()
                .withKubernetesSerialization(json)
                .withConfig(config)
                .withHttpClientFactory(new LanedHttp(lanes, namespace))
                .build();
    }

    void close(@Disposes KubernetesClient client) {
        client.close();
        heartbeat.close();
        others.close();
    }

    /** Without a cache of files: the operator's file system can't be written. */
    private static Vertx threads(int count) {
        return Vertx.vertx(new VertxOptions()
                .setEventLoopPoolSize(count)
                .setUseDaemonThread(true)
                .setFileSystemOptions(
                        new FileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false)));
    }
}
