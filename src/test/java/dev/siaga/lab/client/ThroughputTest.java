package dev.siaga.lab.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ThroughputTest {
    private static final Instant FAULT = Instant.parse("2027-01-01T00:00:00Z");

    @Test
    void the_outage_ends_with_the_first_commit_if_all_clients_return_at_once() {
        assertEquals(Optional.of(Duration.ofMillis(4100)), outage(every(100, -5000, 0), every(100, 4000, 8000)));
    }

    @Test
    void it_lasts_while_only_half_of_the_clients_are_back() {
        var outage = outage(every(100, -5000, 0), every(200, 4000, 9000), every(100, 9000, 12000));
        assertEquals(Optional.of(Duration.ofMillis(8700)), outage);
    }

    @Test
    void it_has_not_ended_while_the_rate_stays_low() {
        assertEquals(Optional.empty(), outage(every(100, -5000, 0), every(200, 4000, 20000)));
    }

    @Test
    void a_switchover_counts_from_the_last_commit_and_not_from_the_request() {
        assertEquals(Optional.of(Duration.ofMillis(1100)), outage(every(100, -5000, 3000), every(100, 4000, 8000)));
    }

    private static Optional<Duration> outage(LongStream... millis) {
        var commits = Stream.of(millis)
                .flatMap(LongStream::boxed)
                .map(FAULT::plusMillis)
                .toList();
        return new Throughput(commits).outage(FAULT);
    }

    private static LongStream every(long step, long from, long until) {
        return LongStream.iterate(from, at -> at < until, at -> at + step);
    }
}
