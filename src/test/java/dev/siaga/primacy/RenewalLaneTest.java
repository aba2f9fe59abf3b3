package dev.siaga.primacy;

import static dev.siaga.estate.GivenEstate.JAKARTA;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.etcd.Etcd;
import dev.siaga.adapter.etcd.QuorumAnswer;
import dev.siaga.adapter.etcd.TxnResult;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateRuntime;
import dev.siaga.estate.GivenEstate;
import dev.siaga.fence.Permits;
import dev.siaga.operator.TurnedClock;
import dev.siaga.quorum.Sessions;
import dev.siaga.rules.failover.Permit;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Hundreds of standby estates wait for answers. The permit of a primary lasts six seconds. */
class RenewalLaneTest {
    private static final int OTHERS = 400;

    private final TurnedClock clock = new TurnedClock();
    private final CompletableFuture<Void> answers = new CompletableFuture<>();
    private final AtomicInteger unanswered = new AtomicInteger();
    private final List<Thread> others = new ArrayList<>();
    private final Adoptions adoptions = new Adoptions();
    private String slow = "";

    private final Permits permits = new Permits(null) {
        @Override
        public Stored read(EstateKey estate) {
            if (estate.equals(GivenEstate.KEY)) {
                return new Stored(new Permit.Primary(1, clock.now().plusSeconds(2)), Optional.empty());
            }
            waitFor("API server");
            return new Stored(new Permit.Standby(1), Optional.empty());
        }

        @Override
        public Lease store(Lease lease, boolean first) {
            return lease;
        }
    };
    private final Etcd quorum = (Etcd) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {Etcd.class}, (_, _, arguments) -> {
                if (!arguments[0].toString().contains(GivenEstate.KEY.holderKey())) {
                    waitFor("quorum");
                }
                return new QuorumAnswer.Answered<>(new TxnResult(true, List.of()), GivenEstate.revision(1));
            });
    private final PrimacyKeeper keeper =
            new PrimacyKeeper(quorum, permits, null, new RenewalMetrics(new SimpleMeterRegistry()), adoptions);

    @AfterEach
    void all_are_answered() throws InterruptedException {
        answers.complete(null);
        for (Thread other : others) {
            other.join();
        }
    }

    @ParameterizedTest
    @CsvSource({"API server", "quorum"})
    void a_permit_does_not_wait_behind_them(String server) throws InterruptedException {
        othersWaitFor(server);
        EstateRuntime primary = GivenEstate.at(clock);
        GivenEstate.hears(
                primary, Map.of("holder", GivenEstate.holder(JAKARTA, 1), "epoch", GivenEstate.epoch(JAKARTA, 1)));

        assertTrue(renew(primary).join(Duration.ofSeconds(30)));

        assertEquals(new Permit.Primary(1, clock.now().plusSeconds(6)), primary.permit());
        assertTrue(unanswered.get() < OTHERS, "all others were let in first");
    }

    @ParameterizedTest
    @CsvSource({"2000, true", "2001, false"})
    void no_estate_is_taken_up_while_their_line_is_longer_than_a_round(long waitedMillis, boolean begins)
            throws InterruptedException {
        othersWaitFor("API server");
        clock.passes(Duration.ofMillis(waitedMillis));
        all_are_answered();

        assertEquals(begins, adoptions.begin(GivenEstate.KEY, clock.nanoTime()));
        clock.passes(Duration.ofSeconds(2));
        assertTrue(adoptions.begin(GivenEstate.KEY, clock.nanoTime()));
    }

    private void othersWaitFor(String server) {
        slow = server;
        for (int i = 0; i < OTHERS; i++) {
            others.add(renew(GivenEstate.of(new EstateKey("shop-" + i, "orders"), JAKARTA, clock)));
        }
        await().until(() -> unanswered.get() > 0
                && others.stream().allMatch(other -> other.getState().name().endsWith("WAITING")));
    }

    private void waitFor(String server) {
        if (slow.equals(server)) {
            unanswered.incrementAndGet();
            answers.join();
        }
    }

    private Thread renew(EstateRuntime estate) {
        estate.observed(GivenEstate.look(clock.now(), false));
        return Thread.startVirtualThread(
                () -> keeper.renew(estate, new Sessions.Proof(7, clock.now(), clock.nanoTime())));
    }
}
