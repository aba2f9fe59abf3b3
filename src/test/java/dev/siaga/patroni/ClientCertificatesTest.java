package dev.siaga.patroni;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.adapter.patroni.PatroniAccess.ClientCertificate;
import dev.siaga.lab.CertificateAuthority;
import dev.siaga.lab.Credentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which of what a Secret holds beside the authority is shown to Patroni. */
class ClientCertificatesTest {
    private final CertificateAuthority authority = new CertificateAuthority("patroni");
    private final Credentials client = authority.client("CN=siaga");

    @Test
    void aPairForClientsIsShown() {
        assertEquals(
                Optional.of(new ClientCertificate(
                        client.certificate().strip(), client.key().strip())),
                shown(client.certificate(), client.key()));
    }

    @Test
    void oneForServersOnlyIsNot() throws IOException {
        String server = Files.readString(Path.of("src/test/resources/patroni/for-servers-only.crt"));

        assertEquals(Optional.empty(), shown(server, client.key()));
    }

    @Test
    void whatCannotBeReadIsNotAndTheAuthorityStillCounts() {
        assertEquals(Optional.empty(), ClientCertificates.in(Map.of("ca.crt", authority.certificatePem())));
        assertEquals(Optional.empty(), shown(client.certificate(), ""));
        assertEquals(Optional.empty(), shown("gibberish", client.key()));
        assertEquals(
                Optional.empty(),
                shown(client.certificate(), client.key().replace("BEGIN PRIVATE", "BEGIN ENCRYPTED PRIVATE")));
    }

    private static Optional<ClientCertificate> shown(String certificate, String key) {
        return ClientCertificates.in(Map.of("tls.crt", certificate, "tls.key", key));
    }
}
