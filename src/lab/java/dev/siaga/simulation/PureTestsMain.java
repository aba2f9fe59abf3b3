package dev.siaga.simulation;

import dev.siaga.lab.Program;
import dev.siaga.lab.UnitTestsMain;
import java.util.Arrays;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Runs the unit tests that only compute, and then random histories. They repeat the same code millions of times, so
 * they share one JVM with the optimising compiler. For all other tests that compiler costs more than it saves.
 */
public final class PureTestsMain {
    private PureTestsMain() {}

    /** The first argument names packages, with blanks between them. Any others are those of {@link SimulateMain}. */
    public static void main(String[] args) {
        Logger.getLogger("").setLevel(Level.OFF);
        Program.end(() -> {
            boolean passed = UnitTestsMain.pass(List.of(args[0].split(" ")));
            if (passed && args.length > 1) {
                SimulateMain.main(Arrays.copyOfRange(args, 1, args.length));
            }
            return passed;
        });
    }
}
