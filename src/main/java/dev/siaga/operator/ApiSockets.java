package dev.siaga.operator;

import io.fabric8.kubernetes.client.vertx.VertxHttpClientFactory;
import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.handler.ssl.DelegatingSslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.JdkSSLEngineOptions;
import io.vertx.core.net.SSLEngineOptions;
import io.vertx.core.spi.tls.SslContextFactory;
import io.vertx.ext.web.client.WebClientOptions;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import jdk.net.ExtendedSocketOptions;

/**
 * Connections to an API server that end when it is gone. A machine that loses power closes none. By itself, the client
 * would wait minutes for a watch, and for ever for the rest of an answer: its timeout covers only the headers.
 */
public class ApiSockets extends VertxHttpClientFactory {
    /**
     * @param machine how long it may leave TCP's keep-alives unanswered; two seconds or more
     * @param answer how long an answer may pause, though a machine is there, such as a proxy; zero for no limit
     */
    public record Silence(Duration machine, Duration answer) {}

    private final Silence allowed;

    /** Each client has threads of its own. */
    public ApiSockets(Silence allowed) {
        this.allowed = allowed;
    }

    public ApiSockets(Silence allowed, Vertx threads) {
        super(threads);
        this.allowed = allowed;
    }

    /** Before each handshake. */
    protected void prepare(SSLEngine engine) {}

    @Override
    protected final void additionalConfig(WebClientOptions options) {
        if (allowed.answer().isPositive()) {
            int seconds = Math.clamp(allowed.answer().toSeconds(), 2, Integer.MAX_VALUE);
            options.setIdleTimeout(seconds).setIdleTimeoutUnit(TimeUnit.SECONDS);
            // That time also runs in the pool: it must not be over just when a request begins.
            options.setKeepAliveTimeout(Math.min(options.getKeepAliveTimeout(), seconds - 1));
        }
        SSLEngineOptions usual = options.getSslEngineOptions();
        options.setSslEngineOptions(new JdkSSLEngineOptions() {
            @Override
            public JdkSSLEngineOptions copy() {
                return this;
            }

            @Override
            public SslContextFactory sslContextFactory() {
                return tuning(usual.sslContextFactory());
            }
        });
    }

    /** Vert.x ignores its own options for a client's keep-alive times. Only the handshake leads to the socket. */
    private SslContextFactory tuning(SslContextFactory usual) {
        return () -> new DelegatingSslContext(usual.create()) {
            @Override
            protected void initEngine(SSLEngine engine) {

                prepare(engine);
            }

            @Override
            protected void initHandler(SslHandler tls) {
                super.initHandler(tls);
                var _ = tls.handshakeFuture().addListener(_ -> keepAlive(tls.handshakeFuture()));
            }
        };
    }

    /** Two kernels do this, so it doesn't matter how busy the operator or the server is. */
    private void keepAlive(Future<Channel> handshake) {
        if (!handshake.isSuccess() || !handshake.getNow().isOpen()) {
            return;
        }
        int seconds = Math.toIntExact(allowed.machine().toSeconds());
        int quiet = seconds / 2;
        ChannelConfig socket = handshake.getNow().config();
        socket.setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE), quiet);
        socket.setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL), 1);
        socket.setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPCOUNT), seconds - quiet);
        socket.setOption(ChannelOption.SO_KEEPALIVE, true);
    }
}
