package dev.siaga.lab;

import java.io.PrintWriter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** How tests ended that ran in this JVM, without Maven. A class that couldn't start counts as one that failed. */
public record TestLaunch(long passed, long failed) {
    private static final int STACK_LINES = 20;

    /** Runs them, and prints each failure. */
    public static TestLaunch of(LauncherDiscoveryRequestBuilder tests, TestExecutionListener... listeners) {
        var heard = new SummaryGeneratingListener();
        var launcher = LauncherFactory.create();
        launcher.registerTestExecutionListeners(heard);
        launcher.execute(tests.build(), listeners);
        var summary = heard.getSummary();
        summary.printFailuresTo(new PrintWriter(System.out, true), STACK_LINES);
        return new TestLaunch(summary.getTestsSucceededCount(), summary.getTotalFailureCount());
    }

    /** A run that finds no test proves nothing. */
    public boolean green() {
        return failed == 0 && passed > 0;
    }
}
