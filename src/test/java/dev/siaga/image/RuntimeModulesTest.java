package dev.siaga.image;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests run on a whole JDK, and the image has only a part of it. */
class RuntimeModulesTest {
    @Test
    void the_image_has_every_module_that_our_own_code_uses() throws IOException {
        List<String> linked = Files.readAllLines(Path.of("tools/image-base")).stream()
                .filter(line -> line.startsWith("modules="))
                .flatMap(line -> Stream.of(line.split("[=,]")))
                .toList();
        var said = new StringWriter();
        var to = new PrintWriter(said);

        ToolProvider.findFirst("jdeps")
                .orElseThrow()
                .run(to, to, "--ignore-missing-deps", "--list-deps", "target/classes");

        List<String> used = said.toString().lines().map(String::strip).toList();
        assertTrue(used.contains("java.base"), said::toString);
        assertEquals(
                List.of(),
                used.stream().filter(module -> !linked.contains(module)).toList(),
                "add them to tools/image-base");
    }
}
