package dev.siaga.adapter.agent;

import dev.siaga.adapter.wire.Fields;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What the agent reports of the rewinds of an instance of CloudNativePG.
 *
 * @param failure why the instance must be cloned instead
 * @param guards what {@link GuardReport} reads, as a Pod of Patroni has it in its annotations
 */
public record RewindStatus(Optional<String> failure, Map<String, String> guards) {
    static RewindStatus parse(Fields answer) {
        Map<String, String> guards = new HashMap<>();
        GuardReport.ANNOTATIONS.forEach(name -> answer.text(name).ifPresent(text -> guards.put(name, text)));
        return new RewindStatus(
                answer.text("failure").map(why -> "%.200s".formatted(why.replaceAll("\\p{Cc}", " "))),
                Map.copyOf(guards));
    }
}
