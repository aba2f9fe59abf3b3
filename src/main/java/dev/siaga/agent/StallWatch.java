package dev.siaga.agent;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

/**
 * Notices a primary that answers but can't commit. It writes no WAL for that, so an idle database stays idle. A slow disk
 * moves the flush position, and a commit that waits for a standby doesn't wait for the disk. So neither counts.
 */
final class StallWatch {
    private static final Duration EVERY = Duration.ofMillis(500);
    private static final Duration TEST_EVERY = Duration.ofSeconds(2);

    /** It keeps sessions only while the operator asks for a primary. */
    private static final Duration WANTED_FOR = Duration.ofSeconds(10);

    private static final String DISK_FULL = "53100";

    /** It reads only shared memory, and has its own session. So it is answered while every file of PostgreSQL hangs. */
    private static final String PROGRESS = """
            SELECT pg_current_wal_flush_lsn(), EXISTS (
              SELECT FROM pg_stat_get_activity(NULL) WHERE backend_type <> 'checkpointer'
                AND wait_event_type IN ('IO', 'LWLock') AND wait_event ~* '^wal(write|sync|in|buf)')""";

    /** No backup and no rewind copies this folder. The file is emptied again, so it holds no space for the next test. */
    private static final String WRITE_TEST = """
            DO $$ DECLARE file text := current_setting('data_directory') || '/pg_stat_tmp/siaga'; BEGIN
              EXECUTE format('COPY (SELECT repeat(''x'', 16384)) TO %L', file);
              EXECUTE format('COPY (SELECT WHERE false) TO %L', file);
            END $$""";

    /** @param position the flush position that hasn't moved. A full disk has none, because some commits need no new space */
    private record Symptom(String cause, String position, long since, long seenAt) {}

    private final KeptSession progress;
    private final KeptSession writes;
    private final SharedQuery<Boolean> tests;
    private volatile long wantedUntil = System.nanoTime();
    private volatile Optional<Symptom> last = Optional.empty();
    private Future<Boolean> test = CompletableFuture.completedFuture(false);
    private long testedAt = System.nanoTime() - TEST_EVERY.toNanos();
    private boolean full;

    StallWatch(Path socket) {
        progress = new KeptSession(socket);
        writes = new KeptSession(socket);
        tests = new SharedQuery<>(this::diskIsFull, writes::close);
        Thread.ofPlatform().daemon().name("write-test").start(tests::work);
        Thread.ofPlatform().daemon().name("stall-watch").start(this::work);
    }

    void watch(boolean primary) {
        wantedUntil = System.nanoTime() + (primary ? WANTED_FOR.toNanos() : 0);
    }

    /** Writes what {@code DatabaseStatus.Stall} reads. Only the time between two observations counts. */
    Optional<ObjectNode> stall() {
        return last.map(found -> JsonNodeFactory.instance
                .objectNode()
                .put("cause", found.cause())
                .put("millis", Duration.ofNanos(found.seenAt() - found.since()).toMillis()));
    }

    private void work() {
        try {
            while (true) {
                last = System.nanoTime() - wantedUntil < 0 ? observe() : rest();
                Thread.sleep(EVERY);
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private Optional<Symptom> rest() {
        progress.close();
        tests.disconnect();
        test = test.isDone() ? CompletableFuture.completedFuture(false) : test;
        full = false;
        return Optional.empty();
    }

    private Optional<Symptom> observe() {
        List<String> row;
        try {
            row = progress.ask(PROGRESS);
        } catch (IOException _) {
            return rest();
        }
        long now = System.nanoTime();
        boolean hangs = testHangs(now);
        if (full) {
            return symptom("its data volume is full", "", now);
        }
        if (row.get(1).equals("t")) {
            return symptom("its WAL isn't written", row.getFirst(), now);
        }
        return hangs ? symptom("its data volume takes no writes", row.getFirst(), now) : Optional.empty();
    }

    private Optional<Symptom> symptom(String cause, String position, long now) {
        long since = last.filter(before -> before.position().equals(position))
                .map(Symptom::since)
                .orElse(now);
        return Optional.of(new Symptom(cause, position, since, now));
    }

    /** Takes the last test's result, and starts the next one when it is due. */
    private boolean testHangs(long now) {
        if (!test.isDone()) {
            return true;
        }
        full = test.state() == Future.State.SUCCESS && test.resultNow();
        if (now - testedAt >= TEST_EVERY.toNanos()) {
            testedAt = now;
            test = tests.ask();
        }
        return false;
    }

    private boolean diskIsFull() throws IOException {
        try {
            writes.ask(WRITE_TEST);
            return false;
        } catch (LocalSession.Refused e) {
            return e.sqlState.equals(DISK_FULL);
        }
    }
}
