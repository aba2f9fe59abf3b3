package dev.siaga.rules.incident;

import dev.siaga.rules.words.Severity;
import dev.siaga.rules.words.Shortened;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collector;
import java.util.stream.Collectors;

/** Conditions, Actions, Needs: what stakeholders are told while an incident lasts. */
public record CanReport(Stamp stamp, Conditions conditions, List<Action> actions, List<String> needs) {
    private static final String MISSING = "\n(shortened: the whole text is in spec.can)";

    public CanReport {
        actions = List.copyOf(actions);
        needs = List.copyOf(needs);
    }

    /** What is the case. */
    public record Conditions(String type, String state, Severity severity, String summary, String blastRadius) {}

    /** What is being done, and by whom. */
    public record Action(String what, String who) {}

    /** The report as three lines of text. */
    public String text() {
        return String.join("\n", lines());
    }

    /** Where it has no room, actions make room for what is needed of others, and the end says so. */
    String text(int most) {
        if (text().length() <= most) {
            return text();
        }
        String conditions = lines().get(0);
        int room = most - conditions.length() - MISSING.length() - "\n\n".length();
        String needs = Shortened.to(Math.max(room / 2, room - lines().get(1).length()), lines().get(2));
        String doing = Shortened.to(room - needs.length(), lines().get(1));
        return String.join("\n", conditions, doing, needs) + MISSING;
    }

    private List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add("Conditions: %s, %s, %s: %s; touches %s"
                .formatted(
                        conditions.type(),
                        conditions.state(),
                        conditions.severity(),
                        conditions.summary(),
                        conditions.blastRadius()));
        lines.add("Actions: "
                + actions.stream().map(a -> a.what() + " (" + a.who() + ")").collect(listed()));
        lines.add("Needs: " + needs.stream().collect(listed()));
        return lines;
    }

    private static Collector<CharSequence, ?, String> listed() {
        return Collectors.collectingAndThen(Collectors.joining("; "), text -> text.isEmpty() ? "none" : text);
    }
}
