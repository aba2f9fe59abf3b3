package dev.siaga.rules.failover.report;

import static dev.siaga.rules.failover.Given.BANDUNG;
import static dev.siaga.rules.failover.Given.JAKARTA;
import static dev.siaga.rules.failover.Given.SURABAYA;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.rules.failover.FailoverDecider;
import dev.siaga.rules.failover.Given;
import dev.siaga.rules.failover.SynchronousGiven;
import dev.siaga.rules.failover.level.AlertLevel;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.model.SyncStandbySet;
import dev.siaga.rules.words.City;
import dev.siaga.rules.words.SiagaLevel;
import dev.siaga.simulation.Altered;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is reported of Jakarta and Bandung, with the witness in Surabaya. */
class WitnessTest {
    @ParameterizedTest
    @CsvSource({"2, 1", "3, 1", "4, 2", "5, 2", "6, 3", "7, 3"})
    void a_commit_is_in_one_more_city_than_the_quorum_can_lose(int cities, int others) {
        assertEquals(others, SyncStandbySet.needed(cities));
    }

    @Test
    void each_of_the_three_places_may_be_lost() {
        Snapshot s = Given.in(JAKARTA).withWitness().snapshot();

        assertEquals(SiagaLevel.NORMAL, AlertLevel.of(s).level());
        assertEquals(
                List.of("jakarta: bandung HolderLost", "bandung: jakarta Serving", "surabaya: jakarta Serving"),
                forecasts(s));
    }

    @Test
    void without_the_witness_only_the_level_changes_and_no_city_may_be_lost() {
        Heartbeat bandung = Given.heartbeat(BANDUNG, Heartbeat.Role.STANDBY, 1000);
        Heartbeat jakarta = Given.heartbeat(JAKARTA, Heartbeat.Role.PRIMARY, 1000);
        Snapshot s = Given.in(JAKARTA)
                .withWitness()
                .heartbeat(bandung.standing(bandung.standing().witnessDown(true)))
                .heartbeat(jakarta.standing(jakarta.standing().witnessDown(true)))
                .snapshot();

        assertEquals(Reason.SERVING, FailoverDecider.decide(s).reason());
        assertEquals(
                new AlertLevel(
                        SiagaLevel.SIAGA_2,
                        List.of("the witness %s doesn't answer jakarta and bandung".formatted(SURABAYA))),
                AlertLevel.of(s));
        assertEquals(
                List.of(
                        "jakarta: none QuorumUnreachable",
                        "bandung: none QuorumUnreachable",
                        "surabaya: jakarta Serving"),
                forecasts(s));
    }

    @Test
    void the_forecast_says_that_commits_would_wait() {
        Snapshot s = new Altered(Given.in(JAKARTA)
                        .withWitness()
                        .record(SynchronousGiven.record(SynchronousGiven.PROVED))
                        .snapshot())
                .with(Estate.Commits.WAIT)
                .snapshot();

        assertEquals(
                List.of(
                        "jakarta: bandung CommitsAwaited",
                        "bandung: jakarta CommitsAwaited",
                        "surabaya: jakarta Serving"),
                forecasts(s));
    }

    private static List<String> forecasts(Snapshot s) {
        return Forecast.of(s).stream()
                .map(loss -> "%s: %s %s"
                        .formatted(
                                loss.lost(),
                                loss.successor().map(City::name).orElse("none"),
                                loss.reason().word()))
                .toList();
    }
}
