package dev.siaga.adapter.wire;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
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
    private static final int FEW = 16;
    private static final float LOAD = 0.75f;
    /** Longer than any request takes, and than the time between two looks or evaluations. */
    private static final Duration IN_USE = Duration.ofMinutes(5);

    private record Used<C>(C client, long at) {}

    private final SequencedMap<W, Used<C>> clients = new LinkedHashMap<>(FEW, LOAD, true);
    private final LongSupplier nanoTime;

    public KeptClients() {
        this(System::nanoTime);
    }

    KeptClients(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    public synchronized C by(W way, Function<W, C> build) {
        long now = nanoTime.getAsLong();
        Used<C> used =
                clients.compute(way, (_, last) -> new Used<>(last == null ? build.apply(way) : last.client(), now));
        while (clients.size() > FEW && now - clients.firstEntry().getValue().at() > IN_USE.toNanos()) {
            close(clients.pollFirstEntry().getValue().client());
        }
        return used.client();
    }

    private void close(C client) {
        try {
            ((Closeable) client).close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
