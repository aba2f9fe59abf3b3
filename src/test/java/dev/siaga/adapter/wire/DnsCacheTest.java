package dev.siaga.adapter.wire;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.wire.DnsCache.State;
import io.vertx.core.Vertx;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DnsCacheTest {
    private static final String NAME = "quorum.bandung.example.org";
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final List<InetAddress> FIRST = List.of(InetAddress.ofLiteral("10.0.0.1"));
    private static final List<InetAddress> SECOND = List.of(InetAddress.ofLiteral("10.0.0.2"));

    private final AtomicLong nanos = new AtomicLong();
    private final AtomicInteger lookups = new AtomicInteger();
    private volatile CompletableFuture<List<InetAddress>> answer = CompletableFuture.completedFuture(FIRST);
    private final DnsCache cache = new DnsCache(this::lookUp, nanos::get, null);

    private InetAddress[] lookUp(String host) throws UnknownHostException {
        lookups.incrementAndGet();
        List<InetAddress> found = answer.join();
        if (found.isEmpty()) {
            throw new UnknownHostException(host);
        }
        return found.toArray(InetAddress[]::new);
    }

    @AfterEach
    void no_lookup_goes_on_waiting() {
        answer.complete(List.of());
    }

    @Test
    void an_ip_address_needs_no_lookup() throws Exception {
        assertEquals(FIRST, cache.required("10.0.0.1"));
        assertEquals(State.LITERAL, cache.state("10.0.0.1"));
        assertEquals(0, lookups.get());
    }

    @Test
    void the_last_known_address_stays_in_use_while_dns_fails_and_a_new_one_replaces_it_afterwards() throws Exception {
        assertEquals(FIRST, cache.addresses(NAME, PATIENCE));

        answer = CompletableFuture.completedFuture(List.of());
        awaitState(State.STALE);
        assertEquals(FIRST, cache.required(NAME));

        answer = CompletableFuture.completedFuture(SECOND);
        awaitState(State.RESOLVED);
        assertEquals(SECOND, cache.required(NAME));
    }

    @Test
    void a_lookup_that_hangs_counts_as_failed_and_is_not_begun_twice() throws Exception {
        assertEquals(FIRST, cache.addresses(NAME, PATIENCE));
        answer = new CompletableFuture<>();

        awaitState(State.STALE);

        assertEquals(FIRST, cache.required(NAME));
        await().atMost(PATIENCE).until(() -> lookups.get() > 1);
        assertEquals(2, lookups.get());
    }

    @Test
    void a_name_that_never_had_an_address_fails_with_a_message_that_names_dns() {
        answer = CompletableFuture.completedFuture(List.of());

        var failure = assertThrows(UnknownHostException.class, () -> cache.required(NAME));

        assertEquals("DNS gives no address for " + NAME, failure.getMessage());
        awaitState(State.UNRESOLVED);
    }

    @Test
    void an_event_loop_does_not_wait_for_a_first_lookup() throws Exception {
        answer = new CompletableFuture<>();
        Vertx vertx = Vertx.vertx();
        var waited = new CompletableFuture<Duration>();
        try {
            vertx.runOnContext(_ -> {
                long began = System.nanoTime();
                assertThrows(UnknownHostException.class, () -> cache.required(NAME));
                waited.complete(Duration.ofNanos(System.nanoTime() - began));
            });

            assertTrue(waited.get(PATIENCE.toSeconds(), TimeUnit.SECONDS).compareTo(DnsCache.FIRST_LOOKUP) < 0);
            assertEquals(State.PENDING, cache.state(NAME));
        } finally {
            vertx.close();
        }
    }

    private void awaitState(State wanted) {
        await().atMost(PATIENCE).until(() -> {
            if (cache.state(NAME) == wanted) {
                return true;
            }
            nanos.addAndGet(DnsCache.FRESH.toNanos());
            return false;
        });
    }
}
