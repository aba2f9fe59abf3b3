package dev.siaga.lab;

import java.util.List;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;

/** {@code make facts}: tries what Siaga takes for granted of another program on that program itself. Its arguments are what is tried, for the reader, and the test classes. */
public final class FactsMain {
    private FactsMain() {}

    /** Exits with 1 when one of the facts is none. */
    public static void main(String[] args) {
        Program.end(() -> hold(args[0], List.of(args).subList(1, args.length)));
    }

    private static boolean hold(String what, List<String> facts) {
        var launch = TestLaunch.of(
                LauncherDiscoveryRequestBuilder.request()
                        .selectors(facts.stream()
                                .map(DiscoverySelectors::selectClass)
                                .toList()),
                new Told());
        System.out.printf("RESULT name=facts of=%s true=%d wrong=%d%n", what, launch.passed(), launch.failed());
        return launch.green();
    }

    private static final class Told implements TestExecutionListener {
        @Override
        public void executionFinished(TestIdentifier fact, TestExecutionResult result) {
            if (fact.isTest()) {
                System.out.printf("%-10s %s%n", result.getStatus(), fact.getDisplayName());
            }
        }
    }
}
