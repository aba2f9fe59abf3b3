package dev.siaga.app;

import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.StandardHttpClient;
import io.fabric8.kubernetes.client.http.StandardHttpClientBuilder;
import io.fabric8.kubernetes.client.http.StandardHttpRequest;
import io.fabric8.kubernetes.client.http.StandardWebSocketBuilder;
import io.fabric8.kubernetes.client.http.WebSocket;
import io.fabric8.kubernetes.client.http.WebSocketResponse;
import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Sends each request of one Kubernetes client through its {@link ApiLane}. Two clients wouldn't do: the framework elects
 * the leader with the client that it uses for all else. Tokens and second tries are handled above the lanes, once.
 */
final class LanedHttp implements HttpClient.Factory {
    private final Map<ApiLane, HttpClient.Factory> sockets;
    private final String namespace;

    private final AtomicBoolean ended = new AtomicBoolean();

    /** @param namespace the operator's own */
    LanedHttp(Map<ApiLane, HttpClient.Factory> sockets, String namespace) {
        this.sockets = sockets;
        this.namespace = namespace;
    }

    @Override
    public HttpClient.Builder newBuilder() {
        return new ClientBuilder();
    }

    private final class ClientBuilder extends StandardHttpClientBuilder<Client, LanedHttp, ClientBuilder> {
        ClientBuilder() {
            super(LanedHttp.this);
        }

        /** A client that is derived from another shares its lanes. */
        @Override
        public Client build() {
            return new Client(this, client == null ? lanes() : client.lanes);
        }

        private Map<ApiLane, StandardHttpClient<?, ?, ?>> lanes() {
            Map<ApiLane, StandardHttpClient<?, ?, ?>> lanes = new EnumMap<>(ApiLane.class);
            sockets.forEach((lane, factory) -> lanes.put(lane, alike(factory.newBuilder())));
            return lanes;
        }

        /** From the Config, each lane would read all certificates again. */
        private StandardHttpClient<?, ?, ?> alike(HttpClient.Builder lane) {
            if (connectTimeout != null) {
                lane.connectTimeout(connectTimeout.toMillis(), TimeUnit.MILLISECONDS);
            }
            return (StandardHttpClient<?, ?, ?>) lane.followAllRedirects()
                    .sslContext(keyManagers, trustManagers)
                    .tlsVersions(tlsVersions)
                    .tlsServerName(tlsServerName)
                    .proxyType(proxyType)
                    .proxyAddress(proxyAddress)
                    .proxyAuthorization(proxyAuthorization)
                    .build();
        }

        @Override
        protected ClientBuilder newInstance(LanedHttp same) {
            return new ClientBuilder();
        }
    }

    private final class Client extends StandardHttpClient<Client, LanedHttp, ClientBuilder> {
        private final Map<ApiLane, StandardHttpClient<?, ?, ?>> lanes;

        Client(ClientBuilder builder, Map<ApiLane, StandardHttpClient<?, ?, ?>> lanes) {
            super(builder, ended);
            this.lanes = lanes;
        }

        @Override
        public CompletableFuture<HttpResponse<AsyncBody>> consumeBytesDirect(
                StandardHttpRequest request, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
            ApiLane lane = ApiLane.of(request.uri().getRawPath(), namespace);

            return lanes.get(lane).consumeBytesDirect(request, consumer);
        }

        @Override
        public CompletableFuture<WebSocketResponse> buildWebSocketDirect(
                StandardWebSocketBuilder watch, WebSocket.Listener listener) {
            return lanes.get(ApiLane.WATCHES).buildWebSocketDirect(watch, listener);
        }

        @Override
        protected void doClose() {
            lanes.values().forEach(HttpClient::close);
        }
    }
}
