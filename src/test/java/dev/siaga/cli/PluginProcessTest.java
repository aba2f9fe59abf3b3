package dev.siaga.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.siaga.lab.Command;
import io.quarkus.bootstrap.logging.InitialConfigurator;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the plugin sets for its whole JVM. */
class PluginProcessTest {
    /** Ends as Quarkus does after a crash. */
    static final class Crashing {
        private Crashing() {}

        public static void main(String... arguments) {
            KubectlSiaga.run(arguments);
            InitialConfigurator.DELAYED_HANDLER.close();
            System.exit(0);
        }
    }

    /** Prints a key store, whose encoding has the number of iterations. */
    static final class Storing {
        private Storing() {}

        public static void main(String... arguments) throws Exception {
            KubectlSiaga.run("version");
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null);
            store.setKeyEntry("key", new SecretKeySpec(new byte[16], "AES"), "changeit".toCharArray(), null);
            var encoded = new ByteArrayOutputStream();
            store.store(encoded, null);
            System.out.println(HexFormat.ofDelimiter(" ").formatHex(encoded.toByteArray()));
        }
    }

    @Test
    void no_request_is_kept_in_a_log_that_a_crash_would_print(@TempDir Path folder) throws IOException {
        try (var api = new ImitatedApi()) {
            api.list("GET .*/serviceslos", Stream.empty());

            assertEquals(
                    "there is no ServiceSLO here",
                    run(Crashing.class, "slo", "list", "--kubeconfig=" + api.kubeconfig(folder)));
        }
    }

    @Test
    void a_key_in_memory_is_not_protected_by_ten_thousand_iterations() {
        String tenThousand = "02 02 27 10";

        assertFalse(run(Storing.class).contains(tenThousand));
    }

    /** In a JVM as the launcher starts it, but with half of the heap. */
    static String run(Class<?> main, String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-Xmx64m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "--sun-misc-unsafe-memory-access=allow",
                "--enable-native-access=ALL-UNNAMED",
                "-Djava.util.logging.manager=org.jboss.logmanager.LogManager",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName()));
        command.addAll(List.of(arguments));
        return Command.run(command);
    }
}
