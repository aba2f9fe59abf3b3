package dev.siaga.estate;

import static dev.siaga.estate.GivenEstate.BANDUNG;
import static dev.siaga.estate.GivenEstate.JAKARTA;
import static dev.siaga.estate.GivenEstate.SURABAYA;
import static dev.siaga.estate.GivenEstate.beacon;
import static dev.siaga.estate.GivenEstate.epoch;
import static dev.siaga.estate.GivenEstate.holder;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import dev.siaga.adapter.HostileJson;
import dev.siaga.dice.Dice;
import dev.siaga.dice.Tries;
import dev.siaga.rules.failover.FailoverDecider;
import dev.siaga.rules.failover.level.AlertLevel;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Followers;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Whatever other cities, or a rebuilt quorum, have written into the estate's documents: this city always comes to a decision, and to none that
 * promotes it while another is said to hold primacy.
 */
class HostileCityProperties {
    private static final int TRIES = 1_000;

    @Test
    void every_document_leads_to_a_decision() {
        Tries.of(TRIES, dice -> {
            Map<String, String> documents = documents(dice);
            EstateState estate = GivenEstate.heard(documents);
            estate.observed(standby());
            estate.permitSeen(new Permit.Standby(1));

            var seen = estate.snapshot(Instant.now());
            assertNotNull(FailoverDecider.decide(seen).message());
            assertNotNull(AlertLevel.of(seen).level());
            assertNotNull(estate.report(Instant.now()));
        });
    }

    @Test
    void nobody_promotes_while_another_city_is_said_to_hold() {
        Tries.of(TRIES, dice -> {
            Map<String, String> documents = documents(dice);
            Map<String, String> held = new HashMap<>(documents);
            held.put("holder", holder(BANDUNG, 4));
            EstateState estate = GivenEstate.heard(held);
            estate.observed(standby());
            estate.permitSeen(new Permit.Standby(1));

            FailoverDecision decision = FailoverDecider.decide(estate.snapshot(Instant.now()));
            assertFalse(
                    decision instanceof FailoverDecision.Promote
                            || decision instanceof FailoverDecision.AcquireEpoch
                            || decision instanceof FailoverDecision.Serve,
                    decision::toString);
        });
    }

    private static Observation standby() {
        return new Observation.Observed(
                Instant.now(),
                List.of(new Member.Running(
                        "orders-db-0",
                        "10.10.1.4",
                        Member.Role.STANDBY_LEADER,
                        1,
                        new Lsn(200),
                        true,
                        Optional.of("7"),
                        Optional.empty(),
                        true,
                        Followers.UNKNOWN)),
                Optional.empty(),
                Duration.ZERO);
    }

    /** Some of the estate's documents, each as often as not what a city really writes. */
    private static Map<String, String> documents(Dice dice) {
        Map<String, String> all = Map.of(
                "holder", holder(BANDUNG, 4),
                "epoch", epoch(BANDUNG, 4),
                "cities/jakarta", beacon(JAKARTA, "STANDBY", 200),
                "cities/bandung", beacon(BANDUNG, "PRIMARY", 200),
                "cities/surabaya", beacon(SURABAYA, "STANDBY", 150));
        Map<String, String> documents = new TreeMap<>(all);
        documents.keySet().removeIf(_ -> dice.coin());
        documents.replaceAll((_, real) ->
                dice.coin() ? real : new String(HostileJson.like(List.of(real), dice), StandardCharsets.UTF_8));
        return documents;
    }
}
