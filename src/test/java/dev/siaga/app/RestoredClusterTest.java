package dev.siaga.app;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.operator.Shard;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnableKubernetesMockClient(https = false)
class RestoredClusterTest {
    private static final String PATH = "/apis/coordination.k8s.io/v1/namespaces/siaga-system/leases/siaga-leader";

    private KubernetesMockServer server;
    private KubernetesClient client;

    @ParameterizedTest
    @CsvSource({
        "9 9 10 1000, []",
        "1000 999 1001, [999]",
        "1000 refused gone 40 41, [40]",
        "1000 refused gone 1001, []",
        "gone b7 a3, []"
    })
    void only_a_lower_version_of_the_lease_tells_of_a_restore(String answers, String told) {
        var cluster = new RestoredCluster(new LeadKept(client, Shard.DEFAULT, "siaga-system"));
        List<String> restored = new ArrayList<>();

        for (String answer : answers.split(" ", -1)) {
            answerOnce(answer);
            if (cluster.wentBack()) {
                restored.add(answer);
            }
        }

        assertEquals(told, restored.toString());
    }

    private void answerOnce(String answer) {
        int status = switch (answer) {
            case "refused" -> HttpURLConnection.HTTP_FORBIDDEN;
            case "gone" -> HttpURLConnection.HTTP_NOT_FOUND;
            default -> HttpURLConnection.HTTP_OK;
        };
        var lease =
                new LeaseBuilder().withNewMetadata().withResourceVersion(answer).endMetadata();
        server.expect().get().withPath(PATH).andReturn(status, lease.build()).once();
    }
}
