package dev.siaga.cli;

import dev.siaga.adapter.wire.PemTls;
import dev.siaga.lab.CertificateAuthority;
import dev.siaga.lab.Credentials;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import javax.net.ssl.SSLPeerUnverifiedException;

/** A TLS server on this machine's own address, and a proxy that leads only there. They note who a caller says it is, and let nobody in. */
final class Doorman implements AutoCloseable {
    private static final String HERE = "127.0.0.1";

    private final Vertx vertx = Vertx.vertx();
    private final Set<String> heard = new ConcurrentSkipListSet<>();
    private final Set<String> namespaces = new ConcurrentSkipListSet<>();
    private final int port;

    /** @param name the only one in its certificate */
    Doorman(CertificateAuthority authority, String name) {
        Credentials own = authority.server("api", List.of(name));
        PemTls tls = PemTls.trusting(authority.certificatePem(), own.certificate(), own.key());
        var options = new HttpServerOptions()
                .setSsl(true)
                .setSni(true)
                .setClientAuth(ClientAuth.REQUEST)
                .setTrustOptions(tls.getTrustStoreOptions())
                .setKeyCertOptions(tls.getKeyStoreOptions());
        port = done(vertx.createHttpServer(options).requestHandler(this::note).listen(0, HERE))
                .actualPort();
    }

    String url() {
        return "https://%s:%d".formatted(HERE, port);
    }

    /** Starts the proxy, and gives its URL. */
    String proxy() {
        var proxy = vertx.createHttpServer().requestHandler(request -> {
            heard.add("proxy=" + request.method());
            request.pause();
            vertx.createNetClient()
                    .connect(port, HERE)
                    .onSuccess(server -> request.toNetSocket().onSuccess(caller -> {
                        caller.pipeTo(server);
                        server.pipeTo(caller);
                    }));
        });
        return "http://%s:%d".formatted(HERE, done(proxy.listen(0, HERE)).actualPort());
    }

    /** Since this was last asked, by the alphabet. */
    String heard() {
        String all = String.join(" ", heard);
        heard.clear();
        return all;
    }

    Set<String> namespaces() {
        return namespaces;
    }

    private void note(HttpServerRequest request) {
        namespaces.add(request.path().replaceFirst(".*/namespaces/([^/]*).*", "$1"));
        request.headers().forEach((header, value) -> {
            String name = header.toLowerCase(Locale.ROOT);
            if (name.startsWith("impersonate-")) {
                heard.add(name.replace("impersonate-", "as-") + "=" + value);
            } else if (name.equals("authorization")) {
                heard.add(value.replace("Bearer ", "token="));
            }
        });
        if (request.connection().indicatedServerName() != null) {
            heard.add("name=" + request.connection().indicatedServerName());
        }
        try {
            heard.add(request.sslSession().getPeerPrincipal().getName());
        } catch (SSLPeerUnverifiedException _) {
            // It showed no certificate.
        }
        request.response()
                .setStatusCode("Bearer ended".equals(request.getHeader("Authorization")) ? 401 : 403)
                .end();
    }

    private static <T> T done(Future<T> future) {
        return future.toCompletionStage().toCompletableFuture().join();
    }

    @Override
    public void close() {
        done(vertx.close());
    }
}
