package dev.siaga.operator;

import static dev.siaga.operator.WorkQueue.Priority.BACKGROUND;
import static dev.siaga.operator.WorkQueue.Priority.FAILOVER;
import static dev.siaga.operator.WorkQueue.Priority.URGENT;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class WorkQueueTest {
    private final WorkQueue queue = new WorkQueue(1, Duration.ofHours(1));
    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private final List<String> done = new CopyOnWriteArrayList<>();

    @AfterEach
    void release() {
        released.complete(null);
    }

    @Test
    void jobs_run_by_priority_and_then_in_the_order_in_which_they_came() {
        block(queue);
        enqueue(BACKGROUND, "status");
        enqueue(FAILOVER, "decision");
        enqueue(FAILOVER, "routing");
        enqueue(URGENT, "poll");

        release();

        await().until(() -> done.size() == 5);
        assertEquals(List.of("blocker", "poll", "decision", "routing", "status"), done);
    }

    @Test
    void background_work_is_not_kept_waiting_by_endless_failovers() {
        block(queue);
        enqueue(BACKGROUND, "status");
        IntStream.range(0, 20).forEach(_ -> enqueue(FAILOVER, "decision"));

        release();

        await().until(() -> done.size() == 22);
        assertEquals(7, done.indexOf("status"));
    }

    @Test
    void a_job_that_hangs_stops_no_other() {
        var impatient = new WorkQueue(1, Duration.ofMillis(20));
        block(impatient);

        assertEquals("answer", impatient.call(BACKGROUND, () -> "answer"));
    }

    @Test
    void of_the_jobs_that_come_while_one_of_their_key_runs_only_the_newest_follows() {
        block(queue);
        queue.submit(FAILOVER, this, "key", () -> done.add("outdated"));
        queue.submit(FAILOVER, this, "key", () -> done.add("newest"));
        queue.submitIfIdle(FAILOVER, this, "key", () -> done.add("of a timer"));

        release();

        await().until(() -> done.size() == 2);
        queue.run(BACKGROUND, () -> done.add("end"));
        assertEquals(List.of("blocker", "newest", "end"), done);
    }

    @Test
    void a_job_that_throws_frees_its_place_and_its_key() {
        Runnable failing = () -> {
            throw new IllegalStateException("expected by the test");
        };
        assertThrows(IllegalStateException.class, () -> queue.run(FAILOVER, failing));
        queue.submit(FAILOVER, this, "key", failing);

        await().dontCatchUncaughtExceptions().until(() -> {
            queue.submitIfIdle(FAILOVER, this, "key", () -> done.add("next"));
            return done.contains("next");
        });
    }

    @Test
    void a_caller_that_is_interrupted_does_not_wait() {
        block(queue);
        Thread.currentThread().interrupt();

        assertTrue(queue.call(BACKGROUND, Thread::interrupted));
    }

    private void block(WorkQueue blocked) {
        blocked.submit(FAILOVER, this, "key", () -> {
            done.add("blocker");
            released.join();
        });
        await().until(() -> done.contains("blocker"));
    }

    private void enqueue(WorkQueue.Priority priority, String name) {
        Thread caller = Thread.startVirtualThread(() -> queue.run(priority, () -> done.add(name)));
        await().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(5))
                .until(() -> caller.getState() == Thread.State.WAITING);
    }
}
