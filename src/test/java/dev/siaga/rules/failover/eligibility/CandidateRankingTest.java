package dev.siaga.rules.failover.eligibility;

import static dev.siaga.rules.failover.Given.BANDUNG;
import static dev.siaga.rules.failover.Given.JAKARTA;
import static dev.siaga.rules.failover.Given.SURABAYA;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.rules.failover.Given;
import dev.siaga.rules.failover.SynchronousGiven;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.FailoverConditions;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.model.SyncStandbySet;
import dev.siaga.rules.failover.model.TimelineHistory;
import dev.siaga.rules.words.City;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Jakarta is primary at 1000; a recovery point ago it was at 900. */
class CandidateRankingTest {
    @Test
    void whoHoldsPrimacyIsNoSuccessorOfItself() {
        assertEquals(List.of(BANDUNG, SURABAYA), successors(Given.in(JAKARTA)));
    }

    @Test
    void whoeverIsBeyondTheRecoveryPointIsNone() {
        assertEquals(
                List.of(SURABAYA),
                successors(Given.in(JAKARTA).heartbeat(Given.heartbeat(BANDUNG, Heartbeat.Role.STANDBY, 899))));
    }

    @Test
    void whoeverIsNotHeardOfIsNone() {
        assertEquals(List.of(), successors(Given.in(JAKARTA).without(BANDUNG).without(SURABAYA)));
    }

    /** It was promoted under its permit of epoch 1 while the quorum lost its data, and won epoch 2 by what it had seen of itself before. */
    @Test
    void whatTheLastHolderBeganItselfIsTheEstates() {
        EpochRecord won = new EpochRecord(
                2,
                BANDUNG,
                Given.SYSTEM,
                1,
                new Lsn(1000),
                new Lsn(900),
                Given.GRACE,
                Given.TIMING.permit(),
                Optional.empty(),
                Given.NOW,
                false,
                TimelineHistory.forgotten(1)
                        .won(new TimelineHistory.Win(
                                2, Optional.of(BANDUNG), 1, new Lsn(1000), false, Optional.empty())),
                Duration.ZERO,
                0,
                SyncStandbySet.NONE,
                FailoverConditions.NONE);

        assertEquals(List.of(BANDUNG), ranked(won, onTimelineTwo(BANDUNG), onTimelineTwo(SURABAYA)));
    }

    @Test
    void whereCommitsWaitedTheCityWithMostGoesFirstThoughItHasBalked() {
        assertEquals(JAKARTA, bestAfterJakartaBalked(SynchronousGiven.PROVED, 1001));
    }

    @Test
    void itGoesLastAmongEqualsAndWhereCommitsDidNotWait() {
        assertEquals(BANDUNG, bestAfterJakartaBalked(SynchronousGiven.PROVED, 1000));
        assertEquals(BANDUNG, bestAfterJakartaBalked(SyncStandbySet.NONE, 1001));
    }

    @Test
    void ofThoseThatHaveBalkedTheOneWhoseTryIsOldestGoesFirst() {
        assertEquals(
                List.of(SURABAYA, BANDUNG, JAKARTA),
                ranked(
                        Given.record(3, JAKARTA),
                        balked(JAKARTA, 3, 1000),
                        balked(BANDUNG, 2, 990),
                        balked(SURABAYA, 1, 980)));
    }

    private static City bestAfterJakartaBalked(SyncStandbySet syncStandbys, long position) {
        Estate estate = Given.in(BANDUNG).promotingOnBreach().snapshot().estate();
        EpochRecord last = SynchronousGiven.record(syncStandbys);
        List<Heartbeat> heartbeats =
                List.of(balked(JAKARTA, 1, position), Given.heartbeat(BANDUNG, Heartbeat.Role.STANDBY, 1000));
        return CandidateRanking.best(estate, last, CandidateRanking.rank(estate, last, heartbeats))
                .orElseThrow()
                .city();
    }

    private static Heartbeat balked(City city, long epoch, long position) {
        Heartbeat said = new Heartbeat(
                city,
                Heartbeat.Role.READ_ONLY,
                2,
                2,
                Optional.of(Given.SYSTEM),
                1,
                new Lsn(position),
                epoch,
                Given.GRACE,
                epoch,
                epoch,
                Optional.empty());
        return Given.failedAsPrimary(said);
    }

    private static List<City> ranked(EpochRecord last, Heartbeat... heartbeats) {
        return CandidateRanking.rank(Given.in(JAKARTA).snapshot().estate(), last, List.of(heartbeats)).stream()
                .map(Heartbeat::city)
                .toList();
    }

    private static Heartbeat onTimelineTwo(City city) {
        return new Heartbeat(
                city,
                Heartbeat.Role.READ_ONLY,
                2,
                2,
                Optional.of(Given.SYSTEM),
                2,
                new Lsn(2000),
                1,
                Given.GRACE,
                0,
                2,
                Optional.empty());
    }

    private static List<City> successors(Given given) {
        Snapshot seen = given.snapshot();
        Quorum.Reachable quorum = (Quorum.Reachable) seen.quorum();
        return CandidateRanking.successors(
                        seen.estate(),
                        quorum.epoch().orElseThrow(),
                        quorum.heartbeats().values())
                .stream()
                .map(Heartbeat::city)
                .toList();
    }
}
