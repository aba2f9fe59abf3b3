package dev.siaga.traffic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.estate.TrafficPlan.Scale;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/** What is asked of the API server where there is no autoscaler: the number of replicas alone. */
@EnableKubernetesMockClient(https = false)
class ScaledObjectsTest {
    private static final Scale DEPLOYMENT = new Scale("Deployment", Optional.empty(), "api", 200, OptionalInt.of(12));
    private static final Scale ROLLOUT =
            new Scale("Rollout", Optional.of("argoproj.io/v1alpha1"), "api", 200, OptionalInt.of(12));

    KubernetesMockServer server;
    KubernetesClient client;

    @Test
    void replicas_are_read_and_written_through_the_scale_subresource_unless_somebody_was_faster() throws Exception {
        String path = "/apis/apps/v1/namespaces/orders/deployments/api/scale";
        server.expect().get().withPath(path).andReturn(200, scale(2)).always();
        server.expect().put().withPath(path).andReturn(200, scale(8)).always();
        var objects = new ScaledObjects(client);

        ScaledObjects.Seen seen = objects.read("orders", DEPLOYMENT).orElseThrow();
        objects.write("orders", DEPLOYMENT, seen, 8);

        assertEquals(2, seen.floor());
        assertEquals(12, seen.most());
        assertEquals("Deployment", seen.object().getKind());
        var written = server.getLastRequest();
        assertEquals("PUT", written.getMethod());
        String body = written.getUtf8Body();
        assertTrue(body.contains("\"replicas\":8") && body.contains("\"resourceVersion\":\"41\""), body);
    }

    @Test
    void an_autoscaler_of_keda_is_known_by_its_label() {
        server.expect()
                .get()
                .withPath("/apis/autoscaling/v2/namespaces/orders/horizontalpodautoscalers/keda-hpa-api")
                .andReturn(200, """
                {"apiVersion": "autoscaling/v2", "kind": "HorizontalPodAutoscaler", "spec": {"maxReplicas": 12},
                 "metadata": {"name": "keda-hpa-api", "labels": {"scaledobject.keda.sh/name": "api"}}}""")
                .always();
        var scale = new Scale("HorizontalPodAutoscaler", Optional.empty(), "keda-hpa-api", 200, OptionalInt.empty());

        assertEquals(
                Optional.of("api"),
                new ScaledObjects(client).read("orders", scale).orElseThrow().kedaOwner());
    }

    @Test
    void what_is_not_there_is_nothing() {
        assertEquals(Optional.empty(), new ScaledObjects(client).read("orders", DEPLOYMENT));
    }

    @Test
    void of_a_kind_that_kubernetes_does_not_have_the_api_server_knows_the_path() {
        server.expect()
                .get()
                .withPath("/apis/argoproj.io/v1alpha1")
                .andReturn(
                        200,
                        "{\"kind\":\"APIResourceList\",\"apiVersion\":\"v1\",\"groupVersion\":\"argoproj.io/v1alpha1\",\"resources\":[{\"name\":\"rollouts\",\"kind\":\"Rollout\",\"namespaced\":true,\"verbs\":[\"get\"]},{\"name\":\"rollouts/scale\",\"kind\":\"Scale\",\"namespaced\":true,\"verbs\":[\"get\"]}]}")
                .always();
        server.expect()
                .get()
                .withPath("/apis/argoproj.io/v1alpha1/namespaces/orders/rollouts/api/scale")
                .andReturn(200, scale(3))
                .always();

        assertEquals(
                3,
                new ScaledObjects(client).read("orders", ROLLOUT).orElseThrow().floor());
    }

    private static String scale(int replicas) {
        return """
                {"kind":"Scale","apiVersion":"autoscaling/v1","metadata":{"name":"api","namespace":"orders","uid":"u","resourceVersion":"41"},\
                "spec":{"replicas":%d},"status":{"replicas":%d}}""".formatted(replicas, replicas);
    }
}
