package dev.siaga.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.lab.Tools;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The plugin as a release publishes it: krew's own judge and krew itself take its manifest and its archive, and kubectl starts what they install. */
class PluginIT {
    private static final String VERSION = "0.1.0";

    @TempDir
    private static Path folder;

    private static Path manifest;
    private static Path archive;

    /** In the place of a native executable: it shows with which words it is started. */
    private static final String ECHO = "/bin/echo";

    private static final String ARCH = System.getProperty("os.arch").replace("aarch64", "arm64");

    private record Ended(int code, String output) {}

    @BeforeAll
    static void make() throws Exception {
        made(folder);
        manifest = folder.resolve("siaga.yaml");
        archive = folder.resolve("kubectl-siaga-" + VERSION + ".tar.gz");
    }

    @Test
    void krew_finds_the_manifest_valid() throws Exception {
        assertValid(manifest);
    }

    private static void assertValid(Path offers) throws Exception {
        Ended judged =
                run("krew", packaging("validate-krew-manifest"), "-manifest", offers.toString(), "-skip-install");
        assertEquals(0, judged.code(), judged.output());
    }

    @Test
    void krew_installs_the_archive_and_kubectl_starts_it() throws Exception {
        Ended installed = krew("krew", manifest, archive);
        assertEquals(0, installed.code(), installed.output());

        Ended help = run("krew", Tools.installed().kubectl().toString(), "siaga", "--help");

        assertEquals(0, help.code(), help.output());
        assertTrue(help.output().contains("Usage: kubectl siaga"), help.output());
        assertTrue(help.output().contains("switchover"), help.output());
    }

    @Test
    void krew_installs_the_native_executable_where_there_is_one_and_no_java_is_asked_for() throws Exception {
        Path release = folder.resolve("release");
        made(release, "amd64=" + ECHO, "arm64=" + ECHO);
        Path offers = release.resolve("siaga.yaml");
        assertValid(offers);

        Ended installed =
                krew("native", offers, release.resolve("kubectl-siaga-%s-linux-%s.tar.gz".formatted(VERSION, ARCH)));
        assertEquals(0, installed.code(), installed.output());
        Ended started = run("native", Tools.installed().kubectl().toString(), "siaga", "status", "two  words");

        assertTrue(started.output().matches("(-[XD]\\S+ )+status two  words\n"), started.output());
    }

    @Test
    void an_executable_that_is_missing_is_named() throws Exception {
        Ended refused = run("krew", "tools/plugin", VERSION, "1", folder + "/missing", "amd64=target/none");

        assertEquals(new Ended(1, "tools/plugin: no native executable at target/none: run 'make native'\n"), refused);
    }

    @Test
    void krew_refuses_another_archive_than_the_released_one() throws Exception {
        Path other = folder.resolve("other/kubectl-siaga.tar.gz");
        Files.createDirectories(other.getParent());
        byte[] bytes = Files.readAllBytes(archive);
        bytes[bytes.length - 1] ^= 1;
        Files.write(other, bytes);

        Ended refused = krew("other", manifest, other);

        assertNotEquals(0, refused.code());
        assertTrue(refused.output().contains("checksum does not match"), refused.output());
    }

    @Test
    void the_same_parts_make_the_same_archive() throws Exception {
        Path again = Files.createDirectories(folder.resolve("again"));
        made(again);
        assertEquals(-1, Files.mismatch(archive, again.resolve(archive.getFileName())));
    }

    private static void made(Path into, String... executables) throws Exception {
        Stream<String> command = Stream.of("tools/plugin", VERSION, "1763769600", into.toString());
        Ended made = run("krew", Stream.concat(command, Stream.of(executables)).toArray(String[]::new));
        assertEquals(0, made.code(), made.output());
    }

    private static Ended krew(String home, Path offers, Path archive) throws Exception {
        return run(
                home,
                packaging("krew"),
                "install",
                "--manifest=" + offers,
                "--archive=" + archive,
                "--no-update-index=true");
    }

    private static String packaging(String program) {
        return Tools.packaging().resolve(program).toString();
    }

    /** With krew's files and programs in a folder of that name. */
    private static Ended run(String krew, String... command) throws IOException, InterruptedException {
        Path home = folder.resolve(krew);
        ProcessBuilder builder = new ProcessBuilder(List.of(command)).redirectErrorStream(true);
        builder.environment().put("KREW_ROOT", home.toString());
        builder.environment().merge("PATH", home.resolve("bin") + ":", (path, first) -> first + path);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process process = builder.start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Ended(process.waitFor(), output);
    }
}
