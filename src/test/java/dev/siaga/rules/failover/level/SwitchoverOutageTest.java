package dev.siaga.rules.failover.level;

import static dev.siaga.rules.failover.Given.BANDUNG;
import static dev.siaga.rules.failover.Given.JAKARTA;
import static dev.siaga.rules.failover.Given.NOW;
import static dev.siaga.rules.failover.Given.SURABAYA;
import static dev.siaga.rules.words.SiagaLevel.NORMAL;
import static dev.siaga.rules.words.SiagaLevel.SIAGA_1;
import static dev.siaga.rules.words.SiagaLevel.SIAGA_2;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.rules.failover.Given;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.words.City;
import dev.siaga.rules.words.SiagaLevel;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Jakarta has stopped its primary, and Surabaya looks on. */
class SwitchoverOutageTest {
    private final Given estate = Given.in(SURABAYA).heartbeat(Given.heartbeat(JAKARTA, Heartbeat.Role.READ_ONLY, 1000));

    @Test
    void withoutAMoveThatIsToldAtOnce() {
        assertEquals(SIAGA_1, told());
    }

    @ParameterizedTest(name = "begun {0} s ago: {1}")
    @CsvSource({"0,NORMAL", "9,NORMAL", "10,SIAGA_1", "-2,NORMAL", "-3600,SIAGA_1"})
    void aMoveIsNoNewsForTenSeconds(long ago, SiagaLevel level) {
        estate.handover(BANDUNG, Duration.ofSeconds(ago));

        assertEquals(level, told());
        assertEquals(level, told(estate.stopped().vacantFor(Duration.ZERO)));
    }

    @Test
    void norIsThePromotionOfTheSuccessor() {
        wonBy(BANDUNG);

        assertEquals(NORMAL, told());
    }

    @Test
    void whatIsWrongWhenTheSuccessorWritesIsToldAtOnce() {
        wonBy(BANDUNG);
        estate.heartbeat(Given.heartbeat(BANDUNG, Heartbeat.Role.PRIMARY, 1000));

        assertEquals(SIAGA_2, told());
    }

    @Test
    void aSuccessorThatIsLostIsToldAtOnce() {
        wonBy(BANDUNG);

        assertEquals(SIAGA_1, told(estate.holderGone(Duration.ZERO)));
    }

    @Test
    void aMoveThatAnotherCityHasWonIsAFailover() {
        wonBy(SURABAYA);

        assertEquals(SIAGA_1, told());
    }

    @Test
    void aMoveThatWasCalledOffExcusesNothing() {
        assertEquals(SIAGA_1, told(estate.handed(BANDUNG, "move-1")));
    }

    @Test
    void theLossOfTheQuorumIsToldInTheMiddleOfAMove() {
        assertEquals(SIAGA_1, told(estate.handover(BANDUNG, Duration.ZERO).quorumLost()));
    }

    private void wonBy(City winner) {
        EpochRecord.Handover move =
                new EpochRecord.Handover(BANDUNG, "move-1", NOW.minusSeconds(2), true, true, List.of());
        estate.holder(winner, 2).record(Given.record(2, winner).handing(move.passed(winner)));
    }

    private SiagaLevel told() {
        return told(estate);
    }

    private static SiagaLevel told(Given given) {
        return DebouncedAlertLevel.at(new AlertLevel(NORMAL, List.of()), NOW)
                .seen(given.snapshot(), Duration.ofSeconds(10))
                .told()
                .level();
    }
}
