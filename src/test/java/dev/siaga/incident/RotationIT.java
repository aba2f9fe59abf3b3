package dev.siaga.incident;

import static dev.siaga.incident.OperatorProcess.soon;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The packaged operator and a real quorum over mutual TLS, whose authority is replaced while the operator runs. */
@Tag("slow")
class RotationIT {
    @TempDir
    private Path folder;

    @Test
    void new_certificates_are_taken_up_without_a_restart() throws IOException {
        try (var city = new CityWithQuorum(folder)) {
            city.operator()
                    .start(
                            OperatorProcess.AS_IN_THE_LAB,
                            Stream.concat(city.settings().stream(), Stream.of("-Dquarkus.tls.quorum.reload-period=1S"))
                                    .toList());
            city.applyEstate();
            city.awaitQuorum("True");
            long pid = city.operator().pid();

            city.renewQuorumAuthority();
            city.awaitQuorum("False");
            soon(() -> assertTrue(city.quorumMessage().contains("x509: "), city::quorumMessage));

            city.mount();
            city.awaitQuorum("True");
            city.awaitEndsTold();
            assertEquals(pid, city.operator().pid());
        }
    }
}
