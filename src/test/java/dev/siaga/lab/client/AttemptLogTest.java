package dev.siaga.lab.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AttemptLogTest {
    @TempDir
    private Path folder;

    @Test
    void what_was_added_is_read_as_it_was() throws IOException {
        var attempts = write(3);

        assertEquals(attempts, new GrowingLog(log()).attempts());
        assertEquals(attempts, AttemptLog.readLast(log(), 1_000_000));
    }

    @Test
    void the_last_attempts_are_whole_wherever_the_bytes_begin() throws IOException {
        var attempts = write(20);
        var size = (int) Files.size(log());

        for (int bytes = 0; bytes <= size; bytes++) {
            var last = AttemptLog.readLast(log(), bytes);
            assertEquals(attempts.subList(attempts.size() - last.size(), attempts.size()), last);
        }
        assertTrue(AttemptLog.readLast(log(), size / 2).size() >= 9);
    }

    @Test
    void between_two_sizes_are_those_that_were_added_between() throws IOException {
        var first = write(3);
        var size = AttemptLog.size(log());
        var added = write(4);
        var end = AttemptLog.size(log());
        write(2);

        assertEquals(first, AttemptLog.read(log(), 0, size));
        assertEquals(added, AttemptLog.read(log(), size, end));
        assertEquals(List.of(), AttemptLog.read(log(), end, end));
    }

    @Test
    void a_line_that_is_being_written_is_not_read() throws IOException {
        var attempts = write(2);
        Files.writeString(log(), "{\"city\":\"ban", StandardOpenOption.APPEND);

        assertEquals(attempts, new GrowingLog(log()).attempts());
        assertEquals(attempts, AttemptLog.readLast(log(), 1_000_000));
    }

    @Test
    void a_growing_log_tells_each_attempt_once_wherever_a_look_cuts_a_line() throws IOException {
        var attempt = new Attempt("bandung", "orders-rw", 1, 1, 2, Outcome.REFUSED, "", "«hanya baca» {}");
        var whole = folder.resolve("whole.jsonl");
        try (var log = AttemptLog.append(whole)) {
            log.add(attempt);
            log.add(attempt);
        }
        var growing = new GrowingLog(log());
        int lines = 0;

        for (byte next : Files.readAllBytes(whole)) {
            Files.write(log(), new byte[] {next}, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            lines += next == '\n' ? 1 : 0;
            assertEquals(Collections.nCopies(lines, attempt), growing.attempts());
        }
        assertEquals(2, lines);
    }

    @Test
    void no_file_holds_no_attempts() {
        assertEquals(List.of(), new GrowingLog(log()).attempts());
        assertEquals(List.of(), AttemptLog.readLast(log(), 100));
        assertEquals(List.of(), AttemptLog.read(log(), 0, 0));
        assertEquals(0, AttemptLog.size(log()));
    }

    private List<Attempt> write(int count) throws IOException {
        var attempts = LongStream.range(0, count)
                .mapToObj(n -> new Attempt("bandung", "orders-api", n, n, n + 1, Outcome.ACCEPTED, "bandung main", ""))
                .toList();
        try (var log = AttemptLog.append(log())) {
            attempts.forEach(log::add);
        }
        return attempts;
    }

    private Path log() {
        return folder.resolve("log.jsonl");
    }
}
