package dev.siaga.simulation;

import dev.siaga.lab.Program;
import dev.siaga.lab.TestLaunch;
import java.util.Arrays;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.platform.engine.discovery.ClassNameFilter;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;

/**
 * Runs the unit tests that only compute, and then random histories. They repeat the same code millions of times, so
 * they share one JVM with the optimising compiler. For all other tests that compiler costs more than it saves.
 */
public final class PureTestsMain {
    /** As in pom.xml. */
    private static final String UNIT_TESTS = ".*(Test|Properties)";

    private PureTestsMain() {}

    /** The first argument names packages, with blanks between them. Any others are those of {@link SimulateMain}. */
    public static void main(String[] args) {
        Logger.getLogger("").setLevel(Level.OFF);
        Program.end(() -> {
            boolean passed = true;
            for (String name : args[0].split(" ")) {
                passed &= pass(name);
            }
            if (passed && args.length > 1) {
                SimulateMain.main(Arrays.copyOfRange(args, 1, args.length));
            }
            return passed;
        });
    }

    /** Each package by itself: a name without tests must not hide behind the others. */
    private static boolean pass(String name) {
        long began = System.nanoTime();
        var launch = TestLaunch.of(LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectPackage(name))
                .filters(ClassNameFilter.includeClassNamePatterns(UNIT_TESTS)));
        System.out.printf(
                "RESULT name=pure-tests package=%s passed=%d failed=%d seconds=%d%n",
                name, launch.passed(), launch.failed(), (System.nanoTime() - began) / World.S);
        return launch.green();
    }
}
