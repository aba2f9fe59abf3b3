package dev.siaga.lab;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** How a program of this source tree starts: a small JVM with the classes of this one. */
public final class JavaProgram {
    private JavaProgram() {}

    /** The words that run a class, with a heap such as {@code 32m}. */
    public static List<String> words(String mainClass, String heap) {
        var words = new ArrayList<>(withoutQuarkus(mainClass, heap));
        words.add(1, "-Djava.util.logging.manager=org.jboss.logmanager.LogManager");
        return List.copyOf(words);
    }

    /** The same for a class that doesn't need Quarkus' way of logging. */
    public static List<String> withoutQuarkus(String mainClass, String heap) {
        return List.of(
                java(),
                "-Xmx" + heap,
                "-XX:+UseSerialGC",
                // Hundreds of these start in one run of the tests, and none is the product.
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:-BytecodeVerificationRemote",
                "-XX:+UseTransparentHugePages",
                "-XX:TieredStopAtLevel=1",
                // Its file is named by the pid, and pids repeat from city to city.
                "-XX:-UsePerfData",
                "-cp",
                classPath(),
                mainClass);
    }

    /** The JVM that runs now. */
    public static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    /** Absolute: a process that enters a city's mounts loses its working folder. */
    public static String classPath() {
        var path = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
        return Arrays.stream(path.split(File.pathSeparator))
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
    }
}
