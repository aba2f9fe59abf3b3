package dev.siaga.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.wire.SavedFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ImportEncodingsTest {
    private static final Path SLOTH = Path.of("src/test/resources/slo-import/sloth.yaml");

    @TempDir
    private Path folder;

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"NO_BREAK_SPACES", "FULL_WIDTH"})
    void a_file_gives_the_same_result_however_it_was_saved(SavedFile saved) throws IOException {
        String clean = Files.readString(SLOTH);

        String result = imported(saved.of(clean));

        assertTrue(result.contains("name: orders-api-latency"), result);
        assertEquals(imported(clean.getBytes(StandardCharsets.UTF_8)), result);
    }

    @Test
    void an_encoding_that_cannot_be_known_is_named() throws IOException {
        String text = Files.readString(SLOTH);

        assertTrue(imported(text.getBytes(StandardCharsets.UTF_16LE)).contains("U+0000"));
        assertTrue(imported((text + "# café\n").getBytes(StandardCharsets.ISO_8859_1))
                .contains("save the file as UTF-8"));
    }

    @Test
    void an_east_asian_description_keeps_its_punctuation() throws IOException {
        String text = Files.readString(SLOTH).replace("Orders are taken.", "订单： 可用");

        assertTrue(imported(text.getBytes(StandardCharsets.UTF_8)).contains("订单： 可用"));
    }

    @Test
    void a_label_value_keeps_characters_that_look_like_ascii() throws IOException {
        String job = "job=\"Ｏｒｄｅｒｓ\"";
        String text = Files.readString(SLOTH).replace("job=\"orders\"", job);

        assertTrue(imported(text.getBytes(StandardCharsets.UTF_8)).contains(job));
    }

    @Test
    void joined_files_may_each_have_a_byte_order_mark() throws IOException {
        String one = Character.toString(0xFEFF) + "# A comment.\n" + Files.readString(SLOTH);
        String both = one + "---\n" + one.replace("orders-api", "carts");

        assertTrue(imported(both.getBytes(StandardCharsets.UTF_8)).contains("name: carts-latency"));
    }

    private String imported(byte[] file) throws IOException {
        var said = new StringWriter();
        var writer = new PrintWriter(said);
        Plugin.run(
                writer,
                writer,
                "slo",
                "import",
                Files.write(folder.resolve("sloth.yaml"), file).toString());
        return said.toString();
    }
}
