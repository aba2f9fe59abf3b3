package dev.siaga.adapter.wire;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Trusts an authority, and a peer that is asked by its address also when its certificate has nothing but the DNS name of that peer. So the cluster's DNS need
 * not answer while a city is in trouble.
 */
final class PeersByName extends X509ExtendedTrustManager {
    private static final int DNS = 2;
    private static final String WHATEVER_THE_ADDRESS = "";

    private final X509ExtendedTrustManager authority;
    private final Function<String, Optional<String>> names;
    private final BiConsumer<String, Validity> shown;

    private PeersByName(
            X509ExtendedTrustManager authority,
            Function<String, Optional<String>> names,
            BiConsumer<String, Validity> shown) {
        this.authority = authority;
        this.names = names;
        this.shown = shown;
    }

    /**
     * @param names the DNS name of the peer at an address, without the cluster's domain, such as {@code db-0.db-pods.orders.svc}
     * @param shown is told the address and the certificate of each peer, also of one that isn't trusted any more
     */
    static PeersByName of(String pem, Function<String, Optional<String>> names, BiConsumer<String, Validity> shown) {
        try {
            KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
            trusted.load(null, null);
            int number = 0;
            for (Certificate one : PemTls.certificates(pem)) {
                trusted.setCertificateEntry("authority-" + number++, one);
            }
            TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
            factory.init(trusted);
            return Arrays.stream(factory.getTrustManagers())
                    .filter(X509ExtendedTrustManager.class::isInstance)
                    .map(X509ExtendedTrustManager.class::cast)
                    .findFirst()
                    .map(manager -> new PeersByName(manager, names, shown))
                    .orElseThrow();
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalArgumentException("the CA certificate can't be read: " + e.getMessage(), e);
        }
    }

    /** The platform compares the certificate with the address, unless it has the name of who is there. */
    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        Optional<String> address = Optional.ofNullable(engine.getPeerHost());
        address.ifPresent(at -> Validity.ofChain(Arrays.stream(chain)).ifPresent(its -> shown.accept(at, its)));
        Optional<String> name = address.flatMap(names);
        if (name.isPresent() && has(chain[0], name.get())) {
            SSLParameters parameters = engine.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm(WHATEVER_THE_ADDRESS);
            engine.setSSLParameters(parameters);
        }
        authority.checkServerTrusted(chain, type, engine);
    }

    private static boolean has(X509Certificate certificate, String name) throws CertificateParsingException {
        return Objects.requireNonNullElse(certificate.getSubjectAlternativeNames(), List.<List<?>>of()).stream()
                .filter(other -> other.getFirst().equals(DNS))
                .anyMatch(other -> names((String) other.get(1), name));
    }

    /** With the cluster's domain behind it or not, and with an asterisk for the member itself. */
    static boolean names(String written, String name) {
        String dns = written.toLowerCase(Locale.ROOT);
        String whole = dns.startsWith("*.") ? name.substring(0, name.indexOf('.')) + dns.substring(1) : dns;
        return whole.equals(name) || whole.startsWith(name + ".");
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        authority.checkServerTrusted(chain, type, socket);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        authority.checkServerTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        authority.checkClientTrusted(chain, type, socket);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        authority.checkClientTrusted(chain, type, engine);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        authority.checkClientTrusted(chain, type);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return authority.getAcceptedIssuers();
    }
}
