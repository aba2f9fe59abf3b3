package dev.siaga.cli.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The policy has the default lease of 15 s, and allows Patroni's default timing. */
class OutageCheckTest extends ExaminedCity {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # synchronous | alwaysWait | can be synchronous | outage | the change
            false | false | true  | 18 | for about 12 s, set replication: Synchronous
            false | false | false | 18 | for about 15 s, set lease: {duration: 12s,
            true  | false | true  | 12 | for about 6 s, set lease: {duration: 12s,
            true  | true  | true  | 18 | for about 12 s, remove fence.alwaysWait
            """)
    void it_names_the_change_that_shortens_the_outage_most(
            boolean synchronous, boolean alwaysWait, boolean possible, int outage, String change) {
        commitsWait = synchronous;
        failover = new Facts.Failover(alwaysWait, possible, true);

        Finding found = examine().stream()
                .filter(finding -> finding.check().equals("expected outage"))
                .findFirst()
                .orElseThrow();

        assertEquals(Finding.Verdict.GOOD, found.verdict());
        assertTrue(found.message().contains("about %d s".formatted(outage)), found.message());
        assertTrue(found.remedy().startsWith(change), found.remedy());
    }

    @Test
    void with_agents_the_outage_does_not_depend_on_patroni_and_failsafe_mode_is_no_fault() {
        settings = Known.seen(settings(PATRONI, true, false));
        failover = new Facts.Failover(false, false, true);

        assertEquals(List.of(), with(examine(), Finding.Verdict.FAULT));
        assertTrue(examine().stream().anyMatch(finding -> finding.message().contains("writes stop for about 18 s")));
    }

    @Test
    void without_agents_the_outage_is_unknown_except_with_crunchy_where_patronis_timeouts_count() {
        failover = new Facts.Failover(false, false, false);
        assertTrue(examine().stream().anyMatch(finding -> finding.message().contains("until a human has confirmed")));

        owner = new Facts.Owner("Crunchy", Optional.empty(), "", line -> line, Known.seen(Optional.empty()), "", "");
        assertEquals(List.of(), with(examine(), Finding.Verdict.FAULT));
        assertTrue(examine().stream().anyMatch(finding -> finding.message().contains("writes stop for about 48 s")));
    }
}
