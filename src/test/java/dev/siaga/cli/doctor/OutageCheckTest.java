package dev.siaga.cli.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.patroni.PatroniFence;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The policy has the default lease of 15 s, and allows Patroni's default timing. */
class OutageCheckTest extends ExaminedCity {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # loop_wait | retry_timeout | synchronous | alwaysWait | can be synchronous | outage | the change
            10 | 10 | false | false | true  | 48 | for about 12 s, set replication: Synchronous
            10 | 10 | false | false | false | 48 | for about 27 s, set Patroni's ttl to 20
            10 | 10 | false | true  | true  | 48 | for about 27 s, set Patroni's ttl to 20
            2  | 3  | false | false | false | 27 | for about 24 s, set lease: {duration: 12s,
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
        failover = new Facts.Failover(alwaysWait, possible);

        Finding found = examine().stream()
                .filter(finding -> finding.check().equals("expected outage"))
                .findFirst()
                .orElseThrow();

        assertEquals(Finding.Verdict.GOOD, found.verdict());
        assertTrue(found.message().contains("about %d s".formatted(outage)), found.message());
        assertTrue(found.remedy().startsWith(change), found.remedy());
    }
}
