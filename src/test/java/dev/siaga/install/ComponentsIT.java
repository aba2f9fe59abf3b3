package dev.siaga.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.lab.Command;
import dev.siaga.lab.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the kustomize components change in the shipped manifests. */
class ComponentsIT {
    private static final String SAMPLE = "samples/complete/jakarta";

    @TempDir
    private Path folder;

    @Test
    void only_the_archive_needs_a_shared_volume() throws IOException {
        String archiving = built(SAMPLE, "samples/complete/archive");

        assertFalse(built(SAMPLE).contains("ReadWriteMany"));
        assertTrue(archiving.contains("ReadWriteMany") && archiving.contains("archive_command"));
        assertEquals(3, count(archiving, "mountPath: /archive"), "the members, the reporting database and the backup");
    }

    @Test
    void no_load_balancer_of_the_sample_admits_everybody() throws IOException {
        String sample = built(SAMPLE);

        assertEquals(
                List.of(3L, 3L),
                List.of(count(sample, "type: LoadBalancer"), count(sample, "loadBalancerSourceRanges:")));
    }

    @ParameterizedTest
    @ValueSource(strings = {SAMPLE, "quorum/jakarta", "quorum/roles"})
    void on_openshift_no_pod_has_a_fixed_user(String part) throws IOException {
        String adapted = built(part, "openshift");

        assertTrue(built(part).contains("runAsUser:"));
        assertEquals(0, count(adapted, "runAsUser:") + count(adapted, "runAsGroup:") + count(adapted, "fsGroup:"));
        assertEquals(count(built(part), "runAsNonRoot:"), count(adapted, "runAsNonRoot:"));
        assertEquals(part.equals(SAMPLE), adapted.contains("endpoints/restricted"));
    }

    private static long count(String manifests, String text) {
        return manifests.lines().filter(line -> line.contains(text)).count();
    }

    private String built(String part, String... components) throws IOException {
        Path config = folder.relativize(Tools.repository().resolve("config"));
        Files.writeString(
                folder.resolve("kustomization.yaml"),
                "resources: [%s]\ncomponents: %s\n"
                        .formatted(
                                config.resolve(part),
                                Stream.of(components).map(config::resolve).toList()));
        return Command.run(List.of(Tools.installed().kubectl().toString(), "kustomize", folder.toString()));
    }
}
