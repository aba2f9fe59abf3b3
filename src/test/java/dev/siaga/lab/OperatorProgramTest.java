package dev.siaga.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OperatorProgramTest {
    private static final List<String> OF_JVM = List.of("-Xmx128m", "-XX:+UseSerialGC");
    private static final List<String> OF_BOTH = List.of("-Dsiaga.city=jakarta");

    @Test
    void a_native_executable_is_given_no_option_that_only_a_jvm_has() {
        var program = new OperatorProgram(Optional.of(Path.of("/siaga-runner")));

        assertEquals(List.of("/siaga-runner", "-Xmx128m", "-Dsiaga.city=jakarta"), program.command(OF_JVM, OF_BOTH));
    }

    @Test
    void the_jar_comes_after_all_options() {
        var words = new OperatorProgram(Optional.empty()).command(OF_JVM, OF_BOTH);

        assertTrue(words.containsAll(OF_JVM) && words.containsAll(OF_BOTH), words::toString);
        assertEquals(List.of("-jar", OperatorJar.FILE.toString()), words.subList(words.size() - 2, words.size()));
    }
}
