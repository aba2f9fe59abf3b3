package dev.siaga.adapter.wire;

import io.vertx.core.http.HttpClientResponse;
import jakarta.ws.rs.client.ClientRequestContext;
import jakarta.ws.rs.client.ClientResponseContext;
import org.jboss.resteasy.reactive.client.impl.ClientRequestContextImpl;
import org.jboss.resteasy.reactive.client.impl.PreservesThreadClientResponseFilter;

/**
 * Takes an answer off its connection as it comes. By itself a rest client asks for each piece only when the one before was read, so two threads wait for each
 * other at every piece. On a busy machine a megabyte then takes seconds, and the peer seems silent.
 */
public final class ReadAhead implements PreservesThreadClientResponseFilter {
    /** No piece of a rest client is longer. */
    private static final int PIECE = 8192;

    private final int pieces;

    /** @param maxBytes so much may wait in memory for its reader */
    public ReadAhead(int maxBytes) {
        this.pieces = Math.ceilDiv(maxBytes, PIECE);
    }

    @Override
    public void filter(ClientRequestContext request, ClientResponseContext response) {
        if (request instanceof ClientRequestContextImpl call
                && call.getRestClientRequestContext().getVertxClientResponse() instanceof HttpClientResponse answer) {
            answer.fetch(pieces);
        }
    }
}
