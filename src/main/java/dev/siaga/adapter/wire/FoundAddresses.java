package dev.siaga.adapter.wire;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/**
 * Addresses that have to be asked for, of a name server for one: found beside whoever needs them, so that one who is silent holds up nobody once the
 * search has had a second. What was found holds until something else is.
 */
public final class FoundAddresses {
    private static final long FOR = Duration.ofSeconds(30).toNanos();
    private static final long FIRST = Duration.ofSeconds(1).toNanos();

    private final Callable<Set<InetSocketAddress>> search;
    private final AtomicBoolean searching = new AtomicBoolean(true);
    private final CountDownLatch first = new CountDownLatch(1);
    private final long begun = System.nanoTime();
    private volatile Set<InetSocketAddress> found = Set.of();
    private volatile long searchedAt = begun;

    public FoundAddresses(Callable<Set<InetSocketAddress>> search) {
        this.search = search;
        Thread.startVirtualThread(this::search);
    }

    /** Those of a name. */
    public FoundAddresses(String host, int port) {
        this(() -> DnsCache.SYSTEM.required(host).stream()
                .map(address -> new InetSocketAddress(address, port))
                .collect(Collectors.toSet()));
    }

    public boolean hold(InetAddress address, int port) {
        if (System.nanoTime() - searchedAt >= FOR && searching.compareAndSet(false, true)) {
            Thread.startVirtualThread(this::search);
        }
        try {
            first.await(begun + FIRST - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return found.contains(new InetSocketAddress(address, port));
    }

    private void search() {
        try {
            found = Set.copyOf(search.call());
        } catch (Exception _) {
            // Whom it asked is away: what was found before holds.
        } finally {
            searchedAt = System.nanoTime();
            searching.set(false);
            first.countDown();
        }
    }
}
