package dev.siaga.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Who goes first when processors are short: three cities share one machine here. The kernel weighs sessions against each other where it groups by them
 * (sched_autogroup), and else processes; each step weighs a quarter more.
 */
public final class Niceness {
    private static final String SCRIPT = "{ echo $0 >/proc/self/autogroup; } 2>/dev/null; exec nice -n $0 \"$@\"";

    private Niceness() {}

    /** Gives this process's session another turn from now on, where the kernel groups by sessions. */
    public static void change(int nice) {
        ofSession(ProcessHandle.current().pid(), nice);
    }

    /** Undoes {@link #words} for a process that runs. */
    public static void reset(long pid) {
        ofSession(pid, 0);
        Command.run(List.of("renice", "-n", "0", "-g", Long.toString(pid)));
    }

    private static void ofSession(long pid, int nice) {
        try {
            Files.writeString(Path.of("/proc/" + pid + "/autogroup"), Integer.toString(nice));
        } catch (IOException _) {
            // It goes on as it began.
        }
    }

    /** The words ahead of those of a process that leads a session: the lower, the sooner its turn. */
    public static List<String> words(int nice) {
        return List.of("sh", "-c", SCRIPT, Integer.toString(nice));
    }
}
