package dev.siaga.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class EstateMemoryTest {
    private final EstateState estate = GivenEstate.heard(Map.of());
    private final List<String> done = new ArrayList<>();

    @Test
    void the_next_estate_of_the_same_name_remembers_nothing() {
        var told = new PerEstate<List<String>>(_ -> new ArrayList<>());

        told.of(estate).add("Hold");

        assertEquals(List.of("Hold"), told.of(estate));
        assertEquals(List.of(), told.of(GivenEstate.heard(Map.of())));
    }

    @Test
    void what_is_written_elsewhere_is_removed_once_and_a_late_turn_writes_nothing() {
        write();
        write();

        estate.memory().end();
        write();

        assertEquals(List.of("written", "written", "removed"), done);
    }

    @Test
    void a_removal_that_fails_holds_up_no_other() {
        for (String what : List.of("metrics", "causes")) {
            estate.memory().untilTheEnd(what, () -> {}, () -> {
                done.add(what);
                throw new IllegalStateException("broken on purpose");
            });
        }

        estate.memory().end();

        assertEquals(List.of("causes", "metrics"), done.stream().sorted().toList());
    }

    private void write() {
        estate.memory().untilTheEnd("metrics", () -> done.add("written"), () -> done.add("removed"));
    }
}
