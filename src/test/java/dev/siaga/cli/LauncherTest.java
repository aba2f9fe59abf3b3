package dev.siaga.cli;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.siaga.api.v1alpha1.FailoverPolicyStatus;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The script that starts the plugin, with a program in the plugin's place that says what it was given. */
class LauncherTest {
    private static final Path SCRIPT = Path.of("tools/kubectl/kubectl-siaga");

    @TempDir
    private Path folder;

    /** Stands in the jar that is started. */
    static final class Echo {
        private Echo() {}

        public static void main(String... arguments) {
            System.out.println(String.join("|", arguments));
        }
    }

    @BeforeEach
    void app() throws IOException {
        String name = Echo.class.getName();
        var manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, name);
        String file = name.replace('.', '/') + ".class";
        try (var jar = new JarOutputStream(Files.newOutputStream(folder.resolve("quarkus-run.jar")), manifest);
                InputStream code = Echo.class.getClassLoader().getResourceAsStream(file)) {
            jar.putNextEntry(new JarEntry(file));
            code.transferTo(jar);
        }
    }

    @Test
    void text_arrives_as_it_was_typed_in_a_shell_without_a_locale() throws Exception {
        String title = "Pembayaran gagal — café 🚨";
        String java = System.getProperty("java.home");

        assertEquals("declare|" + title + "\n", run(SCRIPT, Map.of("JAVA_HOME", java), "declare", title));
        assertEquals(
                title + "\n",
                run(SCRIPT, Map.of("JAVA_HOME", java, "LANG", "id_ID.UTF-8", "LC_CTYPE", "nowhere.UTF-8"), title));
    }

    @Test
    void the_first_java_that_is_new_enough_is_taken_and_else_it_says_what_it_needs() throws Exception {
        Path old = java("jvm/java-17", "17.0.1");
        Path script = folder.resolve("kubectl-siaga");
        // Without the Javas of this machine.
        Files.writeString(
                script,
                Files.readString(SCRIPT)
                        .replace("/usr/lib/jvm/", folder + "/jvm/")
                        .replace("/opt/*", "")
                        .replace("command -v java", "false"));

        assertEquals(
                "error: kubectl siaga needs Java 25 or newer; %1$s is Java 17; %1$s is Java 17: install one, or name its home in JAVA_HOME\n"
                        .formatted(old),
                run(script, Map.of("JAVA_HOME", old.toString(), "PATH", "/bin")));
        Path fit = java("jvm/java-25", "25");
        assertEquals(fit + "\n", run(script, Map.of("JAVA_HOME", old.toString(), "PATH", "/bin")));
    }

    @Test
    void a_command_that_has_read_an_estate_leaves_an_archive_of_classes_for_the_next_ones() throws Exception {
        assertEquals("recorded", start("version"));
        assertEquals(List.of(), archives());

        assertEquals("recorded", start("status"));
        assertEquals("from the archive", start("version"));
    }

    @Test
    void a_new_build_gets_a_new_archive_in_the_place_of_the_old_one() throws Exception {
        start("status");
        List<Path> old = archives();
        Files.setLastModifiedTime(folder.resolve("quarkus-run.jar"), FileTime.from(Instant.EPOCH.plusSeconds(1)));

        assertEquals("recorded", start("status"));

        assertEquals(1, archives().size());
        assertNotEquals(old, archives());
    }

    @Test
    void a_recording_that_was_never_finished_keeps_others_from_it_only_for_a_while() throws Exception {
        Path left = Files.createDirectories(cache().resolve("recording"));
        assertEquals("plain\n", run(SCRIPT, withCache(), "status"));

        Files.setLastModifiedTime(left, FileTime.from(Instant.now().minus(Duration.ofHours(2))));
        assertEquals("recorded", start("status"));
    }

    @Test
    void a_cache_that_can_not_be_written_is_no_error() throws Exception {
        Files.writeString(folder.resolve("my cache"), "a file");

        assertEquals("plain\n", run(SCRIPT, withCache(), "status"));
    }

    /** Says how the JVM was started, once the launcher has done all that follows. */
    private String start(String command) throws Exception {
        String said = run(SCRIPT, withCache(), command);
        await().atMost(Duration.ofMinutes(1)).until(() -> Files.notExists(cache().resolve("recording")));
        return said.strip();
    }

    private Map<String, String> withCache() throws IOException {
        Path home = folder.resolve("jvm");
        if (Files.notExists(home)) {
            Files.writeString(java("jvm", "25").resolve("bin/java"), """
                    #!/bin/sh
                    said=plain
                    for word; do
                      case $word in
                        -XX:DumpLoadedClassList=*) said=recorded list=${word#*=} ;;
                        -XX:SharedArchiveFile=*) said='from the archive'; touch "${word#*=}" ;;
                        status) [ -z "$list" ] || echo '%s id: 1' >"$list" ;;
                      esac
                    done
                    echo "$said"
                    """.formatted(
                            FailoverPolicyStatus.class.getName().replace('.', '/')));
        }
        return Map.of(
                "JAVA_HOME",
                home.toString(),
                "XDG_CACHE_HOME",
                cache().getParent().toString());
    }

    private Path cache() {
        return folder.resolve("my cache/siaga");
    }

    private List<Path> archives() throws IOException {
        try (var files = Files.list(cache())) {
            return files.toList();
        }
    }

    private Path java(String name, String version) throws IOException {
        Path home = folder.resolve(name);
        Files.createDirectories(home.resolve("bin"));
        Files.writeString(home.resolve("release"), "JAVA_VERSION=\"%s\"\n".formatted(version));
        Path program = Files.writeString(home.resolve("bin/java"), "#!/bin/sh\necho %s\n".formatted(home));
        program.toFile().setExecutable(true);
        return home;
    }

    private String run(Path script, Map<String, String> environment, String... arguments) throws Exception {
        // This test may run without a locale itself: a file holds what was typed as it is.
        Path typed = folder.resolve("typed");
        Files.writeString(typed, "exec sh '%s' %s".formatted(script, quoted(arguments)), StandardCharsets.UTF_8);
        var builder = new ProcessBuilder("sh", typed.toString()).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().putAll(Map.of("PATH", "/usr/bin:/bin", "SIAGA_HOME", folder.toString()));
        builder.environment().putAll(environment);
        Process process = builder.start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private static String quoted(String... arguments) {
        return String.join(
                " ", List.of(arguments).stream().map(word -> "'" + word + "'").toList());
    }
}
