package dev.siaga.times;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessorsTest {
    @TempDir
    private Path processes;

    @Test
    void all_processes_count_with_their_children_that_have_ended() throws IOException {
        process("17", "java", "120 30 1000 50");
        process("18", "tmux: server (1) x", "5 5 0 0");
        process("self", "java", "120 30 1000 50");

        assertEquals(Duration.ofMillis(12_100), Processors.all(processes).used());
        assertEquals(Duration.ofMillis(12_000), Processors.own(processes).used());
    }

    @Test
    void the_time_of_a_process_that_no_parent_inherits_is_kept() throws IOException {
        process("17", "java", "100 0 0 0");
        process("18", "postgres", "500 0 0 0");
        var all = Processors.all(processes);
        assertEquals(Duration.ofSeconds(6), all.used());

        Files.delete(processes.resolve("18/stat"));
        assertEquals(Duration.ofSeconds(6), all.used());

        process("17", "java", "300 0 0 0");
        assertEquals(Duration.ofSeconds(8), all.used());
    }

    @Test
    void a_machine_without_such_files_gives_nothing() {
        assertEquals(Duration.ZERO, Processors.all(processes.resolve("none")).used());
    }

    private void process(String id, String program, String used) throws IOException {
        Files.writeString(
                Files.createDirectories(processes.resolve(id)).resolve("stat"),
                "%s (%s) S 1 17 17 0 -1 4194560 900 0 0 0 %s 20 0 1 0 300 8000 90%n".formatted(id, program, used));
    }
}
