package dev.siaga;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The static fields of a native executable are filled when it is built: on another machine, and long before it runs. */
class NativeConstantsTest {
    private static final Pattern OF_THE_MACHINE = Pattern.compile("""
            java\\.( lang\\.(Runtime|Thread|ProcessHandle)\\..*
                  | lang\\.System\\.(getenv|getProperty|nanoTime|currentTimeMillis|console)
                  | time\\.\\w+\\.(now|systemDefault.*)
                  | util\\.(Locale|TimeZone)\\.getDefault
                  | nio\\.file\\.Files\\..*
                  | net\\.InetAddress\\..*
                  | .*[Rr]andom.*
                  )""", Pattern.COMMENTS);

    private static final class Hasty {
        static final int PLACES = places();

        private static int places() {
            return 2 * Runtime.getRuntime().availableProcessors();
        }
    }

    @Test
    void no_constant_comes_from_the_machine_its_clock_or_its_dice() {
        assertEquals(List.of(), frozen(Production.CLASSES), "ask for these when they are needed");
    }

    @Test
    void one_that_another_method_makes_is_found_too() {
        assertEquals(
                List.of("Hasty: java.lang.Runtime.availableProcessors", "Hasty: java.lang.Runtime.getRuntime"),
                frozen(new ClassFileImporter().importClasses(Hasty.class)));
    }

    private static List<String> frozen(JavaClasses classes) {
        return classes.stream()
                .flatMap(type -> type.getStaticInitializer().stream())
                .flatMap(start -> reached(start, new HashSet<>()).stream()
                        .map(call -> call.getTargetOwner().getName() + "." + call.getName())
                        .filter(OF_THE_MACHINE.asMatchPredicate())
                        .map(name -> start.getOwner().getSimpleName() + ": " + name))
                .sorted()
                .toList();
    }

    /** What a lambda calls is taken to happen later. */
    private static Set<JavaCall<?>> reached(JavaCodeUnit from, Set<JavaCall<?>> calls) {
        for (JavaCall<?> call : from.getCallsFromSelf()) {
            if (!call.isDeclaredInLambda()
                    && calls.add(call)
                    && call.getTargetOwner().getName().startsWith("dev.siaga.")) {
                call.getTarget().resolveMember().ifPresent(called -> reached(called, calls));
            }
        }
        return calls;
    }
}
