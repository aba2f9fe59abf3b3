package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.lab.City;
import dev.siaga.lab.Layout;
import dev.siaga.lab.Spread;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Applications write through the sample's PgBouncer in every city, while the primary moves. */
@Tag("slow")
class PoolerIT extends FaultScenario {
    private static final int SWITCHOVERS = 10;
    private static final Duration RTO = Duration.ofSeconds(60);

    private Optional<PoolerClients> started = Optional.empty();

    /** Its lease is that of users, which outlasts a busy moment of the machine. */
    @Override
    Layout layout() {
        return super.layout().withDefaultPolicy();
    }

    @Test
    @Order(1)
    @Fault("switchover-pooled")
    void switchovers_cause_no_client_error_and_a_pause_ends_although_all_operators_die() throws Exception {
        var clients = clients();
        var pauses = new ArrayList<Double>();
        for (int round = 0; round < SWITCHOVERS; round++) {
            City to = next(running().settle());
            Instant asked = Instant.now();
            running().policies().askToMove(to, "pooled-" + round);
            running().awaitWhole(to, PATIENCE);
            clients.awaitWrites(lab().everyCity());
            pauses.add(Verdict.seconds(clients.longestPause(asked)));
            System.out.printf("the switchover to %s paused the clients for %.1f s%n", to, pauses.getLast());
        }
        var errors = clients.errors();
        var lost = clients.lost();
        running()
                .judges()
                .tell("switchover-pooled switchovers=%d client_errors=%d lost_rows=%d pause_s=%.1f longest_pause_s=%.1f"
                        .formatted(
                                moves(),
                                errors.size(),
                                lost.size(),
                                Spread.of(pauses).median(),
                                Collections.max(pauses)));

        assertEquals(List.of(), errors);
        assertEquals(List.of(), lost);
        assertEquals(SWITCHOVERS, moves());

        killOperatorsDuringThePause(clients);
    }

    @Test
    @Order(2)
    @Fault("failover-pooled")
    void after_a_power_cut_no_client_of_a_pooler_waits_for_a_tcp_timeout() throws Exception {
        var clients = clients();
        faultBegins();
        Instant fault = Instant.now();
        lab().powerCut(old().name());

        City primary = takenOver("failover-direct");
        clients.awaitWrites(others());

        Duration last = others().stream()
                .map(city -> clients.journal(city).firstCommitIn(primary, fault).orElseThrow())
                .max(Comparator.naturalOrder())
                .orElseThrow();
        running().judges().tell("failover-pooled all_write_s=%.1f".formatted(Verdict.seconds(last)));
        assertTrue(last.compareTo(RTO) < 0, "the last client wrote after " + last);
    }

    private void killOperatorsDuringThePause(PoolerClients clients) throws Exception {
        City from = running().settle();
        City to = next(from);
        String before = pauseSignal(to);
        int errorsBefore = clients.errors().size();
        Instant asked = Instant.now();
        running().policies().askToMove(to, "without-operators");
        running()
                .until(
                        "the poolers of " + to + " to pause",
                        PATIENCE,
                        () -> !pauseSignal(to).equals(before));

        lab().everyCity().parallelStream()
                .forEach(city -> lab().operator(city.name()).kill());
        Instant killed = Instant.now();
        RunningEstate.last(Duration.ofSeconds(2));
        assertFalse(clients.journal(to).acceptedSince(killed), "the pause had ended before the operators died");

        running().settle();
        clients.awaitWrites(lab().everyCity());
        var lost = clients.lost();
        running()
                .judges()
                .tell("switchover-pooled-operators-killed client_errors=%d lost_rows=%d pause_s=%.1f"
                        .formatted(
                                clients.errors().size() - errorsBefore,
                                lost.size(),
                                Verdict.seconds(clients.longestPause(asked))));
        running().policies().withdrawMove();
        assertEquals(List.of(), lost);
    }

    private String pauseSignal(City city) {
        return lab().quorum()
                .etcdctl(city.name(), "get", "--print-value-only", "/siaga-shared/orders/orders/poolers/" + city);
    }

    private City next(City primary) {
        List<City> all = lab().everyCity();
        return all.get((all.indexOf(primary) + 1) % all.size());
    }

    private PoolerClients clients() throws IOException {
        if (started.isEmpty()) {
            started = Optional.of(new PoolerClients(running(), LabPooler.sample(running())));
        }
        return started.get();
    }
}
