package dev.siaga.adapter.wire;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * One rest client for each way in, kept while it is in use: a rotated Secret makes a new one, and the old one is
 * closed. Each estate may have Secrets of its own, so hundreds may be in use.
 *
 * @param <W> what a client is made from: two that are equal share one
 * @param <C> the client
 */
public final class KeptClients<W, C> {
    /** Longer than any request takes, and than the time between two looks or evaluations. */
    private static final Duration IN_USE = Duration.ofMinutes(5);

    private final Cache<W, C> clients;

    public KeptClients() {
        this(System::nanoTime);
    }

    KeptClients(LongSupplier nanoTime) {
        clients = Caffeine.newBuilder()
                .ticker(nanoTime::getAsLong)
                .expireAfterAccess(IN_USE)
                .executor(Runnable::run)
                .<W, C>removalListener((_, client, _) -> close(client))
                .build();
    }

    public C by(W way, Function<W, C> build) {
        return clients.get(way, build);
    }

    private void close(C client) {
        try {
            ((Closeable) client).close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
