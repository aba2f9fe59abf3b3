package dev.siaga.operator;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class TurnstileTest {
    private static final Duration FOR_EVER = Duration.ofHours(1);

    private final List<Integer> passed = new CopyOnWriteArrayList<>();
    private final List<CompletableFuture<Void>> ends = new ArrayList<>();

    @AfterEach
    void all_end() {
        ends.forEach(end -> end.complete(null));
    }

    /** Each waits, in line or inside, before the next one comes. */
    private void come(Turnstile turnstile, int many) {
        for (int i = 0; i < many; i++) {
            int number = ends.size();
            var end = new CompletableFuture<Void>();
            ends.add(end);
            Thread visitor = Thread.startVirtualThread(() -> turnstile.run(() -> {
                passed.add(number);
                end.join();
            }));
            await().pollInterval(Duration.ofMillis(2))
                    .until(() -> visitor.getState().name().endsWith("WAITING"));
        }
    }

    @Test
    void each_place_that_is_left_goes_to_who_came_first() {
        come(new Turnstile(2, FOR_EVER), 5);
        assertEquals(List.of(0, 1), passed);

        ends.get(1).complete(null);
        await().until(() -> passed.equals(List.of(0, 1, 2)));
        ends.get(0).complete(null);
        await().until(() -> passed.equals(List.of(0, 1, 2, 3)));
    }

    @Test
    void those_that_hang_stop_nobody() {
        come(new Turnstile(1, Duration.ofMillis(50)), 5);

        await().until(() -> passed.size() == 5);
    }

    @Test
    void work_that_fails_leaves_its_place() {
        var turnstile = new Turnstile(1, FOR_EVER);
        assertThrows(NumberFormatException.class, () -> turnstile.get(() -> Integer.valueOf("none")));

        assertEquals(7, turnstile.get(() -> 7));
    }

    @Test
    void who_is_interrupted_leaves_the_line() {
        var turnstile = new Turnstile(1, FOR_EVER);
        come(turnstile, 1);
        Thread.currentThread().interrupt();
        assertTrue(turnstile.get(Thread::interrupted));

        come(turnstile, 1);
        ends.getFirst().complete(null);
        await().until(() -> passed.size() == 2);
    }

    @Test
    void thousands_all_pass_and_never_more_at_once_than_there_are_places() throws InterruptedException {
        var turnstile = new Turnstile(3, FOR_EVER);
        var inside = new AtomicInteger();
        Runnable work = () -> {
            passed.add(inside.incrementAndGet());
            Thread.yield();
            inside.decrementAndGet();
        };

        for (Thread visitor : IntStream.range(0, 3000)
                .mapToObj(_ -> Thread.startVirtualThread(() -> turnstile.run(work)))
                .toList()) {
            visitor.join();
        }

        assertEquals(3000, passed.stream().filter(together -> together <= 3).count());
    }

    @Test
    void a_chore_that_waits_for_its_turn_is_not_begun_twice() {
        var turnstile = new Turnstile(1, FOR_EVER);
        var chores = new Chores<String>(turnstile);
        come(turnstile, 1);
        chores.begin("orders", () -> passed.add(1));
        chores.begin("orders", () -> passed.add(2));

        ends.getFirst().complete(null);
        await().until(() -> !chores.underWay("orders"));
        chores.begin("orders", () -> passed.add(3));

        await().until(() -> passed.equals(List.of(0, 1, 3)));
    }

    @Test
    void a_brake_keeps_free_places_empty_and_afterwards_the_line_goes_on_in_order() {
        var braked = new AtomicBoolean();
        var turnstile = new Turnstile(() -> 1, () -> FOR_EVER, false, braked::get);
        come(turnstile, 2);
        braked.set(true);
        ends.getFirst().complete(null);
        come(turnstile, 1);
        await().pollDelay(Brake.AGAIN.multipliedBy(3)).until(() -> passed.equals(List.of(0)));

        braked.set(false);

        await().until(() -> passed.equals(List.of(0, 1)));
    }

    @Test
    void who_has_stepped_aside_waits_for_a_place_again_but_before_all_others() {
        var turnstile = new Turnstile(1, FOR_EVER);
        var aside = new CompletableFuture<Void>();
        Thread first = Thread.startVirtualThread(() -> turnstile.runInSteps(() -> {
            come(turnstile, 2);
            aside.complete(null);
            Turnstile.stepAside(Duration.ofMillis(1));
            passed.add(-1);
        }));
        aside.join();
        await().until(() -> turnstile.equals(LockSupport.getBlocker(first)) && passed.equals(List.of(0)));

        ends.getFirst().complete(null);

        await().until(() -> passed.equals(List.of(0, -1, 1)));
    }
}
