package dev.siaga.adapter.prometheus;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.ClientsOnly;
import dev.siaga.rules.slo.Counts;
import dev.siaga.rules.slo.Indicator;
import dev.siaga.rules.slo.Reading;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import jakarta.inject.Inject;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The user's own queries, and figures that can't be true, from a real Prometheus. */
@QuarkusTest
@TestProfile(ClientsOnly.class)
class QueriesIT {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final Duration WINDOW = Duration.ofMinutes(1);

    @Inject
    IndicatorReader reader;

    @TempDir
    private Path folder;

    @Test
    void queries_count_events_and_more_good_events_than_events_are_refused() {
        try (var page = new MetricsPage()) {
            List.of("all_total", "bad_total", "four_times_total").forEach(name -> page.set(name, 0));
            try (var prometheus = new RealPrometheus(folder, page)) {
                var access = new PrometheusAccess(
                        List.of(prometheus.address()), Optional.empty(), Optional.empty(), Map.of(), "");
                var counters = new Indicator.BadOfTotal("bad_total", "all_total");
                await().atMost(SOON).until(() -> read(access, counters, Instant.now()) instanceof Reading.Measured);
                page.set("four_times_total", 4000);
                page.set("bad_total", 100);
                page.set("all_total", 1000);
                // A scrape may come between two changes or two queries, and then the bad events exceed the total.
                await().atMost(SOON).untilAsserted(() -> {
                    Counts seen = counts(read(access, counters, Instant.now()));
                    assertTrue(seen.total() >= 1000 && seen.bad() >= 100);
                });
                Instant now = Instant.now();
                await().atMost(SOON)
                        .until(() -> reader.ask(access, "max(timestamp(up))", Instant.now())
                                        .value()
                                > now.getEpochSecond() + 1);

                Counts expected = counts(read(access, counters, now));
                for (String function : List.of("rate", "increase")) {
                    var queries = new Indicator.Queries(
                            function + "(bad_total[{{.window}}]) # a comment",
                            function + "(all_total[{{.window}}])",
                            function.equals("rate"));
                    Counts seen = counts(read(access, queries, now));
                    assertEquals(expected.bad(), seen.bad(), 1);
                    assertEquals(expected.total(), seen.total(), 1);
                    assertEquals(
                            expected.bad(),
                            reader.ask(access, Formula.window(queries, WINDOW).bad(), now)
                                    .value(),
                            1);
                }
                Reading<Counts> impossible =
                        read(access, new Indicator.GoodOfTotal("four_times_total", "all_total"), now);
                assertTrue(assertInstanceOf(Reading.Senseless.class, impossible)
                        .why()
                        .contains("far above the total"));
                assertInstanceOf(Reading.Senseless.class, read(access, new Indicator.Probe("all_total"), now));
            }
        }
    }

    private Reading<Counts> read(PrometheusAccess access, Indicator indicator, Instant now) {
        return reader.counts(access, indicator, now.minus(WINDOW), now);
    }

    private static Counts counts(Reading<Counts> reading) {
        return (Counts) assertInstanceOf(Reading.Measured.class, reading).value();
    }
}
