package dev.siaga.lab.estate;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import dev.siaga.lab.Program;
import dev.siaga.lab.TestLaunch;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;

/**
 * {@code make fault}: without an argument lists the scenarios, with {@code find NAME} says what one shows, and with {@code play NAME} plays it, told as it
 * happens. The last line is then the scenario's {@code RESULT}.
 */
public final class FaultMain {
    private FaultMain() {}

    /** Exits with 1 when there is no such scenario, or when it failed. */
    public static void main(String[] args) {
        Program.end(() -> args.length < 2 ? list() : args[0].equals("play") ? play(args[1]) : find(args[1]));
    }

    private static boolean list() {
        System.out.println("make fault NAME=… plays one of these on real cities:");
        Faults.all()
                .forEach(scenario ->
                        System.out.printf("  %-32s %s%n", Faults.name(scenario), Faults.description(scenario)));
        return true;
    }

    private static boolean find(String name) {
        var found = Faults.named(name);
        found.ifPresentOrElse(
                scenario -> System.out.println(name + ": " + Faults.description(scenario)),
                () -> System.err.printf(
                        "There is no fault '%s'. Did you mean %s? `make fault` lists all.%n",
                        name, String.join(", ", Faults.like(name))));
        return found.isPresent();
    }

    private static boolean play(String name) {
        var scenario = Faults.named(name);
        if (scenario.isEmpty()) {
            return find(name);
        }
        var screen = System.out;
        var told = new ResultLast(screen, name);
        System.setOut(new PrintStream(told, true, StandardCharsets.UTF_8));
        var met = passes(scenario.get());
        var result = told.result().orElse("RESULT name=" + name + " dual_writer_ms=unknown");
        var passed = met && (result + " ").contains(" dual_writer_ms=0 ");
        screen.println(result.replaceFirst(" passed=\\w+$", "") + " passed=" + passed);
        return passed;
    }

    private static boolean passes(Method scenario) {
        var launch = TestLaunch.of(LauncherDiscoveryRequestBuilder.request()
                .selectors(selectMethod(scenario.getDeclaringClass(), scenario)));
        return launch.green() && launch.passed() == 1;
    }
}
