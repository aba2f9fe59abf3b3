package dev.siaga.lab.scale;

import dev.siaga.lab.slo.Usage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;

/**
 * One thing that a user has waited for.
 *
 * @param mebibytes the most that its process had resident
 * @param found how often its output has what was looked for
 */
record Timed(Duration took, long mebibytes, long found) {
    private static final Duration LOOK_EVERY = Duration.ofMillis(20);

    /** Runs a program to its end, and leaves all that it has printed in the file. */
    static Timed of(ProcessBuilder program, Path output, String wanted) throws IOException, InterruptedException {
        long began = System.nanoTime();
        Process process = program.redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        long mebibytes = 0;
        while (!process.waitFor(LOOK_EVERY)) {
            mebibytes = Math.max(mebibytes, resident(process));
        }
        return new Timed(
                Duration.ofNanos(System.nanoTime() - began), mebibytes, count(Files.readString(output), wanted));
    }

    static long count(String text, String wanted) {
        return Pattern.compile(wanted, Pattern.MULTILINE)
                .matcher(text)
                .results()
                .count();
    }

    private static long resident(Process process) {
        try {
            return Usage.of(process.pid()).peakMebibytes();
        } catch (IOException _) {
            return 0; // it has just ended
        }
    }
}
