package dev.siaga.lab;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.platform.engine.discovery.ClassNameFilter;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;

/** Runs the unit tests of some packages without Maven, so that they can run beside those that Maven runs. */
public final class UnitTestsMain {
    /** As in pom.xml. */
    private static final String UNIT_TESTS = ".*(Test|Properties)";

    private UnitTestsMain() {}

    /** The arguments are the packages. */
    public static void main(String[] args) {
        Program.end(() -> pass(List.of(args)));
    }

    /** All in one launch, since each launch builds Quarkus anew. A package without tests fails. */
    public static boolean pass(List<String> packages) {
        long began = System.nanoTime();
        var begun = new Begun();
        var launch = TestLaunch.of(
                LauncherDiscoveryRequestBuilder.request()
                        .selectors(packages.stream()
                                .map(DiscoverySelectors::selectPackage)
                                .toList())
                        .filters(ClassNameFilter.includeClassNamePatterns(UNIT_TESTS)),
                begun);
        var empty = packages.stream().filter(name -> !begun.anyIn(name)).toList();
        empty.forEach(name -> System.out.println("the package " + name + " has no unit test: check its name"));
        System.out.printf(
                "RESULT name=unit-tests packages=%s passed=%d failed=%d seconds=%d%n",
                String.join(",", packages),
                launch.passed(),
                launch.failed(),
                Duration.ofNanos(System.nanoTime() - began).toSeconds());
        return launch.green() && empty.isEmpty();
    }

    private static final class Begun implements TestExecutionListener {
        private final Set<String> classes = ConcurrentHashMap.newKeySet();

        @Override
        public void executionStarted(TestIdentifier test) {
            if (test.getSource().orElse(null) instanceof ClassSource source) {
                classes.add(source.getClassName());
            }
        }

        boolean anyIn(String name) {
            return classes.stream().anyMatch(one -> one.startsWith(name + "."));
        }
    }
}
