package dev.siaga.adapter.wire;

import io.quarkus.tls.BaseTlsConfiguration;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.SSLOptions;
import io.vertx.core.net.TrustOptions;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** TLS out of the PEM texts of a Secret, without files. */
public final class PemTls extends BaseTlsConfiguration {
    private static final Set<String> WITH_TWO_GOODBYES = Set.of("TLSv1.2");

    private final TrustOptions trust;
    private final KeyCertOptions key;
    private final Set<String> protocols;

    private PemTls(TrustOptions trust, KeyCertOptions key, Set<String> protocols) {
        this.trust = trust;
        this.key = key;
        this.protocols = protocols;
    }

    private PemTls(String authority, KeyCertOptions key) {
        this(
                new PemTrustOptions().addCertValue(Buffer.buffer(authority)),
                key,
                new SSLOptions().getEnabledSecureTransportProtocols());
    }

    public static Collection<? extends Certificate> certificates(String pem) throws CertificateException {
        return CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII)));
    }

    public static PemTls trusting(String authority) {
        return new PemTls(authority, null);
    }

    /**
     * For a peer that ends its answer by closing TLS, and the connection only once the client has closed TLS as well. Java does that of itself up to TLS 1.2; later
     * both would wait for each other.
     */
    public PemTls closingInReturn() {
        return new PemTls(trust, key, WITH_TWO_GOODBYES);
    }

    /** For peers that are asked by their address and whose certificates may have only the DNS names that these addresses stand for. */
    public PemTls knowing(
            String authority, Function<String, Optional<String>> names, BiConsumer<String, Validity> shown) {
        return new PemTls(TrustOptions.wrap(PeersByName.of(authority, names, shown)), key, protocols);
    }

    /** Shows a certificate of its own to peers that ask for one. */
    public static PemTls trusting(String authority, String certificate, String key) {
        return new PemTls(
                authority,
                new PemKeyCertOptions().addCertValue(Buffer.buffer(certificate)).addKeyValue(Buffer.buffer(key)));
    }

    @Override
    public TrustOptions getTrustStoreOptions() {
        return trust;
    }

    @Override
    public KeyCertOptions getKeyStoreOptions() {
        return key;
    }

    @Override
    public SSLOptions getSSLOptions() {
        return new SSLOptions()
                .setTrustOptions(trust)
                .setKeyCertOptions(key)
                .setEnabledSecureTransportProtocols(protocols);
    }
}
