package dev.siaga.cli;

import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.net.HttpURLConnection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;

/** Sends a token, and gets another when it is refused: a drill or a watch can last longer than a login. An empty one isn't sent. */
final class BearerToken implements Interceptor {
    private final UnaryOperator<String> insteadOf;
    private volatile String token;

    BearerToken(String first, UnaryOperator<String> insteadOf) {
        this.token = first;
        this.insteadOf = insteadOf;
    }

    @Override
    public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
        addTo(builder);
    }

    @Override
    public CompletableFuture<Boolean> afterFailure(BasicBuilder builder, HttpResponse<?> response, RequestTags tags) {
        if (response.code() != HttpURLConnection.HTTP_UNAUTHORIZED || token.isEmpty()) {
            return CompletableFuture.completedFuture(false);
        }
        // Not on the connection's thread, since a login may wait for a person. If it fails, the refusal is told.
        return CompletableFuture.supplyAsync(() -> insteadOf.apply(token), Thread::startVirtualThread)
                .thenApplyAsync(
                        newer -> {
                            token = newer;
                            addTo(builder);
                            return true;
                        },
                        callersThread())
                .exceptionally(_ -> false);
    }

    /** The client closes the refused connection and asks again. From another thread, it may ask on the one that is being closed. */
    private static Executor callersThread() {
        Context context = Vertx.currentContext();
        return context == null ? Runnable::run : task -> context.runOnContext(_ -> task.run());
    }

    private void addTo(BasicBuilder builder) {
        if (!token.isEmpty()) {
            builder.setHeader("Authorization", "Bearer " + token);
        }
    }
}
