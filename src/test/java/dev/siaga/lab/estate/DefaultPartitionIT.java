package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.lab.City;
import dev.siaga.lab.Layout;
import dev.siaga.operator.DurationText;
import java.time.Duration;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a network partition loses under a policy without optional fields. */
@Tag("slow")
class DefaultPartitionIT extends FaultScenario {
    @Override
    Layout layout() {
        return super.layout().withDefaultPolicy();
    }

    @Test
    @Fault("partition-rpo")
    void with_the_default_policy_and_the_default_timeouts_of_patroni_a_partition_loses_no_more_than_the_rpo()
            throws Exception {
        timePatroni(30, 10, 10);
        try {
            // Patroni applies its timeouts within one loop. With the agent, the fence grace doesn't depend on them.
            awaitEpochStaysFor(Duration.ofSeconds(12));

            var rpo = DurationText.parse(
                    "rpo", running().policies().specs().get(old()).rpo());

            faultBegins();
            lab().cutOff(old().name());
            var seen = replacement("partition-rpo-takeover", others().getLast());
            var ledger = Ledger.close(running()).since(begun());

            running()
                    .judges()
                    .tell(String.format(
                            Locale.ROOT,
                            "partition-rpo lost_s=%.1f rpo_s=%d lost_rows=%d first_write_s=%.1f",
                            Verdict.seconds(ledger.lostTime()),
                            rpo.toSeconds(),
                            ledger.lost().size(),
                            Verdict.seconds(seen.firstWrite())));
            assertTrue(ledger.lostTime().compareTo(rpo) <= 0, () -> "lost " + ledger.lostTime());
        } finally {
            running().settle();
            timePatroni(20, 2, 3);
        }
    }

    private void timePatroni(int ttl, int loopWait, int retryTimeout) throws Exception {
        for (City city : lab().everyCity()) {
            configure(
                    city,
                    "{\"ttl\": %d, \"loop_wait\": %d, \"retry_timeout\": %d}".formatted(ttl, loopWait, retryTimeout));
        }
    }
}
