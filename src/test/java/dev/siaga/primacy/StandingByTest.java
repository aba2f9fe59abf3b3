package dev.siaga.primacy;

import static dev.siaga.estate.GivenEstate.KEY;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.estate.EstateState;
import dev.siaga.estate.GivenEstate;
import dev.siaga.fence.Permits;
import dev.siaga.operator.TurnedClock;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Reason;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnableKubernetesMockClient(crud = true, https = false)
class StandingByTest {
    private static KubernetesClient client;

    private final TurnedClock clock = new TurnedClock(Instant.parse("2026-11-20T12:00:00Z"));
    private final EstateState jakarta = GivenEstate.at(clock);
    private final Permits permits = new Permits(client);

    /** The decision is of epoch 5, and allows for two seconds between the clocks. */
    @ParameterizedTest
    @CsvSource({
        "4, FORKED, 60, true",
        "5, FORKED, 0, false",
        "5, WAL_REMOVED, 1, true",
        "5, WAL_REMOVED, 2, false",
        "6, WAL_REMOVED, 0, false"
    })
    void a_city_that_follows_already_is_made_anew_only_for_removed_wal_and_by_a_fresh_decision(
            long follows, Reason reason, long secondsLater, boolean begun) {
        var standby = new Permit.Standby(follows);
        permits.replace(KEY, "jakarta", permits.read(KEY), standby, Duration.ofSeconds(6));
        Instant olderThan = clock.now().plusSeconds(2);
        clock.passes(Duration.ofSeconds(secondsLater));

        boolean done = new StandingBy(permits, null, null)
                .reclone(jakarta, new FailoverDecision.Reclone(5, olderThan, Optional.empty(), reason, ""));

        assertEquals(begun, done);
        assertEquals(
                begun ? new Permit.Recloning(5, olderThan) : standby,
                permits.read(KEY).permit());
    }
}
