package dev.siaga.quorum;

import static dev.siaga.estate.GivenEstate.BANDUNG;
import static dev.siaga.estate.GivenEstate.JAKARTA;
import static dev.siaga.estate.GivenEstate.SURABAYA;
import static dev.siaga.estate.GivenEstate.beacon;
import static dev.siaga.estate.GivenEstate.epoch;
import static dev.siaga.estate.GivenEstate.holder;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.siaga.adapter.etcd.QuorumAnswer;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.GivenEstate;
import dev.siaga.estate.GivenEstates;
import dev.siaga.operator.TurnedClock;
import dev.siaga.rules.failover.model.PrimaryChange;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.words.City;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Estates whose primary is Jakarta, their quorum, and Jakarta's reader of it. */
abstract class ReadEstates {
    static final String MOVE =
            "{\"epoch\":%d,\"to\":\"jakarta\",\"reason\":\"HolderLost\",\"startedAt\":\"2026-11-20T12:00:00Z\"}";

    final TurnedClock clock = new TurnedClock();
    final ShortAnswers quorum = new ShortAnswers();
    final Map<EstateKey, EstateState> estates = new LinkedHashMap<>();
    final QuorumReader reader = new QuorumReader(new GivenEstates(estates, clock), quorum, clock, QuorumParser::new);

    void looks(int times) {
        for (int look = 0; look < times; look++) {
            clock.passes(Duration.ofMillis(500));
            estates.values().forEach(ReadEstates::beaconTaken);
            reader.readAll();
        }
    }

    private static void beaconTaken(EstateState estate) {
        estate.quorum()
                .wrote(
                        new QuorumAnswer.Answered<>("", GivenEstate.revision(9)),
                        estate.estate().timing());
    }

    static Quorum.Reachable heard(EstateState estate) {
        return assertInstanceOf(
                Quorum.Reachable.class, estate.snapshot(Instant.now()).quorum());
    }

    static List<Long> epochs(EstateState estate) {
        return estate.reading().moves().stream().map(PrimaryChange::epoch).toList();
    }

    EstateState estate(int number) {
        var key = new EstateKey("orders-" + number, "orders");
        quorum.put(key.holderKey(), holder(JAKARTA, 4));
        quorum.put(key.epochKey(), epoch(JAKARTA, 4));
        quorum.put(key.moveKey(4), MOVE.formatted(4));
        for (City city : List.of(JAKARTA, BANDUNG, SURABAYA)) {
            quorum.put(key.beaconKey(city.name()), beacon(city, city.equals(JAKARTA) ? "PRIMARY" : "STANDBY", 200));
        }
        return estates.computeIfAbsent(key, _ -> GivenEstate.of(key, JAKARTA, clock));
    }
}
