package dev.siaga.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SharedQueryTest {
    private final AtomicInteger queries = new AtomicInteger();
    private final Semaphore begun = new Semaphore(0);
    private final Semaphore answers = new Semaphore(0);
    private final SharedQuery<Integer> shared = new SharedQuery<>(
            () -> {
                int number = queries.incrementAndGet();
                begun.release();
                answers.acquire();
                return number;
            },
            () -> {});
    private Future<Integer> running;

    @BeforeEach
    void aQueryRuns() throws InterruptedException {
        Thread.ofPlatform().daemon().start(shared::work);
        running = shared.ask();
        begun.acquire();
    }

    @Test
    void all_who_ask_meanwhile_share_the_next_one() throws Exception {
        List<Future<Integer>> waiting = Stream.generate(shared::ask).limit(1000).toList();

        answers.release(2);

        assertEquals(1, running.get(10, TimeUnit.SECONDS));
        for (Future<Integer> answer : waiting) {
            assertEquals(2, answer.get(10, TimeUnit.SECONDS));
        }
    }

    @Test
    void it_goes_on_after_callers_have_given_up() throws Exception {
        shared.ask().cancel(true);
        running.cancel(true);
        Future<Integer> later = shared.ask();
        begun.acquire();

        answers.release();

        assertEquals(2, later.get(10, TimeUnit.SECONDS));
    }
}
