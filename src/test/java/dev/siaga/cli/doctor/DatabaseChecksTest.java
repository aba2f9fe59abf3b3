package dev.siaga.cli.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DatabaseChecksTest extends ExaminedCity {
    @Test
    void an_fs_group_that_opens_the_data_folder_gets_advice_unless_a_known_operator_made_the_pods() {
        members = Known.seen(List.of(
                new Facts.Member("db-0", Optional.of("4.1.5"), Optional.of("a"), true, true, true, OptionalInt.empty()),
                member("db-1", "4.1.5", "b")));
        assertEquals(List.of(), advised());

        owner = new Facts.Owner("None", Optional.empty(), "", line -> line, Known.seen(Optional.empty()), "", "");
        assertEquals(List.of("data folder"), advised());
    }

    @ParameterizedTest
    @CsvSource({"4.1.3, 18, FAULT", "4.1.0, 19, FAULT", "4.1.3, , UNKNOWN", "4.1.3, 17,", "4.1.4, 18,", "4.1.10, 18,"})
    void postgresql_18_needs_a_patroni_that_drops_a_lost_slot(
            String patroni, Integer postgres, Finding.Verdict verdict) {
        members = Known.seen(List.of(new Facts.Member(
                "db-0",
                Optional.of(patroni),
                Optional.of("a"),
                true,
                true,
                false,
                postgres == null ? OptionalInt.empty() : OptionalInt.of(postgres))));

        assertEquals(
                Stream.ofNullable(verdict).toList(),
                DatabaseChecks.of(facts("jakarta")).stream()
                        .map(Finding::verdict)
                        .toList());
    }

    @Test
    void consumers_of_logical_slots_are_warned() {
        var slots = new Facts.Slots(SETTINGS.slots().kept(), Set.of(), true, Optional.of(List.of("debezium")));
        settings = Known.seen(
                new Facts.Settings(PATRONI, false, false, true, true, SETTINGS.failedRewind(), true, false, slots));

        assertEquals(List.of("logical slots"), advised());
        assertTrue(DatabaseChecks.of(facts("jakarta")).getFirst().message().contains("slots debezium again"));
    }
}
