package dev.siaga.adapter.wire;

import io.quarkus.rest.client.reactive.QuarkusRestClientBuilder;
import jakarta.ws.rs.client.ClientRequestContext;
import jakarta.ws.rs.client.ClientRequestFilter;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** What every rest client begins with. */
public final class RestClients {
    private RestClients() {}

    /**
     * Bounded in time; goes nowhere but where it is sent, and takes any status for an answer, so that a {@link BoundedExchange} reads what
     * the peer said. A handshake fails before the request does: what comes later Vert.x neither uses nor closes, and a peer with few threads, as Patroni,
     * would wait for that request for ever.
     */
    public static QuarkusRestClientBuilder to(URI address, Duration connectTimeout, Duration readTimeout) {
        Duration handshake = readTimeout.multipliedBy(9).dividedBy(10);
        Duration request = "https".equals(address.getScheme()) ? connectTimeout.plus(readTimeout) : readTimeout;
        return QuarkusRestClientBuilder.newBuilder()
                .baseUri(address)
                .register((ClientRequestFilter) RestClients::resolve)
                // Comes after what a configuration of TLS says of it.
                .httpClientOptionsCustomizer(options -> options.setSslHandshakeTimeout(handshake.toMillis())
                        .setSslHandshakeTimeoutUnit(TimeUnit.MILLISECONDS))
                .connectTimeout(connectTimeout.toMillis(), TimeUnit.MILLISECONDS)
                .readTimeout(request.toMillis(), TimeUnit.MILLISECONDS)
                .followRedirects(false)
                .disableDefaultMapper(true);
    }

    /** The event loop that connects can't wait for DNS, so the caller's thread does. */
    private static void resolve(ClientRequestContext request) throws UnknownHostException {
        String host = request.getUri().getHost();
        if (host != null) {
            DnsCache.SYSTEM.required(host);
        }
    }
}
