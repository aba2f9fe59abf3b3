package dev.siaga.adapter.agent;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The guard scripts for the database's Pods, as this version ships them. */
public final class GuardScripts {
    private static final List<String> FILES =
            List.of("guard-rewind.sh", "keep-wal.py", "log-end.py", "lost-transactions.py");

    private GuardScripts() {}

    /** By their names. */
    public static Map<String, String> files() {
        Map<String, String> files = new TreeMap<>();
        for (String name : FILES) {
            try (InputStream text = GuardScripts.class.getResourceAsStream("/guards/" + name)) {
                files.put(name, new String(text.readAllBytes(), StandardCharsets.UTF_8));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return files;
    }
}
