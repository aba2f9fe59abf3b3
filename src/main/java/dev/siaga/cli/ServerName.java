package dev.siaga.cli;

import io.fabric8.kubernetes.client.vertx.VertxHttpClientFactory;
import io.netty.handler.ssl.DelegatingSslContext;
import io.vertx.core.net.JdkSSLEngineOptions;
import io.vertx.core.net.SSLEngineOptions;
import io.vertx.core.spi.tls.SslContextFactory;
import io.vertx.ext.web.client.WebClientOptions;
import java.util.List;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;

/**
 * Clients that ask for a cluster's {@code tls-server-name}, which tunnels and gateways need. Java then accepts a certificate for that name, or for the
 * server's address.
 */
final class ServerName extends VertxHttpClientFactory {
    private final SNIHostName name;

    ServerName(String name) {
        try {
            this.name = new SNIHostName(name);
        } catch (IllegalArgumentException _) {
            throw new Problem("the tls-server-name %s is no DNS name: correct it in the kubeconfig".formatted(name));
        }
    }

    @Override
    protected void additionalConfig(WebClientOptions options) {
        SSLEngineOptions usual = options.getSslEngineOptions();
        options.setSslEngineOptions(new JdkSSLEngineOptions() {
            @Override
            public JdkSSLEngineOptions copy() {
                return this;
            }

            @Override
            public SslContextFactory sslContextFactory() {
                return naming(usual.sslContextFactory());
            }
        });
    }

    private SslContextFactory naming(SslContextFactory usual) {
        return () -> new DelegatingSslContext(usual.create()) {
            @Override
            protected void initEngine(SSLEngine engine) {
                SSLParameters parameters = engine.getSSLParameters();
                parameters.setServerNames(List.of(name));
                engine.setSSLParameters(parameters);
            }
        };
    }
}
