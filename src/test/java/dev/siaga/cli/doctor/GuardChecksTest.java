package dev.siaga.cli.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GuardChecksTest extends ExaminedCity {
    @ParameterizedTest
    @CsvSource({
        "false, false, '', doesn't run guard-rewind.sh",
        "true, false, db-0, db-0: no guard scripts",
        "true, true, '', other programs"
    })
    void guards_that_are_missing_or_outdated_get_advice(
            boolean configured, boolean outdated, String unmounted, String says) {
        List<String> without = unmounted.isEmpty() ? List.of() : List.of(unmounted);
        guards = new Facts.Guards(true, configured, outdated, without, without);

        assertEquals(List.of("guards"), advised());
        assertTrue(with(examine(), Finding.Verdict.ADVICE).getFirst().message().contains(says));
    }

    @Test
    void guards_that_patroni_has_not_run_yet_are_unknown() {
        guards = new Facts.Guards(true, true, false, List.of(), List.of("db-0"));

        assertTrue(with(examine(), Finding.Verdict.UNKNOWN).stream()
                .anyMatch(finding -> finding.check().equals("guards")));
    }
}
