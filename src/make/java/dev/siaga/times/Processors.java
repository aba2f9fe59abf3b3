package dev.siaga.times;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The processor time that the processes around this one have used, with their children that have ended. */
final class Processors {
    /** Linux counts in hundredths of a second for every program, whatever its kernel's own clock does. */
    private static final int MILLIS_A_TICK = 10;

    private static final List<Integer> USER_SYSTEM_AND_THOSE_OF_CHILDREN = List.of(11, 12, 13, 14);

    private final Path processes;
    private final String which;
    private Duration last = Duration.ZERO;
    private Duration vanished = Duration.ZERO;

    private Processors(Path processes, String which) {
        this.processes = processes;
        this.which = which;
    }

    /** In a sandbox these are the test's own and nobody else's. */
    static Processors all(Path processes) {
        return new Processors(processes, "\\d+");
    }

    /** This process alone. */
    static Processors own(Path processes) {
        return new Processors(processes, "self");
    }

    /**
     * When a Pod is killed with all its processes, no parent inherits their time. What was seen of it is kept, so ask
     * often.
     */
    synchronized Duration used() {
        Duration now = counted();
        if (now.compareTo(last) < 0) {
            now = counted(); // A child may have ended just after its parent was read.
        }
        if (now.compareTo(last) < 0) {
            vanished = vanished.plus(last.minus(now));
        }
        last = now;
        return now.plus(vanished);
    }

    /** A machine that doesn't count gives zero. */
    private Duration counted() {
        try (Stream<Path> folders = Files.list(processes)) {
            long ticks = folders.filter(
                            folder -> folder.getFileName().toString().matches(which))
                    .mapToLong(folder -> of(folder.resolve("stat")))
                    .sum();
            return Duration.ofMillis(ticks * MILLIS_A_TICK);
        } catch (IOException e) {
            return Duration.ZERO;
        }
    }

    /** A process may end while it is looked at. */
    private static long of(Path stat) {
        try {
            String line = Files.readString(stat);
            // The program's name may hold blanks and brackets; the figures begin after the last one.
            String[] words = line.substring(line.lastIndexOf(')') + 2).split(" ");
            return USER_SYSTEM_AND_THOSE_OF_CHILDREN.stream()
                    .mapToLong(i -> Long.parseLong(words[i]))
                    .sum();
        } catch (IOException e) {
            return 0;
        }
    }
}
