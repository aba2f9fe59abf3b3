package dev.siaga.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.agent.GuardReport;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ShippedGuardsTest {
    private static final Path GUARDS = Path.of("config/guards");

    @Test
    void init_writes_every_guard_unchanged() throws IOException {
        var written = Serialization.unmarshal(ShippedGuards.manifest("orders"), ConfigMap.class);

        try (var files = Files.list(GUARDS)) {
            for (Path file :
                    files.filter(one -> !one.endsWith("kustomization.yaml")).toList()) {
                assertEquals(
                        Files.readString(file),
                        written.getData().get(file.getFileName().toString()));
                assertTrue(Files.readString(GUARDS.resolve("kustomization.yaml"))
                        .contains(file.getFileName().toString()));
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "guards/keep-wal.py, VERSION = ",
        "guards/kustomization.yaml, siaga.dev/guards:",
        "chart/templates/guards.yaml, siaga.dev/guards"
    })
    void each_way_to_install_them_names_the_same_version(String file, String key) throws IOException {
        assertTrue(Files.readAllLines(Path.of("config", file)).stream()
                .anyMatch(line -> line.contains(key) && line.contains("\"" + GuardReport.VERSION + "\"")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"guard-rewind.sh", "log-end.py"})
    void their_paths_in_the_sample_still_lead_to_them(String name) throws IOException {
        assertTrue(Files.isSameFile(GUARDS.resolve(name), Path.of("config/samples/complete/base/database", name)));
    }
}
