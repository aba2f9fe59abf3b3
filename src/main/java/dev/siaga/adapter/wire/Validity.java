package dev.siaga.adapter.wire;

import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** When a certificate begins and ends. */
public record Validity(Instant from, Instant until) {
    private static final Comparator<Validity> BY_END = Comparator.comparing(Validity::until);

    /** A chain ends with the first of its certificates. */
    public static Optional<Validity> ofChain(Stream<? extends Certificate> chain) {
        return all(chain).min(BY_END);
    }

    /** The same from PEM. Empty for a text that is no certificate. */
    public static Optional<Validity> ofChain(String pem) {
        try {
            return ofChain(PemTls.certificates(pem).stream());
        } catch (CertificateException _) {
            return Optional.empty();
        }
    }

    /** While an authority is replaced, both are trusted. The new one counts. */
    public static Optional<Validity> ofAuthorities(Stream<? extends Certificate> trusted) {
        return all(trusted).max(BY_END);
    }

    private static Stream<Validity> all(Stream<? extends Certificate> certificates) {
        return certificates
                .filter(X509Certificate.class::isInstance)
                .map(X509Certificate.class::cast)
                .map(one -> new Validity(
                        one.getNotBefore().toInstant(), one.getNotAfter().toInstant()));
    }
}
