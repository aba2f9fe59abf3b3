package dev.siaga.times;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Writes a line for each test class into the folder that {@code SIAGA_TIMES} names: seconds, of them processor time, and how long it took until its
 * first test began. {@code tools/test-run} makes a table of them.
 */
public final class TestTimes implements TestExecutionListener {
    private static final int COUNT_EVERY_SECONDS = 3;

    private static final class Course {
        private final Instant begun;
        private final Duration used;
        private Instant firstTest = Instant.MAX;

        Course(Instant begun, Duration used) {
            this.begun = begun;
            this.used = used;
        }
    }

    private final Path folder;
    private final Processors processors =
            sandboxed() ? Processors.all(Path.of("/proc")) : Processors.own(Path.of("/proc"));
    private final Map<String, Course> courses = new ConcurrentHashMap<>();
    private boolean first = true;

    public TestTimes() {
        this(System.getenv("SIAGA_TIMES"));
    }

    TestTimes(String folder) {
        this.folder = folder == null ? null : Path.of(folder);
    }

    private void keepCounting() {
        var _ = Executors.newSingleThreadScheduledExecutor(
                        Thread.ofPlatform().daemon().factory())
                .scheduleWithFixedDelay(processors::used, 0, COUNT_EVERY_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        if (folder == null) {
            return;
        }
        if (test.isTest()) {
            courses.values().forEach(course -> course.firstTest = earlier(course.firstTest, Instant.now()));
        } else if (ofClass(test) != null) {
            if (first && sandboxed()) {
                // What starts a JVM for itself pays for its start.
                courses.put(test.getUniqueId(), new Course(started(), Duration.ZERO));
                keepCounting();
            } else {
                courses.put(test.getUniqueId(), new Course(Instant.now(), processors.used()));
            }
            first = false;
        }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        Course course = courses.remove(test.getUniqueId());
        if (course != null) {
            write(ofClass(test), course);
        }
    }

    private void write(String type, Course course) {
        Instant now = Instant.now();
        String line = String.format(
                Locale.ROOT,
                "%s\t%.1f\t%.1f\t%.1f%n",
                type.substring(type.lastIndexOf('.') + 1),
                seconds(Duration.between(course.begun, now)),
                seconds(processors.used().minus(course.used)),
                seconds(Duration.between(course.begun, earlier(course.firstTest, now))));
        try {
            Files.writeString(Files.createDirectories(folder).resolve(type + ".tsv"), line);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The first process of a sandbox is its shell; on a machine it is somebody else's. */
    private static boolean sandboxed() {
        return ProcessHandle.current().parent().filter(p -> p.pid() == 1).isPresent();
    }

    private static Instant started() {
        return Instant.ofEpochMilli(ManagementFactory.getRuntimeMXBean().getStartTime());
    }

    private static Instant earlier(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }

    private static double seconds(Duration time) {
        return time.toMillis() / 1000.0;
    }

    /** The name of a class that isn't within another; null for everything else, such as a suite of classes. */
    private static String ofClass(TestIdentifier test) {
        return test.getSource().orElse(null) instanceof ClassSource source
                        && !source.getClassName().contains("$")
                        && !test.getUniqueIdObject().getLastSegment().getType().equals("suite")
                ? source.getClassName()
                : null;
    }
}
