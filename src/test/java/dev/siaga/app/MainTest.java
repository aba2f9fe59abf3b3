package dev.siaga.app;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.lab.JavaProgram;
import java.io.IOException;
import java.util.logging.Level;
import org.jboss.logmanager.ExtLogRecord;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The plugin and the agent start without Quarkus, so their first log record may come from a virtual thread. */
class MainTest {
    /** Runs the program, and then tells which machine a log record names. */
    static final class Logging {
        public static void main(String... arguments) {
            Runtime.getRuntime()
                    .addShutdownHook(new Thread(() ->
                            System.out.println("host=" + new ExtLogRecord(Level.FINE, "", "").getHostName() + ";")));
            Main.main(arguments);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"version", "agent"})
    void no_log_record_asks_the_system_for_the_name_of_the_machine(String command) throws IOException {
        var program = new ProcessBuilder(
                JavaProgram.java(), "-cp", System.getProperty("java.class.path"), Logging.class.getName(), command);
        program.environment().clear();

        String said = new String(
                program.redirectErrorStream(true).start().getInputStream().readAllBytes(), UTF_8);

        assertTrue(said.contains("host=siaga;"), said);
    }
}
