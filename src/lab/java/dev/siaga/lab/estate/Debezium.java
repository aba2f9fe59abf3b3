package dev.siaga.lab.estate;

import dev.siaga.lab.City;
import dev.siaga.lab.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The Debezium engine in a city. It follows the table {@code orders} through {@code orders-rw}, some seconds behind. */
final class Debezium implements AutoCloseable {
    private final Path ids;
    private final Process process;

    Debezium(RunningEstate running, City city) throws IOException {
        Path folder = Files.createTempDirectory(running.lab().runFolder(), "debezium");
        ids = Files.createFile(folder.resolve("ids"));
        List<String> program = List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                Tools.debezium() + "/*",
                Tools.repository().resolve("tools/debezium/ChangeConsumer.java").toString());
        String host = running.estate().writeAddress(city).orElseThrow().split(":", 2)[0];
        process = running.judges().launch(city, "debezium", program, host, folder.toString());
    }

    /** The rows that it has handled. */
    Set<Long> ids() throws IOException {
        String text = Files.readString(ids);
        return text.substring(0, text.lastIndexOf('\n') + 1)
                .lines()
                .map(Long::valueOf)
                .collect(Collectors.toSet());
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
