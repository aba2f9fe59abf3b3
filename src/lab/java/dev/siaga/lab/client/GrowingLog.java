package dev.siaga.lab.client;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** An {@link AttemptLog} that is read again and again while its client writes. Each line is parsed once. */
public final class GrowingLog {
    private final Path path;
    private final List<Attempt> attempts = new ArrayList<>();
    private long read;

    public GrowingLog(Path path) {
        this.path = path;
    }

    /** All so far, in the order written; none while there is no such file. */
    public synchronized List<Attempt> attempts() {
        var added = AttemptLog.text(path, read, AttemptLog.size(path));
        var whole = added.substring(0, added.lastIndexOf('\n') + 1);
        attempts.addAll(AttemptLog.attempts(whole.lines()));
        read += whole.getBytes(StandardCharsets.UTF_8).length;
        return List.copyOf(attempts);
    }
}
