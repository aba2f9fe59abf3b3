package dev.siaga.agent;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/**
 * Ends logical walsenders that hold up a shutdown. PostgreSQL waits without limit until their consumers have confirmed
 * all changes, and nobody can commit meanwhile. It already refuses new connections then, so none of them comes back.
 */
final class ShutdownWatch {
    /** A consumer that keeps up gets its last changes within this time. */
    static final Duration GRACE = Duration.ofMillis(500);

    /** From PostgreSQL 16 on, the title of a logical walsender has its database between its role and its client. */
    static final Pattern LOGICAL = Pattern.compile("postgres: (\\S+: )?walsender \\S+ .+ (\\S+\\(\\d+\\)|\\[local])");

    /** It runs until the last session has ended, which takes long in a smart shutdown. */
    private static final Pattern WAL_WRITER = Pattern.compile("postgres: (\\S+: )?walwriter");

    private final Path data;
    private final PodProcesses processes;
    private OptionalLong since = OptionalLong.empty();

    ShutdownWatch(Path data, PodProcesses processes) {
        this.data = data;
        this.processes = processes;
    }

    /** Answers whether it has ended one. */
    boolean endConsumers(long nanos) {
        List<ProcessHandle> left = Postmaster.of(data, processes)
                .filter(Postmaster::stopping)
                .flatMap(postmaster -> ProcessHandle.of(postmaster.pid()))
                .map(postmaster -> postmaster.children().toList())
                .orElse(List.of());
        if (left.isEmpty() || left.stream().anyMatch(process -> is(WAL_WRITER, process))) {
            since = OptionalLong.empty();
            return false;
        }
        since = OptionalLong.of(since.orElse(nanos));
        if (nanos - since.getAsLong() < GRACE.toNanos()) {
            return false;
        }
        List<ProcessHandle> senders =
                left.stream().filter(process -> is(LOGICAL, process)).toList();
        senders.forEach(ProcessHandle::destroy);
        return !senders.isEmpty();
    }

    private boolean is(Pattern title, ProcessHandle process) {
        return title.matcher(processes.title(process.pid())).lookingAt();
    }
}
