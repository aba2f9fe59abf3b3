package dev.siaga.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.lab.CertificateAuthority;
import dev.siaga.lab.Credentials;
import dev.siaga.lab.OperatorProgram;
import dev.siaga.lab.Patience;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnfinishedStartIT {
    private static final int ENDED_BY_SIGTERM = 143;

    @TempDir
    private Path folder;

    @Test
    void an_operator_that_waits_for_its_api_server_ends_when_it_is_told_to() throws Exception {
        Path log = folder.resolve("log");
        Process operator = start(log);
        try {
            Patience.until(
                    "a first try to reach the API server",
                    Duration.ofSeconds(60),
                    () -> Files.readString(log).contains("Connection refused") || !operator.isAlive());
            assertTrue(operator.isAlive(), Files.readString(log));

            operator.destroy();

            Patience.until("its end", Duration.ofSeconds(10), () -> !operator.isAlive());
            assertEquals(ENDED_BY_SIGTERM, operator.exitValue());
        } finally {
            operator.destroyForcibly();
        }
    }

    /** Nobody listens where its API server should be. */
    private Process start(Path log) throws IOException {
        var authority = new CertificateAuthority("quorum");
        Credentials own = authority.client("CN=operator");
        Files.writeString(folder.resolve("ca.crt"), authority.certificatePem());
        Files.writeString(folder.resolve("tls.crt"), own.certificate());
        Files.writeString(folder.resolve("tls.key"), own.key());
        var builder = new ProcessBuilder(OperatorProgram.chosen()
                        .command(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"), List.of("-Xmx128m")))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment()
                .putAll(Map.of(
                        "KUBERNETES_MASTER", "https://127.0.0.1:1",
                        "SIAGA_CITY", "jakarta",
                        "SIAGA_CERTIFICATES", folder.toString(),
                        "SIAGA_QUORUM_ENDPOINTS", "https://127.0.0.1:1",
                        "QUARKUS_HTTP_PORT", "0"));
        return builder.start();
    }
}
