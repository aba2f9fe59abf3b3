package dev.siaga.rules.failover.level;

import static dev.siaga.rules.failover.Given.BANDUNG;
import static dev.siaga.rules.failover.Given.JAKARTA;
import static dev.siaga.rules.failover.Given.SURABAYA;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.rules.failover.Given;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.words.City;
import dev.siaga.rules.words.SiagaLevel;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The primary, Jakarta, is at 1000; a recovery point ago it was at 900. */
class AlertLevelTest {
    private static final String UNGUARDED = "Siaga doesn't manage the estate yet: no other city would take over";

    private final Given estate = Given.in(JAKARTA);

    @Test
    void anEstateOfWhichNothingIsWrongIsNormal() {
        assertEquals(new AlertLevel(SiagaLevel.NORMAL, List.of()), readiness());
    }

    @Test
    void whatMakesACityWeakerIsSiaga3() {
        estate.heartbeat(degraded(BANDUNG, "its backup is too old", "its service api runs on the backup"));

        assertEquals(
                new AlertLevel(
                        SiagaLevel.SIAGA_3,
                        List.of("bandung: its backup is too old", "bandung: its service api runs on the backup")),
                readiness());
    }

    @Test
    void whatMakesTheHolderWeakerCountsToo() {
        estate.heartbeat(Given.heartbeat(JAKARTA, Heartbeat.Role.PRIMARY, 1000)
                .standing(new Heartbeat.Standing(
                        Optional.empty(), Heartbeat.Services.UNKNOWN, List.of("its reporting database is down"))));

        assertEquals(SiagaLevel.SIAGA_3, readiness().level());
    }

    @Test
    void aPausedReplayInEveryStandbyCityIsSiaga3() {
        estate.heartbeat(Given.heartbeat(BANDUNG, Heartbeat.Role.STANDBY, 1000).unreplayed(101))
                .heartbeat(Given.heartbeat(Given.SURABAYA, Heartbeat.Role.STANDBY, 1000)
                        .unreplayed(500));

        assertEquals(
                new AlertLevel(
                        SiagaLevel.SIAGA_3,
                        List.of(
                                "the replay of a standby in bandung is paused or behind: its data is older than the RPO",
                                "the replay of a standby in surabaya is paused or behind: its data is older than the RPO")),
                readiness());
    }

    @Test
    void oneOfTwoStandbysBeyondTheRecoveryPointIsSiaga3() {
        estate.heartbeat(Given.heartbeat(BANDUNG, Heartbeat.Role.STANDBY, 899));

        assertEquals(
                new AlertLevel(SiagaLevel.SIAGA_3, List.of("bandung has more replication lag than the RPO allows")),
                readiness());
    }

    @Test
    void withNoStandbyWithinTheRecoveryPointOneMoreFailureLosesMore() {
        estate.heartbeat(Given.heartbeat(BANDUNG, Heartbeat.Role.STANDBY, 899))
                .heartbeat(Given.heartbeat(SURABAYA, Heartbeat.Role.STANDBY, 899));

        assertEquals(
                new AlertLevel(
                        SiagaLevel.SIAGA_2, List.of("the replication lag of every standby city exceeds the RPO")),
                readiness());
    }

    @Test
    void theLastStandbyThatIsHeardOfIsTheOnlyOne() {
        estate.heartbeat(Given.heartbeat(BANDUNG, Heartbeat.Role.STANDBY, 899)).without(SURABAYA);

        assertEquals(
                List.of("surabaya sends no heartbeat", "the replication lag of every standby city exceeds the RPO"),
                readiness().reasons());
    }

    @Test
    void withoutAHealthyMemberInAnyStandbyOneMoreFailureStopsWrites() {
        estate.heartbeat(withoutMembers(BANDUNG)).heartbeat(withoutMembers(SURABAYA));

        assertEquals(
                new AlertLevel(
                        SiagaLevel.SIAGA_2,
                        List.of(
                                "no standby city could take over",
                                "bandung has 0 of 2 members running",
                                "surabaya has 0 of 2 members running")),
                readiness());
    }

