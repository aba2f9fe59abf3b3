package dev.siaga.adapter.etcd;

import dev.siaga.adapter.wire.Validity;
import io.quarkus.tls.TlsConfiguration;
import io.quarkus.tls.TlsConfigurationRegistry;
import jakarta.inject.Singleton;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The certificates with which this operator reaches the quorum now. Empty without TLS. */
@Singleton
public class QuorumCertificates {
    private final QuorumSettings settings;
    private final TlsConfigurationRegistry tls;

    QuorumCertificates(QuorumSettings settings, TlsConfigurationRegistry tls) {
        this.settings = settings;
        this.tls = tls;
    }

    public Optional<Validity> own() {
        return Validity.ofChain(in(TlsConfiguration::getKeyStore));
    }

    public Optional<Validity> authority() {
        return Validity.ofAuthorities(in(TlsConfiguration::getTrustStore));
    }

    private Stream<Certificate> in(Function<TlsConfiguration, KeyStore> store) {
        return tls.get(settings.tls()).map(store).stream().flatMap(found -> certificates(found).stream());
    }

    private static List<Certificate> certificates(KeyStore store) {
        try {
            List<Certificate> all = new ArrayList<>();
            for (String name : Collections.list(store.aliases())) {
                all.add(store.getCertificate(name));
            }
            return all;
        } catch (KeyStoreException e) {
            throw new IllegalStateException("the quorum's certificates are not loaded", e);
        }
    }
}
