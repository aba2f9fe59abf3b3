package dev.siaga.adapter.wire;

import io.vertx.core.Context;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The addresses of host names. Lookups run on threads of their own, so each caller chooses how long it waits. The last
 * known addresses stay in use while DNS fails: a server isn't gone because the resolver is.
 */
public final class DnsCache {
    public static final DnsCache SYSTEM = new DnsCache(InetAddress::getAllByName, () -> System.nanoTime(), null);

    /** How long a caller that may block waits for a name that has never had an address. */
    static final Duration FIRST_LOOKUP = Duration.ofSeconds(5);

    /** A working DNS answers within this time. After it, callers go on with the last known addresses. */
    private static final Duration REFRESH = Duration.ofMillis(200);

    static final Duration FRESH = Duration.ofSeconds(5);
    static final Duration RETRY = Duration.ofSeconds(1);

    /** A lookup that takes longer counts as failed, before the system's resolver gives up. */
    static final Duration TIMEOUT = Duration.ofSeconds(3);

    private static final Duration UNUSED = Duration.ofDays(1);

    /** A lookup pins its thread, so virtual threads would wait for each other. */
    private static final int THREADS = 32;

    /** Asks the system, and blocks. */
    @FunctionalInterface
    public interface Resolver {
        InetAddress[] lookUp(String host) throws UnknownHostException;
    }

    private final Map<String, Entry> entries = new ConcurrentHashMap<>();
    private final LongSupplier nanoTime;
    private volatile Resolver resolver;

    /** Made at the first lookup: a native executable makes its constants when it is built. */
    private Executor threads;

    /** @param threads null for a pool of its own */
    public DnsCache(Resolver resolver, LongSupplier nanoTime, Executor threads) {
        this.resolver = resolver;
        this.nanoTime = nanoTime;
        this.threads = threads;
    }

    void use(Resolver other) {
        resolver = other;
    }

    /** The addresses of a name, or the address that the text is. Empty if the name has never had any. */
    public List<InetAddress> addresses(String host, Duration limit) {
        return literal(host).map(List::of).orElseGet(() -> entry(host).addresses(limit));
    }

    /** The same, for a caller that needs an address. It waits for a first answer, but never on an event loop. */
    public List<InetAddress> required(String host) throws UnknownHostException {
        List<InetAddress> found = addresses(host, Context.isOnEventLoopThread() ? Duration.ZERO : FIRST_LOOKUP);
        if (found.isEmpty()) {
            throw new UnknownHostException("DNS gives no address for " + host);
        }
        return found;
    }

    /** What is known of one name. */
    public enum State {
        /** The text is an address, and needs no DNS. */
        LITERAL,
        /** The first lookup hasn't ended. */
        PENDING,
        RESOLVED,
        /** The last lookup failed, and the addresses from before are in use. */
        STALE,
        UNRESOLVED
    }

    /** Never waits. It begins a lookup if one is due, so a failure shows also while no connection is opened. */
    public State state(String host) {
        return literal(host).isPresent() ? State.LITERAL : entry(host).state();
    }

    private static Optional<InetAddress> literal(String host) {
        try {
            return Optional.of(InetAddress.ofLiteral(host));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private Entry entry(String host) {
        Entry known = entries.get(host);
        if (known != null) {
            return known;
        }
        entries.values().removeIf(Entry::unused);
        return entries.computeIfAbsent(host, Entry::new);
    }

    private synchronized Executor threads() {
        if (threads == null) {
            var pool = new ThreadPoolExecutor(
                    THREADS,
                    THREADS,
                    30,
                    TimeUnit.SECONDS,
                    new LinkedBlockingQueue<>(),
                    Thread.ofPlatform().daemon().name("dns-", 0).factory());
            pool.allowCoreThreadTimeOut(true);
            threads = pool;
        }
        return threads;
    }

    private Duration since(long nanos) {
        return Duration.ofNanos(nanoTime.getAsLong() - nanos);
    }

    private final class Entry {
        private final String host;
        private volatile List<InetAddress> last = List.of();
        private volatile boolean failed;
        private volatile long usedAt = nanoTime.getAsLong();
        private volatile long begunAt;
        private CountDownLatch lookup;

        Entry(String host) {
            this.host = host;
        }

        boolean unused() {
            return since(usedAt).compareTo(UNUSED) > 0;
        }

        List<InetAddress> addresses(Duration limit) {
            CountDownLatch ended = refresh();
            // Counted from the lookup's beginning, so that one slow lookup doesn't delay every request.
            Duration worthIt = last.isEmpty() ? limit : failed ? Duration.ZERO : REFRESH.minus(since(begunAt));
            long wait = Math.min(limit.toNanos(), worthIt.toNanos());
            try {
                if (wait > 0) {
                    var _ = ended.await(wait, TimeUnit.NANOSECONDS);
                }
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
            return last;
        }

        State state() {
            boolean overdue = refresh().getCount() > 0 && since(begunAt).compareTo(TIMEOUT) > 0;
            if (failed || overdue) {
                return last.isEmpty() ? State.UNRESOLVED : State.STALE;
            }
            return last.isEmpty() ? State.PENDING : State.RESOLVED;
        }

        private synchronized CountDownLatch refresh() {
            usedAt = nanoTime.getAsLong();
            if (lookup == null || lookup.getCount() == 0 && since(begunAt).compareTo(failed ? RETRY : FRESH) >= 0) {
                var ended = new CountDownLatch(1);
                lookup = ended;
                begunAt = usedAt;
                threads().execute(() -> lookUp(ended));
            }
            return lookup;
        }

        private void lookUp(CountDownLatch ended) {
            try {
                last = List.of(resolver.lookUp(host));
                failed = false;
            } catch (UnknownHostException | RuntimeException _) {
                failed = true;
            } finally {
                ended.countDown();
            }
        }
    }
}
