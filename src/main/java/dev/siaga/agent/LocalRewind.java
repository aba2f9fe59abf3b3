package dev.siaga.agent;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.siaga.adapter.agent.GuardReport;
import dev.siaga.adapter.wire.Fields;
import dev.siaga.adapter.wire.MalformedAnswer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/** The agent's part in the rewind of an instance of CloudNativePG. {@code rewind.sh} does the work, and describes the files. */
final class LocalRewind {
    /** The rewound data are of no use without the WAL up to the rewind's end, and the source may remove that. */
    static final Duration WAITS_FOR_WAL = Duration.ofMinutes(10);

    private static final String PROGRAM_FAILED = "38";
    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9.-]{0,99}");
    private static final Pattern SEGMENT = Pattern.compile("startup (?:recovering|waiting for) \\w{8}(\\w{16})");

    private final Path data;
    private final Path folder;
    private final Path permission;
    private final Path socket;
    private final String stop;

    private volatile Optional<String> refused = Optional.empty();
    private String furthestSegment = "";
    private long furthestSince;

    /** @param programs where the database's container has the launcher's folder */
    LocalRewind(Path data, Path socket, Launcher launcher, String programs) {
        this.data = data;
        this.folder = data.resolveSibling("siaga-rewind");
        this.permission = launcher.state().resolve("rewind-allowed");
        this.socket = socket;
        this.stop = "COPY (SELECT WHERE false) TO PROGRAM '%s/rewind.sh --stop'".formatted(programs);
    }

    /** PostgreSQL is stopped for a rewind, or that has failed. */
    boolean pending() {
        return Files.exists(folder.resolve("wanted"));
    }

    /**
     * Stops PostgreSQL, so that the launcher rewinds it. The agent itself can't write to the volume.
     *
     * @param timeline a request that comes late must not stop an instance that has been rewound or promoted since
     */
    void begin(long timeline, LocalDatabase postgres) throws IOException, InterruptedException {
        if (pending()) {
            return;
        }
        ObjectNode now = postgres.status();
        if (!now.hasNonNull("standby") || now.path("timeline").asLong() != timeline) {
            throw new IOException("it is no standby on timeline " + timeline);
        }
        try (var session = new LocalSession(socket, false)) {
            session.ask(stop);
        } catch (IOException e) {
            if (pending()) {
                return; // the shutdown has ended this session, or the script
            }
            if (!(e instanceof LocalSession.Refused error && error.sqlState.startsWith(PROGRAM_FAILED))) {
                throw e;
            }
            refused = Optional.of("its volume takes no writes");
        }
    }

    /** Lets the rewind of this ID go on without its copy. */
    void allow(String id) throws IOException {
        Files.writeString(permission, "{\"siaga_rewind\": \"%s\"}".formatted(checked(id)));
    }

    /** What {@code LostList} reads. */
    JsonNode list(String name) throws IOException {
        try {
            return Fields.tree(Files.readAllBytes(folder.resolve(checked(name))));
        } catch (MalformedAnswer e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static String checked(String name) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("no name");
        }
        return name;
    }

    /** Writes what {@code RewindStatus} reads. */
    ObjectNode report(PodProcesses processes, long nanos) {
        ObjectNode report = JsonNodeFactory.instance.objectNode();
        read("failed")
                .or(() -> refused)
                .or(() -> lacksWal(processes, nanos))
                .ifPresent(why -> report.put("failure", why));
        for (String annotation : GuardReport.ANNOTATIONS) {
            read(annotation.substring(annotation.indexOf('/') + 1)).ifPresent(text -> report.put(annotation, text));
        }
        return report;
    }

    private Optional<String> read(String file) {
        try {
            return Optional.of(new String(Files.readAllBytes(folder.resolve(file)), StandardCharsets.UTF_8).strip());
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private Optional<String> lacksWal(PodProcesses processes, long nanos) {
        return stuckAt(
                Postmaster.of(data, processes)
                        .filter(postmaster ->
                                postmaster.reachable() && postmaster.status().equals("starting"))
                        .filter(_ -> Files.exists(folder))
                        .flatMap(postmaster -> ProcessHandle.of(postmaster.pid()))
                        .flatMap(postmaster -> postmaster
                                .children()
                                .map(child -> processes.title(child.pid()))
                                .filter(SEGMENT.asPredicate())
                                .findFirst())
                        .orElse(""),
                nanos);
    }

    /** @param title of the process that replays WAL while PostgreSQL starts. Each vain try goes back and forth between segments */
    synchronized Optional<String> stuckAt(String title, long nanos) {
        String segment = SEGMENT.matcher(title)
                .results()
                .findFirst()
                .map(found -> found.group(1))
                .orElse("");
        if (segment.isEmpty() || segment.compareTo(furthestSegment) > 0) {
            furthestSegment = segment;
            furthestSince = nanos;
        }
        return Optional.of("its start waits in vain for the WAL segment " + furthestSegment)
                .filter(_ -> nanos - furthestSince > WAITS_FOR_WAL.toNanos());
    }
}
