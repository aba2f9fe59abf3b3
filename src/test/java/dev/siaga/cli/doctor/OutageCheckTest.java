package dev.siaga.cli.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.patroni.PatroniFence;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The policy has the default lease of 15 s, and allows Patroni's default timing. */
class OutageCheckTest extends ExaminedCity {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # loop_wait | retry_timeout | synchronous | alwaysWait | can be synchronous | outage | the change
            10 | 10 | false | false | true  | 48 | for about 12 s, set replication: Synchronous
            10 | 10 | false | false | false | 48 | for about 18 s, add the fencing agent
            10 | 10 | false | true  | true  | 48 | for about 18 s, add the fencing agent
            2  | 3  | false | false | false | 27 | for about 18 s, add the fencing agent
            10 | 10 | true  | false | true  | 12 | for about 6 s, set lease: {duration: 12s,
            10 | 10 | true  | true  | true  | 48 | for about 12 s, remove fence.alwaysWait
            """)
    void it_names_the_change_that_shortens_the_outage_most(
            int loopWait,
            int retryTimeout,
            boolean synchronous,
            boolean alwaysWait,
            boolean possible,
            int outage,
            String change) {
        settings = Known.seen(
                settings(PatroniFence.timing(seconds(30), seconds(loopWait), seconds(retryTimeout)), false, false));
        commitsWait = synchronous;
        failover = new Facts.Failover(alwaysWait, possible, false);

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
}
