package dev.siaga.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.rules.failover.CityState;
import dev.siaga.rules.failover.FailoverDecider;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.Snapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** docs/protocol.md shows the states, transitions and rules that the code has. */
class StateDiagramTest {
    private static final Pattern ARROW = Pattern.compile("(?m)^ +(\\w+) --> (\\w+)");
    private static final Pattern ALONE = Pattern.compile("(?m)^  ([A-Z]\\w+)$");
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `([A-Z]\\w+)` \\|[^|]+\\| (`[a-z].*) \\|$");
    private static final Set<String> TRANSITIONS = new HashSet<>();
    private static final Map<String, String> RULES = new TreeMap<>();
    private static String page;

    @BeforeAll
    static void play() throws IOException {
        page = Files.readString(Path.of("docs/protocol.md"));
        java.util.logging.Logger.getLogger("dev.siaga").setLevel(java.util.logging.Level.OFF);
        List<Fault> faults = Histories.faults(
                "POWER_CUT CITY_CUT_OFF SWITCHOVER POSTGRES_CRASH QUORUM_SET_BACK REPLICATION_CUT LINK_CUT OPERATOR_BLIND");
        for (long seed = 1; seed <= 120; seed++) {
            var estate = new SimEstate(
                    seed, 3, seed % 2 == 0 ? Estate.Commits.ALONE : Estate.Commits.WAIT, Mutant.NONE, null);
            Map<Process, String> last = new HashMap<>();
            estate.snapshots = (operator, snapshot) -> {
                CityState state = CityState.of(snapshot);
                TRANSITIONS.add(last.put(operator, state.name()) + " --> " + state.name());
                noteRules(snapshot, state);
                // Only about one history in 500 comes to this state.
                noteRules(snapshot, new CityState.Superseded(null, null));
            };
            History.play(seed, estate, faults);
        }
    }

    @Test
    void the_diagram_has_every_state_and_no_other() {
        Set<String> drawn = ARROW.matcher(page)
                .results()
                .flatMap(arrow -> Stream.of(arrow.group(1), arrow.group(2)))
                .collect(Collectors.toCollection(TreeSet::new));
        ALONE.matcher(page).results().forEach(state -> drawn.add(state.group(1)));

        assertEquals(
                Stream.of(CityState.class.getPermittedSubclasses())
                        .map(Class::getSimpleName)
                        .collect(Collectors.toCollection(TreeSet::new)),
                drawn);
    }

    @Test
    void every_arrow_is_taken_in_the_simulation() {
        assertEquals(
                List.of(),
                ARROW.matcher(page)
                        .results()
                        .map(arrow -> arrow.group().strip())
                        .filter(arrow -> !TRANSITIONS.contains(arrow))
                        .toList());
    }

    @Test
    void the_table_lists_the_rules_of_each_state_in_their_order() {
        assertEquals(CityState.class.getPermittedSubclasses().length, RULES.size(), RULES.keySet()::toString);
        assertEquals(
                RULES,
                new TreeMap<>(ROW.matcher(page)
                        .results()
                        .collect(Collectors.toMap(row -> row.group(1), row -> row.group(2)))));
    }

    private static void noteRules(Snapshot snapshot, CityState state) {
        RULES.computeIfAbsent(
                state.name(),
                _ -> FailoverDecider.rules(snapshot, state).ordered().stream()
                        .map(rule -> "`" + rule.name() + "`")
                        .collect(Collectors.joining(", ")));
    }
}
