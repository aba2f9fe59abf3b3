package dev.siaga.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import dev.siaga.operator.Lead;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnableKubernetesMockClient(crud = true, https = false)
class ApiConnectionsTest {
    private static final String OWN = "siaga-system";

    KubernetesClient admin;
    KubernetesMockServer server;

    private final Vertx renewing = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private final Vertx others = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private final ApiConnections connections = new ApiConnections(others);
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();
    private KubernetesClient client;

    @BeforeEach
    void connect() {
        Config config = new ConfigBuilder(admin.getConfiguration())
                .withOauthToken("the-token")
                .build();
        client = connections.client(config, admin.getKubernetesSerialization(), renewing, OWN);
    }

    @AfterEach
    void close() {
        released.complete(true);
        connections.close(client);
        renewing.close();
    }

    @Test
    void the_lead_and_the_session_are_answered_while_the_threads_of_all_else_are_busy() {
        Lease lead = admin.resource(lease(OWN, Lead.LEASE)).create();
        ConfigMap session = admin.resource(new ConfigMapBuilder()
                        .withMetadata(named(OWN, "siaga-session-15000ms"))
                        .build())
                .create();
        occupy(others);
        occupy(renewing);

        assertEquals(lead, client.resource(lead).get());
        assertEquals(session, client.resource(session).get());
    }

    @Test
    void a_permit_is_written_while_the_threads_of_the_others_are_busy() {
        occupy(others);

        Lease permit = client.resource(lease("shop", "orders-primacy")).create();

        assertNotNull(admin.resource(permit).get());
    }

    @ParameterizedTest
    @CsvSource({
        "/apis/coordination.k8s.io/v1/namespaces/siaga-system/leases/siaga-leader, HEARTBEAT",
        "/k8s/clusters/c-1/apis/coordination.k8s.io/v1/namespaces/siaga-system/leases/siaga-leader, HEARTBEAT",
        "/apis/coordination.k8s.io/v1/namespaces/shop/leases/siaga-leader, PERMITS",
        "/api/v1/namespaces/shop/configmaps/siaga-session-15000ms, OTHERS",
        "/api/v1/namespaces/siaga-system/configmaps/siaga-notifications, OTHERS"
    })
    void each_request_has_its_lane_and_the_token_once(String path, ApiLane lane) throws InterruptedException {
        client.raw(path);

        assertEquals(lane, ApiLane.of(path, OWN));
        assertEquals(
                List.of("Bearer the-token"),
                server.getLastRequest().getHeaders().headers("Authorization"));
    }

    @Test
    void a_lane_goes_through_the_proxy_with_its_login() throws InterruptedException {
        Config proxied = new ConfigBuilder(Config.empty())
                .withMasterUrl("http://127.0.0.1:1")
                .withHttpProxy("http://127.0.0.1:" + server.getPort())
                .withProxyUsername("siaga")
                .withProxyPassword("secret")
                .build();

        try (var behind = connections.client(proxied, admin.getKubernetesSerialization(), renewing, OWN)) {
            behind.raw("/api/v1/pods");
        }

        assertEquals("Basic c2lhZ2E6c2VjcmV0", server.getLastRequest().getHeader("Proxy-Authorization"));
    }

    private void occupy(Vertx thread) {
        thread.runOnContext(_ -> released.join());
    }

    private static Lease lease(String namespace, String name) {
        return new LeaseBuilder().withMetadata(named(namespace, name)).build();
    }

    private static ObjectMeta named(String namespace, String name) {
        return new ObjectMetaBuilder().withNamespace(namespace).withName(name).build();
    }
}
