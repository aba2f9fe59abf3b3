package dev.siaga.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.docs.Page.Block;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Somebody who types the commands of a page into a shell, with names of their own. */
final class Reader {
    /** What install.md tells readers to replace: here by the domain of a bank. */
    private static final Map<String, String> NAMES = Map.of("example.org", "bank.test");

    private static final Duration PATIENCE = Duration.ofMinutes(4);
    private static final Duration AGAIN = Duration.ofSeconds(3);

    record InPlace(String what, String why, Consumer<String> act) {}

    private final Instant begun = Instant.now();
    private final Shell shell;
    private final List<InPlace> instead;

    /** @param instead done in the place of a command that begins so */
    Reader(Shell shell, List<InPlace> instead) {
        this.shell = shell;
        this.instead = instead;
    }

    /** Runs the blocks one after another, and answers what the last one said. */
    String follow(List<Block> blocks) throws Exception {
        assertTrue(!blocks.isEmpty(), "a section without commands");
        String said = "";
        for (Block block : blocks) {
            said = follow(block.line(), withNames(block.text()));
        }
        return said;
    }

    private String follow(int line, String text) throws Exception {
        for (InPlace row : instead) {
            Matcher command = Pattern.compile("(?m)^" + row.what() + ".*\n").matcher(text);
            if (command.find()) {
                follow(line, text.substring(0, command.start()));
                row.act().accept(command.group());
                return follow(line, text.substring(command.end()));
            }
        }
        Instant end = Instant.now().plus(PATIENCE);
        Shell.Said said = told(text);
        // What makes or removes something is typed once. Everything else is tried again by a reader who has seen that
        // something isn't there yet.
        while (said.code() != 0
                && !text.matches("(?s).* (create|delete) .*")
                && Instant.now().isBefore(end)) {
            LockSupport.parkNanos(AGAIN.toNanos());
            said = shell.run(wholly(text));
        }
        System.out.print(said.text());
        assertEquals(0, said.code(), "line " + line + ":\n" + text + said.text());
        return said.text();
    }

    /** Typed once, and must succeed: a second try would hide why the first one failed. Answers what it said. */
    String typed(String commands) throws Exception {
        Shell.Said said = told(withNames(commands) + "\n");
        System.out.print(said.text());
        assertEquals(0, said.code(), commands + "\n" + said.text());
        return said.text();
    }

    Shell.Said told(String text) throws Exception {
        System.out.printf("[%5.1f min]%n%s", minutes(), text.indent(2));
        return shell.run(wholly(text));
    }

    /** A reader also sees what fails in the middle. */
    private static String wholly(String text) {
        return "failed=0; trap failed=1 ERR\n" + text + "trap - ERR; test $failed = 0\n";
    }

    static String withNames(String text) {
        String named = text;
        for (Map.Entry<String, String> name : NAMES.entrySet()) {
            named = named.replace(name.getKey(), name.getValue());
        }
        return named;
    }

    double minutes() {
        return Duration.between(begun, Instant.now()).toSeconds() / 60.0;
    }
}
