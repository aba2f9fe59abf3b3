package dev.siaga.incident.notice;

import static dev.siaga.rules.words.SiagaLevel.NORMAL;
import static dev.siaga.rules.words.SiagaLevel.SIAGA_1;
import static dev.siaga.rules.words.SiagaLevel.SIAGA_3;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.siaga.adapter.notify.Sink;
import dev.siaga.adapter.notify.SinkAccess;
import dev.siaga.lab.Patience;
import dev.siaga.rules.incident.Courier.Receipt;
import dev.siaga.rules.incident.LevelChange;
import dev.siaga.rules.incident.RoutingTable;
import dev.siaga.rules.incident.RoutingTable.Route;
import dev.siaga.rules.words.Severity;
import dev.siaga.rules.words.SiagaLevel;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The chat hears of every level, the pager of Siaga 1 only. */
class LevelLinesTest {
    private static final Duration SOON = Duration.ofSeconds(20);
    private static final Receipt DOWN = new Receipt.Later("no answer", Optional.empty());
    private static final Route TO_CHAT = new Route(List.of(), List.of(), List.of(), List.of("chat"), List.of());
    private static final RoutingTable ROUTES = new RoutingTable(
            List.of(TO_CHAT, new Route(List.of(Severity.SEV1), List.of(), List.of(), List.of("pager"), List.of())));
    private static final Supplier<Sink> RIGHT = at("http://right");
    private static final Supplier<Sink> WRONG = at("http://wrong");

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final List<String> heard = new CopyOnWriteArrayList<>();
    private final AtomicInteger reads = new AtomicInteger();
    private final AtomicInteger failures = new AtomicInteger();
    private final LevelLines lines =
            new LevelLines("shop/orders", this::read, this::send, threads, Duration.ofMillis(20));
    private volatile Notifications settings = pager(RIGHT);
    private volatile CompletableFuture<Boolean> pagerAnswers = CompletableFuture.completedFuture(true);
    private int changes;

    @AfterEach
    void end() {
        pagerAnswers.complete(true);
        threads.shutdownNow();
    }

    @Test
    void a_slow_sink_is_told_in_order_and_holds_up_no_other() {
        pagerAnswers = new CompletableFuture<>();
        tell(NORMAL, SIAGA_1);
        hears("chat", "Siaga 1");
        await().atMost(SOON).until(() -> pagerAnswers.getNumberOfDependents() > 0);
        tell(SIAGA_1, NORMAL);
        hears("chat", "Siaga 1", "Normal");
        hears("pager");

        pagerAnswers.complete(true);

        hears("pager", "Siaga 1", "Normal");
        assertEquals(2, reads.get(), "the settings are read once for all sinks");
    }

    @Test
    void a_sink_that_failed_is_told_once_its_address_is_mended_and_no_other_is_told_twice() {
        settings = pager(WRONG);
        tell(NORMAL, SIAGA_1);
        await().atMost(SOON).until(() -> failures.get() > 2);

        settings = pager(RIGHT);

        hears("pager", "Siaga 1");
        hears("chat", "Siaga 1");
    }

    @Test
    void a_sink_that_was_down_hears_the_end_of_its_level_though_later_changes_are_not_for_it() {
        tell(NORMAL, SIAGA_1);
        hears("pager", "Siaga 1");
        hears("chat", "Siaga 1");
        settings = pager(WRONG);
        tell(SIAGA_1, SIAGA_3);
        hears("chat", "Siaga 1", "Siaga 3");
        tell(SIAGA_3, NORMAL);
        hears("chat", "Siaga 1", "Siaga 3", "Normal");

        settings = pager(RIGHT);

        hears("pager", "Siaga 1", "Siaga 3");
    }

    @Test
    void a_sink_hears_the_end_of_its_level_though_that_change_was_replaced_while_the_settings_were_broken() {
        tell(NORMAL, SIAGA_1);
        hears("pager", "Siaga 1");
        settings = new Notifications.Unusable("a tab");
        tell(SIAGA_1, SIAGA_3);
        tell(SIAGA_3, NORMAL);
        int before = reads.get();
        await().atMost(SOON).until(() -> reads.get() > before + 1);

        settings = pager(RIGHT);

        hears("pager", "Siaga 1", "Normal");
    }

    @Test
    void a_sink_that_is_taken_out_of_the_routes_is_not_told_what_was_on_its_way() {
        settings = pager(WRONG);
        tell(NORMAL, SIAGA_1);
        await().atMost(SOON).until(() -> failures.get() > 0);

        settings = new Notifications.Usable(
                new RoutingTable(List.of(TO_CHAT)),
                Set.of(),
                Set.of(),
                Map.of("chat", RIGHT, "pager", RIGHT),
                List.of());

        Patience.throughout(Duration.ofMillis(500), () -> assertFalse(heard.contains("pagerSiaga 1")));
    }

    private void tell(SiagaLevel before, SiagaLevel level) {
        Instant at = Instant.EPOCH.plusSeconds(++changes);
        lines.tell(new LevelChange("shop", "orders", "jakarta", List.of("jakarta"), before, level, at, at, List.of()));
    }

    private void hears(String sink, String... levels) {
        await().atMost(SOON)
                .pollInterval(Duration.ofMillis(10))
                .untilAsserted(() -> assertEquals(
                        List.of(levels),
                        heard.stream()
                                .filter(line -> line.startsWith(sink))
                                .map(line -> line.substring(sink.length()))
                                .toList()));
    }

    private Notifications read() {
        reads.incrementAndGet();
        return settings;
    }

    private Receipt send(LevelChange change, String sink, Notifications.Usable who) {
        if (who.sinks().get(sink).equals(WRONG)) {
            failures.incrementAndGet();
            return DOWN;
        }
        if (sink.equals("pager")) {
            pagerAnswers.join();
        }
        heard.add(sink + change.level().word());
        return new Receipt.Accepted();
    }

    private static Notifications pager(Supplier<Sink> pager) {
        return new Notifications.Usable(ROUTES, Set.of(), Set.of(), Map.of("chat", RIGHT, "pager", pager), List.of());
    }

    private static Supplier<Sink> at(String url) {
        return () -> new Sink.CloudEvents(URI.create(url), SinkAccess.OPEN);
    }
}
