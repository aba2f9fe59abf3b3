package dev.siaga.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.patroni.PatroniFence;
import dev.siaga.operator.OperatorClock;
import dev.siaga.operator.TurnedClock;
import dev.siaga.rules.failover.model.Followers;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/** A look is noted in several parts, and read in several. Another thread can come between any two of them. */
class WholeLookTest {
    private static final String BEFORE = "ANY 1 (bandung-0, surabaya-0)";
    private static final String AFTER = "ANY 1 (surabaya-0)";

    private final TurnedClock time = new TurnedClock();
    private final Interrupting clock = new Interrupting();
    private final EstateState jakarta = GivenEstate.at(clock);

    /** Else a planned move would stop the primary while commits may still wait for another city than its successor. */
    @Test
    void no_decision_sees_new_names_with_what_was_known_of_the_old_ones() throws InterruptedException {
        jakarta.permitSeen(new Permit.Standby(1));
        jakarta.observed(look(0, BEFORE));
        time.passes(Duration.ofMinutes(5));
        jakarta.observed(look(0, BEFORE));
        Set<String> seen = ConcurrentHashMap.newKeySet();
        Runnable decide = () -> seen.add(words(jakarta.snapshot(time.now())));
        decide.run();

        clock.interrupts(decide, () -> jakarta.observed(look(0, AFTER)));

        assertEquals(Set.of(BEFORE + " settled for PT5M", AFTER + " unsettled for PT0S"), seen);
    }

    /** Else a city could say that it receives nothing more, with a position from before that. */
    @Test
    void a_beacon_tells_of_one_look() throws InterruptedException {
        var looks = new AtomicInteger();
        jakarta.observed(look(0, BEFORE));
        List<Heartbeat> told = new ArrayList<>();

        clock.interrupts(
                () -> jakarta.observed(look(looks.incrementAndGet(), BEFORE)),
                () -> told.add(jakarta.report(time.now())));

        assertTrue(looks.get() > 1, "other looks came while it was made");
        assertEquals(
                Optional.of("db-" + told.getFirst().position().bytes()),
                told.getFirst().leader());
    }

    private static String words(Snapshot seen) {
        return "%s %s for %s"
                .formatted(
                        seen.observation()
                                .settings()
                                .orElseThrow()
                                .awaited()
                                .names()
                                .orElseThrow(),
                        seen.streams().settled().isPresent() ? "settled" : "unsettled",
                        seen.streams().named());
    }

    /** Its number is the primary's position, and part of its name. */
    private Observation look(int number, String awaited) {
        var primary = new Member.Running(
                "db-" + number,
                "10.0.0.1",
                Member.Role.PRIMARY,
                1,
                new Lsn(number),
                false,
                Optional.empty(),
                Optional.empty(),
                true,
                Followers.UNKNOWN);
        var settings = SynchronousEstate.awaiting(
                PatroniFence.timing(Duration.ofSeconds(20), Duration.ofSeconds(2), Duration.ofSeconds(3)),
                Optional.of(awaited));
        return new Observation.Observed(time.now(), List.of(primary), Optional.of(settings), Duration.ZERO);
    }

    /** Whenever the test's thread reads this clock, another thread begins, and runs as far as it is let. */
    private final class Interrupting implements OperatorClock {
        private final Thread own = Thread.currentThread();
        private final List<Thread> others = new ArrayList<>();
        private Optional<Runnable> interruption = Optional.empty();

        void interrupts(Runnable other, Runnable work) throws InterruptedException {
            interruption = Optional.of(other);
            work.run();
            interruption = Optional.empty();
            for (Thread thread : others) {
                thread.join();
            }
        }

        @Override
        public Instant now() {
            return time.now();
        }

        @Override
        public long nanoTime() {
            if (Thread.currentThread().equals(own) && interruption.isPresent()) {
                Thread other = Thread.ofPlatform().start(interruption.get());
                others.add(other);
                while (other.isAlive() && other.getState() != Thread.State.BLOCKED) {
                    LockSupport.parkNanos(100_000);
                }
            }
            return time.nanoTime();
        }
    }
}
