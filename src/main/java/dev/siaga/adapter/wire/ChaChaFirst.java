package dev.siaga.adapter.wire;

import io.netty.handler.ssl.SslProvider;
import io.vertx.core.net.JdkSSLEngineOptions;
import io.vertx.core.spi.tls.DefaultSslContextFactory;
import io.vertx.core.spi.tls.SslContextFactory;
import java.security.GeneralSecurityException;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;

/**
 * Java's own TLS, which offers ChaCha20 before its other ciphers. Without its optimising compiler a JVM doesn't use the
 * processor's instructions for AES, and needs five times as long for it. Peers such as etcd take the client's first
 * choice. The order is made here, since Vert.x loses the one that its options have.
 */
public final class ChaChaFirst extends JdkSSLEngineOptions {
    private static final String IN_TLS_13 = "TLS_CHACHA20_POLY1305_SHA256";

    /** The same for a client that makes its TLS by itself. Netty's own list lacks the cipher. */
    public static void offer(SSLEngine engine) {
        Stream<String> lacking = Stream.of(engine.getSupportedCipherSuites()).filter(IN_TLS_13::equals);
        Stream<String> all = Stream.concat(Stream.of(engine.getEnabledCipherSuites()), lacking);
        engine.setEnabledCipherSuites(inOrder(all.toList()).toArray(String[]::new));
    }

    @Override
    public ChaChaFirst copy() {
        return new ChaChaFirst();
    }

    @Override
    public SslContextFactory sslContextFactory() {
        return new DefaultSslContextFactory(SslProvider.JDK, false) {
            @Override
            public SslContextFactory enabledCipherSuites(Set<String> chosen) {
                return super.enabledCipherSuites(inOrder(chosen.isEmpty() ? usual() : chosen));
            }
        };
    }

    private static Set<String> inOrder(Collection<String> suites) {
        return suites.stream()
                .sorted(Comparator.comparing(suite -> !suite.contains("CHACHA20")))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private static List<String> usual() {
        try {
            // Not the default context: it would need the system's authorities, which a client may not use at all.
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[0], null);
            return List.of(context.getDefaultSSLParameters().getCipherSuites());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java has no TLS", e);
        }
    }
}
