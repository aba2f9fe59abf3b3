package dev.siaga.primacy;

import static dev.siaga.estate.GivenEstate.BANDUNG;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.siaga.adapter.patroni.Maker;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.GivenEstate;
import dev.siaga.estate.LocalCity;
import dev.siaga.estate.QuorumReading;
import dev.siaga.estate.SynchronousEstate;
import dev.siaga.operator.TurnedClock;
import dev.siaga.patroni.OperatorResource;
import dev.siaga.patroni.PatroniParts;
import dev.siaga.quorum.QuorumDocuments;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.FailoverDecision.Follow;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.SyncStandbySet;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Jakarta has decided to follow Bandung again. Before it does, another thread reads from the quorum. */
class LateActTest {
    private final EstateState jakarta = SynchronousEstate.on(new TurnedClock());
    private int changes;

    /** A suspicion has a number. With 0 there is none. */
    @ParameterizedTest
    @CsvSource({"0, 0, 1", "1, 1, 1", "1, 0, 1", "0, 1, 0", "1, 2, 0"})
    void it_does_not_turn_back_once_a_beacon_may_have_answered_a_new_suspicion(int before, int since, int made) {
        QuorumReading basis = hears(before);
        hears(since);
        var follow = new Follow(
                BANDUNG,
                jakarta.estate().upstreams().get(BANDUNG),
                Optional.empty(),
                1,
                Optional.empty(),
                Reason.FOLLOWING,
                "");

        Optional<String> obstacle = acts().execute(jakarta, basis, follow).obstacle();

        assertEquals(made, changes);
        assertEquals(made == 0, obstacle.isPresent());
    }

    private QuorumReading hears(int suspicion) {
        EpochRecord record = Replica.epochOf(GivenEstate.epoch(BANDUNG, 1))
                .orElseThrow()
                .received(new SyncStandbySet(true, Map.of(), suspicion, suspicion > 0));
        GivenEstate.hears(
                jakarta, Map.of("holder", GivenEstate.holder(BANDUNG, 1), "epoch", QuorumDocuments.epoch(record)));
        return jakarta.reading();
    }

    private DecisionExecutor acts() {
        var resources = new OperatorResource(null, null, null) {
            @Override
            public Optional<Maker> owner(LocalCity city) {
                return Optional.of(Maker.PERCONA);
            }

            @Override
            public Optional<String> change(LocalCity city, Maker maker, ObjectNode change) {
                changes++;
                return Optional.empty();
            }
        };
        var parts = new PatroniParts();
        parts.resources = resources;
        return new DecisionExecutor(null, new StandingBy(null, null, null), parts.engines(), null, null);
    }
}
