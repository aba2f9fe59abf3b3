package dev.siaga.cli.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.siaga.cli.Cluster;
import dev.siaga.cli.ImitatedApi;
import dev.siaga.cli.Site;
import dev.siaga.cli.Waiting;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ApplierTest {
    @Test
    void objects_are_compared_together_and_written_in_their_order(@TempDir Path keys) throws IOException {
        List<String> names =
                IntStream.range(0, 20).mapToObj("role-%d"::formatted).toList();
        List<ObjectNode> roles = ShippedManifests.parse(names.stream()
                .map("{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: %s}}"::formatted)
                .collect(Collectors.joining("\n---\n")));
        try (var api = new ImitatedApi();
                Cluster cluster = api.cluster()) {
            api.hold("GET .*/clusterroles/.*");
            api.answer("PATCH .*", 200, roles.getFirst().toString());

            new Applier(new Session(new Waiting(Duration.ZERO, _ -> {}), new KeyFolder(keys)), false)
                    .apply(new Site("jakarta", cluster), roles);

            assertTrue(api.cameTogether());
            assertEquals(
                    names,
                    api.requests("PATCH .*").stream()
                            .map(request -> request.replaceAll(".*/|\\?.*", ""))
                            .toList());
        }
    }
}
