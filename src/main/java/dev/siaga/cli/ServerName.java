package dev.siaga.cli;

import dev.siaga.operator.ApiSockets;
import java.util.List;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;

/**
 * Clients that ask for a cluster's {@code tls-server-name}, which tunnels and gateways need. Java then accepts a certificate for that name, or for the
 * server's address.
 */
final class ServerName extends ApiSockets {
    private final SNIHostName name;

    ServerName(String name, Silence allowed) {
        super(allowed);
        try {
            this.name = new SNIHostName(name);
        } catch (IllegalArgumentException _) {
            throw new Problem("the tls-server-name %s is no DNS name: correct it in the kubeconfig".formatted(name));
        }
    }

    @Override
    protected void prepare(SSLEngine engine) {
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setServerNames(List.of(name));
        engine.setSSLParameters(parameters);
    }
}
