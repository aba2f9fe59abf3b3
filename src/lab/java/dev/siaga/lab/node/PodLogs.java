package dev.siaga.lab.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Copies what containers print into one file for each, CITY-POD-CONTAINER.log. A kubelet removes its logs with the Pod. */
public final class PodLogs implements AutoCloseable {
    /** A time, the stream, and whether the line is full or a part. */
    private static final Pattern PREFIX = Pattern.compile("(?m)^\\S+ std(?:out|err) (?:F |P (.*)\\n)");

    private final String city;
    private final List<Path> sources;
    private final Path target;
    private final Map<Path, Followed> followed = new LinkedHashMap<>();
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().factory());

    private record Followed(FileChannel file, Path copy) {}

    /** @param sources the folders that are /var/log/pods on the Nodes */
    public PodLogs(String city, List<Path> sources, Path target) {
        this.city = city;
        this.sources = List.copyOf(sources);
        this.target = target;
        var _ = thread.scheduleWithFixedDelay(this::collect, 0, 250, TimeUnit.MILLISECONDS);
    }

    private synchronized void collect() {
        try {
            for (var log : followed.entrySet()) {
                copy(log.getValue());
            }
            for (Path source : sources) {
                followNew(source);
            }
        } catch (IOException | UncheckedIOException _) {
            // The kubelet is removing a Pod's folder. The next round goes on.
        }
    }

    /** A log is NAMESPACE_POD_UID/CONTAINER/RESTARTS.log. It stays readable after its removal, because it stays open. */
    private void followNew(Path source) throws IOException {
        if (!Files.isDirectory(source)) {
            return;
        }
        try (var files = Files.walk(source)) {
            for (Path file : files.filter(one -> one.toString().endsWith(".log") && !followed.containsKey(one))
                    .toList()) {
                Path below = source.relativize(file);
                String pod = below.getName(0).toString().split("_", -1)[1];
                followed.put(
                        file,
                        new Followed(
                                FileChannel.open(file),
                                target.resolve("%s-%s-%s.log".formatted(city, pod, below.getName(1)))));
            }
        }
    }

    private static void copy(Followed log) throws IOException {
        long begin = log.file().position();
        var bytes = ByteBuffer.allocate((int) (log.file().size() - begin));
        log.file().read(bytes);
        // This character set maps each byte to itself.
        var text = new String(bytes.array(), 0, bytes.position(), StandardCharsets.ISO_8859_1);
        var lines = text.substring(0, text.lastIndexOf('\n') + 1);
        log.file().position(begin + lines.length());
        if (!lines.isEmpty()) {
            Files.writeString(
                    log.copy(),
                    PREFIX.matcher(lines).replaceAll("$1"),
                    StandardCharsets.ISO_8859_1,
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        }
    }

    @Override
    public void close() {
        thread.close();
        collect();
        for (Followed log : followed.values()) {
            try {
                log.file().close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
