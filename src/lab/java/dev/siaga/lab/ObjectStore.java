package dev.siaga.lab;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A real SeaweedFS that speaks S3. It stands outside the cities, so no cut and no power cut reaches it. */
public final class ObjectStore implements AutoCloseable {
    private static final int PORT = 8333;

    public static final String URL = "http://%s:%d".formatted(Network.OBSERVER_IP, PORT);
    public static final String KEY = "lab";
    public static final String SECRET = "lab-secret";

    private final Process process;

    private ObjectStore(Process process) {
        this.process = process;
    }

    /** Returns when it answers. It has no bucket yet: Barman makes its own. */
    static ObjectStore start(Folder data, Path log) {
        var weed = Path.of(Tools.variables(List.of("cloudnativepg")).get("SIAGA_SEAWEEDFS"), "bin/weed");
        var command = new ProcessBuilder(
                        "setsid",
                        weed.toString(),
                        "-logtostderr",
                        "server",
                        "-dir=" + data.path(),
                        "-ip=127.0.0.1",
                        "-master.peers=none",
                        "-master.telemetry=false",
                        "-master.volumeSizeLimitMB=1024",
                        "-volume.max=32",
                        "-s3",
                        "-s3.ip.bind=" + Network.OBSERVER_IP,
                        "-s3.port=" + PORT,
                        "-s3.port.iceberg=0")
                .directory(data.path().toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        command.environment().putAll(Map.of("AWS_ACCESS_KEY_ID", KEY, "AWS_SECRET_ACCESS_KEY", SECRET));
        try {
            var store = new ObjectStore(command.start());
            Patience.until("the object store, whose log is " + log, Duration.ofSeconds(60), ObjectStore::answers);
            return store;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean answers() {
        try {
            var question = new HttpQuestion(false, Network.OBSERVER_IP, PORT, "/healthz", Map.of());
            return question.status(Duration.ofSeconds(2)) == 200;
        } catch (IOException _) {
            return false;
        }
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