    @Test
    void ofACityWithoutADatabaseNothingIsSaidThatOnlyADatabaseCouldTell() {
        estate.heartbeat(new Heartbeat(
                BANDUNG,
                Heartbeat.Role.UNKNOWN,
                2,
                0,
                Optional.empty(),
                0,
                Lsn.ZERO,
                1,
                Given.GRACE,
                0,
                1,
                Optional.empty()));

        assertEquals(new AlertLevel(SiagaLevel.SIAGA_2, List.of("bandung is not a standby")), readiness());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "2 | 1 | bandung has not finished rejoining: it can't take over yet",
                "1 | 2 | bandung still shows the earlier timeline 1: it can't take over until that changes"
            })
    void aCityWhosePermitAndTimelineAreOneStepApartIsNotCalledAFork(long timeline, long permit, String reason) {
        estate.holder(JAKARTA, 2)
                .heartbeat(new Heartbeat(
                        BANDUNG,
                        Heartbeat.Role.STANDBY,
                        2,
                        2,
                        Optional.of(Given.SYSTEM),
                        timeline,
                        new Lsn(1001),
                        permit,
                        Given.GRACE,
                        0,
                        2,
                        Optional.empty()));

        assertEquals(new AlertLevel(SiagaLevel.SIAGA_3, List.of(reason)), readiness());
    }

    @Test
    void aLogThatIsNoPartOfTheEstatesMakesItsCityNoCandidate() {
        estate.holder(JAKARTA, 2)
                .heartbeat(Given.heartbeat(BANDUNG, Heartbeat.Role.STANDBY, 1001)); // epoch 2 began at 1000

        assertEquals(
                new AlertLevel(
                        SiagaLevel.SIAGA_3,
                        List.of("bandung has WAL on timeline 1 that isn't in the estate's history")),
                readiness());

        estate.heartbeat(Given.heartbeat(SURABAYA, Heartbeat.Role.STANDBY, 1001));

        assertEquals("no standby city could take over", readiness().reasons().getFirst());
        assertEquals(SiagaLevel.SIAGA_2, readiness().level());
    }

    @Test
    void exactlyAtTheFloorIsWithinIt() {
        estate.heartbeat(Given.heartbeat(BANDUNG, Heartbeat.Role.STANDBY, 900))
                .heartbeat(Given.heartbeat(SURABAYA, Heartbeat.Role.STANDBY, 900));

        assertEquals(SiagaLevel.NORMAL, readiness().level());
    }

    @Test
    void whileNobodyWritesThatIsWhatCounts() {
        estate.holderGone(Duration.ofSeconds(1)).heartbeat(Given.heartbeat(BANDUNG, Heartbeat.Role.STANDBY, 1));

        assertEquals(SiagaLevel.SIAGA_1, readiness().level());
        assertEquals(
                "no city has the primary role, so no database accepts writes",
                readiness().reasons().getFirst());
    }

    @Test
    void aDryRunWhoseDatabaseWritesIsSiaga2() {
        estate.neverAdopted().dryRun();

        assertEquals(new AlertLevel(SiagaLevel.SIAGA_2, List.of(UNGUARDED)), readiness());
    }

    @Test
    void beforeTheAdoptionACityWithoutAnOperatorMayBeTheOneThatWrites() {
        estate.neverAdopted().without(JAKARTA);

        assertEquals(new AlertLevel(SiagaLevel.SIAGA_2, List.of(UNGUARDED, "jakarta sends no heartbeat")), readiness());
    }

    @Test
    void beforeTheAdoptionNoPrimaryIsSiaga1() {
        estate.heartbeat(Given.heartbeat(JAKARTA, Heartbeat.Role.STANDBY, 1000)).neverAdopted();

        assertEquals(
                new AlertLevel(SiagaLevel.SIAGA_1, List.of("no city is seen to run a primary", UNGUARDED)),
                readiness());
    }

    @Test
    void beforeTheAdoptionTwoPrimariesAreSiaga1() {
        estate.heartbeat(Given.heartbeat(BANDUNG, Heartbeat.Role.PRIMARY, 1000)).neverAdopted();

        assertEquals(
                new AlertLevel(SiagaLevel.SIAGA_1, List.of("[jakarta, bandung] each run a primary", UNGUARDED)),
                readiness());
    }

    @Test
    void aQuorumThatLostItsDataMakesNoNewEstate() {
        estate.wiped();

        assertEquals(SiagaLevel.SIAGA_1, readiness().level(), "the permit ends");
    }

    private static Heartbeat withoutMembers(City city) {
        return new Heartbeat(
                city,
                Heartbeat.Role.STANDBY,
                2,
                0,
                Optional.of(Given.SYSTEM),
                1,
                new Lsn(1000),
                1,
                Given.GRACE,
                0,
                1,
                Optional.empty());
    }

    private static Heartbeat degraded(City city, String... what) {
        return Given.heartbeat(city, Heartbeat.Role.STANDBY, 1000)
                .standing(new Heartbeat.Standing(Optional.empty(), Heartbeat.Services.UNKNOWN, List.of(what)));
    }

    private AlertLevel readiness() {
        return AlertLevel.of(estate.snapshot());
    }
}
