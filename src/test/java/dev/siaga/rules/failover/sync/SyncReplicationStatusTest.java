package dev.siaga.rules.failover.sync;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.rules.failover.model.Estate.Commits;
import dev.siaga.rules.failover.sync.SyncReplicationStatus.Streaming;
import dev.siaga.rules.words.City;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Of five cities two others must have each commit. */
class SyncReplicationStatusTest {
    private static final List<City> CITIES = Stream.of("jakarta", "bandung", "surabaya", "medan", "makassar")
            .map(City::new)
            .toList();
    private static final Optional<String> NOBODY = Optional.empty();

    @ParameterizedTest
    @CsvSource({
        "WAIT,            true,  2, InSync",
        "WAIT,            false, 2, CatchingUp",
        "WAIT,            true,  1, TooFew",
        "WAIT,            false, 1, TooFew",
        "WAIT_OR_DEGRADE, true,  1, TooFew",
        "WAIT_OR_DEGRADE, false, 1, Degraded",
        "WAIT_OR_DEGRADE, false, 4, CatchingUp"
    })
    void it_is_what_the_policy_wants_and_as_many_receive(Commits wanted, boolean counts, int receiving, String found) {
        var streams =
                new Streaming(Set.copyOf(CITIES.subList(1, 1 + receiving)), Map.of(), NOBODY, NOBODY, Map.of(), false);

        assertEquals(
                found,
                SyncReplicationStatus.of(CITIES, wanted, counts, streams)
                        .getClass()
                        .getSimpleName());
    }

    @Test
    void what_keeps_it_from_ever_coming_in_step_is_named_first() {
        Set<City> none = Set.of();
        Map<City, String> alike = Map.of(CITIES.get(0), "db-0", CITIES.get(3), "db-0", CITIES.get(1), "db-1");
        Map<City, String> undoing = Map.of(CITIES.get(2), "Percona");

        assertEquals(
                new SyncReplicationStatus.DuplicateNames("db-0"),
                of(new Streaming(none, alike, NOBODY, NOBODY, undoing, true)));
        assertEquals(
                new SyncReplicationStatus.Undone(CITIES.get(2), "Percona"),
                of(new Streaming(none, Map.of(), NOBODY, NOBODY, undoing, true)));
        assertEquals(
                new SyncReplicationStatus.EngineManaged(),
                of(new Streaming(none, Map.of(), NOBODY, NOBODY, Map.of(), true)));
    }

    private static SyncReplicationStatus of(Streaming streams) {
        return SyncReplicationStatus.of(CITIES, Commits.WAIT, false, streams);
    }
}
