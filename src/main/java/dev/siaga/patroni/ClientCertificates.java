package dev.siaga.patroni;

import dev.siaga.adapter.patroni.PatroniAccess.ClientCertificate;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The certificate that Siaga shows where Patroni asks for one: {@code tls.crt} and {@code tls.key} beside the authority. The Secret may be the one that Patroni's
 * own server certificate is in. One that can't be a client's isn't shown, since a member that only likes to see one would let nobody in with it.
 */
final class ClientCertificates {
    static final String CERTIFICATE = "tls.crt";
    static final String KEY = "tls.key";

    private static final List<String> OF_CLIENTS = List.of("1.3.6.1.5.5.7.3.2", "2.5.29.37.0");

    private ClientCertificates() {}

    static Optional<ClientCertificate> in(Map<String, String> secret) {
        String certificate = secret.getOrDefault(CERTIFICATE, "").strip();
        String key = secret.getOrDefault(KEY, "").strip();
        return isOfAClient(certificate) && isOpen(key)
                ? Optional.of(new ClientCertificate(certificate, key))
                : Optional.empty();
    }

    private static boolean isOpen(String key) {
        return key.contains("PRIVATE KEY-----") && !key.contains("ENCRYPTED");
    }

    /** One that doesn't say what it is for is for everything. */
    private static boolean isOfAClient(String certificate) {
        try {
            var first = (X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(certificate.getBytes(StandardCharsets.US_ASCII)));
            List<String> uses = first.getExtendedKeyUsage();
            return uses == null || uses.stream().anyMatch(OF_CLIENTS::contains);
        } catch (CertificateException _) {
            return false;
        }
    }
}
