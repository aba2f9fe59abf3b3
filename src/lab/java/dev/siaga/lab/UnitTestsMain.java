package dev.siaga.lab;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.ClassNameFilter;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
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
        var passed = new Passed();
        var launch = TestLaunch.of(
                LauncherDiscoveryRequestBuilder.request()
                        .selectors(packages.stream()
                                .map(DiscoverySelectors::selectPackage)
                                .toList())
                        .filters(ClassNameFilter.includeClassNamePatterns(UNIT_TESTS)),
                passed);
        var empty = packages.stream().filter(name -> !passed.anyIn(name)).toList();
        empty.forEach(name -> System.out.println("no unit test of the package " + name + " passed: check its name"));
        System.out.printf(
                "RESULT name=unit-tests packages=%s passed=%d failed=%d seconds=%d%n",
                String.join(",", packages),
                launch.passed(),
                launch.failed(),
                Duration.ofNanos(System.nanoTime() - began).toSeconds());
        return launch.green() && empty.isEmpty();
    }

    private static final class Passed implements TestExecutionListener {
        private final Set<String> classes = ConcurrentHashMap.newKeySet();

        @Override
        public void executionFinished(TestIdentifier test, TestExecutionResult result) {
            if (test.isTest()
                    && result.getStatus() == TestExecutionResult.Status.SUCCESSFUL
                    && test.getSource().orElse(null) instanceof MethodSource source) {
                classes.add(source.getClassName());
            }
        }

        boolean anyIn(String name) {
            return classes.stream().anyMatch(one -> one.startsWith(name + "."));
        }
    }
}
