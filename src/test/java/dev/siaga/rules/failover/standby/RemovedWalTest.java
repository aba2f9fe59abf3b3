package dev.siaga.rules.failover.standby;

import static dev.siaga.rules.failover.Given.BANDUNG;
import static dev.siaga.rules.failover.Given.JAKARTA;
import static dev.siaga.rules.failover.Given.NOW;
import static dev.siaga.rules.failover.Given.SURABAYA;
import static dev.siaga.rules.failover.model.Stall.Kind.RUNS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.adapter.patroni.Reported;
import dev.siaga.rules.failover.FailoverDecider;
import dev.siaga.rules.failover.Given;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Followers;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Stall;
import dev.siaga.rules.words.City;
import dev.siaga.simulation.Altered;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RemovedWalTest {
    private static final Duration RTO = Given.TIMING.recoveryTime();
    private static final Lsn AT = new Lsn(1000);
    private static final Stall.Place REPLICA = new Stall.Place("member-1", AT, "member-0", 1, RUNS);
    private static final Stall.Place LEADER = new Stall.Place("member-0", AT, "member-0", 1, RUNS);

    @Test
    void aReplicaIsClonedFromItsLeaderInAnyCity() {
        var clone = new FailoverDecision.Reinitialize(
                "member-1",
                Reason.WAL_REMOVED,
                "member-1 needs WAL that member-0 doesn't keep any more: having it cloned again");

        assertEquals(clone, decision(Given.in(JAKARTA), due(REPLICA)));
        assertEquals(clone, decision(Given.in(BANDUNG), due(REPLICA)));
    }

    @ParameterizedTest
    @CsvSource({
        "RUNS, 0, 179, Hold",
        "RUNS, 0, 180, Reinitialize",
        "RUNS, 1, 359, Hold",
        "RUNS, 1, 360, Reinitialize",
        "RUNS, 64, 86400, Hold",
        "RESTORES, 0, 3599, Hold",
        "RESTORES, 0, 3600, Reinitialize"
    })
    void itFirstGetsTimeToTry(Stall.Kind kind, int clones, long seconds, String action) {
        var place = new Stall.Place("member-1", AT, "member-0", 1, kind);
        var stall = new Stall(place, Duration.ofDays(9), Duration.ofSeconds(seconds), clones);

        assertEquals(action, decision(Given.in(BANDUNG), stall).action());
    }

    @ParameterizedTest
    @CsvSource({
        "member-1, 999, member-0, 1",
        "member-1, 1000, member-2, 1",
        "member-1, 1000, member-0, 0",
        "gone, 1000, member-0, 1"
    })
    void whatWasSeenOfAnotherPlaceOrSourceCountsNoMore(String member, long position, String leader, long epoch) {
        assertEquals(
                "Hold", action(Given.in(BANDUNG), new Stall.Place(member, new Lsn(position), leader, epoch, RUNS)));
    }

    @Test
    void aMemberThatMayNeverLeadIsLeftAlone() {
        var reporting = new Member.Running(
                "member-1",
                "10.0.0.2",
                Member.Role.REPLICA,
                1,
                AT,
                false,
                Optional.of(Given.SYSTEM),
                Optional.empty(),
                false,
                Followers.UNKNOWN);
        Observation all = Given.standbyOf(JAKARTA);
        var seen = new Observation.Observed(
                NOW, List.of(all.members().getFirst(), reporting), all.settings(), Duration.ZERO);

        assertEquals("Hold", action(Given.in(BANDUNG).observation(seen), REPLICA));
    }

    @Test
    void noReplicaIsClonedFromALeaderThatReceivesNothingItself() {
        assertEquals(
                "Hold",
                action(Given.in(BANDUNG).observation(Given.led(2000, 1000)), new Stall.Place("b", AT, "a", 1, RUNS)));
    }

    @Test
    void aCityIsMadeAnewAndSaysWhyUntilThatIsDone() {
        var until = NOW.plus(Given.TIMING.margin());
        var anew = new FailoverDecision.Reclone(
                1,
                until,
                Optional.empty(),
                Reason.WAL_REMOVED,
                "this city needs WAL that jakarta doesn't keep any more: Siaga deletes its members' PVCs and clones them again");

        assertEquals(anew, decision(Given.in(BANDUNG), due(LEADER)));
        assertEquals(anew, decision(Given.in(BANDUNG).permit(new Permit.Recloning(1, until)), due(LEADER)));
    }

    @ParameterizedTest
    @CsvSource({"999, Hold, Reclone", "1000, Reclone, Hold", "1001, Reclone, Hold"})
    void ofTwoSuchCitiesOnlyTheOneWithLessGoes(long ofSurabaya, String inBandung, String inSurabaya) {
        Heartbeat told = Given.heartbeat(SURABAYA, Heartbeat.Role.STANDBY, ofSurabaya);

        assertEquals(inBandung, action(Given.in(BANDUNG).heartbeat(told), LEADER));
        assertEquals(inSurabaya, action(Given.in(SURABAYA).heartbeat(told), LEADER));
    }

    @Test
    void theLastCopyBesideThePrimaryStays() {
        assertEquals("Reclone", action(Given.in(BANDUNG).heartbeat(surabaya(Given.SYSTEM, 1, null)), LEADER));

        assertEquals("Hold", action(Given.in(BANDUNG).without(SURABAYA), LEADER));
        assertEquals("Hold", action(Given.in(BANDUNG).heartbeat(surabaya("another system", 1, null)), LEADER));
        assertEquals("Hold", action(Given.in(BANDUNG).heartbeat(surabaya(Given.SYSTEM, 0, null)), LEADER));
        assertEquals("Hold", action(Given.in(BANDUNG).heartbeat(surabaya(Given.SYSTEM, 1, "it is made anew")), LEADER));
    }

    @Test
    void aCityThatWasRewoundInVainWaitsForNoOtherOne() {
        var rewound = new Stall.Place("a", AT, "a", 1, Stall.Kind.REWOUND);

        assertEquals("Reclone", action(starting(new Member.Empty("b")).without(SURABAYA), rewound));
        assertEquals("Hold", action(starting(new Member.Silent("b", "timed out")), rewound));
        assertEquals("Hold", action(Given.in(BANDUNG), rewound), "it runs by now");
        assertEquals(
                "Hold",
                action(starting(new Member.Empty("b")), new Stall.Place("a", AT, "a", 1, RUNS)),
                "a leader that is restarted");
    }

    private static Given starting(Member beside) {
        var starts = Reported.stopped("a", "starting", Optional.of(Member.Role.REPLICA));
        return Given.in(BANDUNG)
                .observation(new Observation.Observed(
                        NOW, List.of(starts, beside), Given.standbyOf(JAKARTA).settings(), Duration.ZERO));
    }

    @Test
    void nothingIsDeletedInAPauseADryRunOrWithoutAPrimaryThatWrites() {
        for (Stall.Place place : List.of(REPLICA, LEADER)) {
            assertEquals("AwaitDiscard", action(Given.in(BANDUNG).paused(), place));
            assertEquals("Hold", action(Given.in(BANDUNG).dryRun(), place));
            assertEquals(
                    "AwaitDiscard",
                    action(Given.in(BANDUNG).heartbeat(Given.heartbeat(JAKARTA, Heartbeat.Role.READ_ONLY, 1)), place));
        }
    }

    @Test
    void noCityIsMadeAnewDuringAPlannedMove() {
        for (City to : List.of(BANDUNG, SURABAYA)) {
            assertEquals("Hold", action(Given.in(BANDUNG).handover(to, Duration.ZERO), LEADER));
        }
    }

    /** @param unsound null where it is sound */
    private static Heartbeat surabaya(String system, long epoch, String unsound) {
        return new Heartbeat(
                SURABAYA,
                Heartbeat.Role.STANDBY,
                2,
                2,
                Optional.of(system),
                1,
                new Lsn(5000),
                epoch,
                Given.GRACE,
                0,
                1,
                Optional.ofNullable(unsound));
    }

    private static Stall due(Stall.Place place) {
        return new Stall(place, RTO, RTO, 0);
    }

    private static String action(Given given, Stall.Place place) {
        return decision(given, due(place)).action();
    }

    private static FailoverDecision decision(Given given, Stall stall) {
        return FailoverDecider.decide(
                new Altered(given.snapshot()).stalled(List.of(stall)).snapshot());
    }
}
