package dev.siaga.rules.failover.report;

import static dev.siaga.rules.failover.Members.member;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.rules.failover.Given;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HeartbeatFactoryTest {
    private static final Member LEADER = member("db-0", Member.Role.STANDBY_LEADER, 900, true);
    private static final Member REPORTS = member("db-1", Member.Role.REPLICA, 1000, false);

    @Test
    void aMemberThatOnlyAnswersReportsIsNoneThatCouldTakeOver() {
        Heartbeat heartbeat = report(new Member.Gone("db-0"), REPORTS);

        assertEquals(0, heartbeat.healthy());
        assertEquals(1, heartbeat.members());
        assertFalse(heartbeat.canBePromoted());
    }

    @Test
    void besideOthersItIsNotCounted() {
        Heartbeat heartbeat = report(LEADER, REPORTS);

        assertEquals("1/1", heartbeat.healthy() + "/" + heartbeat.members());
        assertTrue(heartbeat.canBePromoted());
    }

    @Test
    void aMemberThatWasReplacedCountsOnce() {
        Heartbeat heartbeat = report(LEADER, new Member.Gone(Member.deleted("db-0")));

        assertEquals("1/1", heartbeat.healthy() + "/" + heartbeat.members());
    }

    @Test
    void whoeverWasPrimaryBeforeAPowerCutIsNoFurtherMember() {
        Heartbeat heartbeat = report(LEADER, new Member.Unseen("whoever was primary"));

        assertEquals("1/1", heartbeat.healthy() + "/" + heartbeat.members());
    }

    @Test
    void oneThatIsNotReplacedYetOrMayRunOnIsMissed() {
        Member mayRun = new Member.Silent(Member.deleted("db-0"), "its containers weren't seen to stop");

        assertEquals(2, report(LEADER, new Member.Gone(Member.deleted("db-1"))).members());
        assertEquals(2, report(LEADER, mayRun).members());
    }

    @Test
    void whatOnlyItHasWouldBeLostAllTheSame() {
        assertEquals(new Lsn(900), report(LEADER, REPORTS).position());
        assertEquals(new Lsn(1000), report(REPORTS).position());
    }

    /** Patroni promotes whoever leads. */
    @Test
    void whatAnotherThanTheLeaderHasDoesNotCountForItsCity() {
        Member ahead = member("db-1", Member.Role.REPLICA, 1000, true);

        assertEquals(new Lsn(900), report(LEADER, ahead).position());
        assertEquals(new Lsn(1000), report(new Member.Gone("db-0"), ahead).position());
    }

    @Test
    void aLeaderLeadsWhateverItsTagsSay() {
        assertTrue(
                report(member("db-0", Member.Role.STANDBY_LEADER, 900, false)).canBePromoted());
    }

    /** A replica is ahead of its leader for moments, as it is asked a moment later; a name that changed then would have the primary wait for another. */
    @Test
    void whoLeadsIsNamedWhereverOneDoes() {
        Member ahead = member("db-1", Member.Role.REPLICA, 1000, true);

        assertEquals(Optional.of("db-0"), leader("db-1", LEADER, ahead));
        assertEquals(Optional.of("db-0"), leader("db-1", LEADER, member("db-1", Member.Role.REPLICA, 900, true)));
        assertEquals(Optional.of("db-1"), leader("db-0", new Member.Gone("db-0"), ahead));
    }

    @Test
    void whereNoneLeadsTheOneBeforeIsNamedUnlessItIsBehind() {
        Member first = member("db-0", Member.Role.REPLICA, 900, true);
        Member second = member("db-1", Member.Role.REPLICA, 900, true);
        Member third = member("db-2", Member.Role.REPLICA, 800, true);

        assertEquals(Optional.of("db-1"), leader("db-1", first, second, third));
        assertEquals(Optional.of("db-0"), leader("db-2", first, second, third));
    }

    @Test
    void aCityIsLeaderlessUntilAMemberIsSeenToLead() {
        Member replica = member("db-1", Member.Role.REPLICA, 900, true);

        assertTrue(evidence(replica).leaderless());
        assertTrue(evidence(new Member.Gone("db-0"), replica).leaderless());
        assertFalse(evidence(LEADER, replica).leaderless());
    }

    private static Optional<String> leader(String before, Member... members) {
        return evidence(members).leader(Optional.of(before));
    }

    private static Heartbeat report(Member... members) {
        return HeartbeatFactory.of(
                Given.BANDUNG, Given.TIMING, new Permit.Standby(1), evidence(members), Given.NOW, 1, Optional.empty());
    }

    private static Observation evidence(Member... members) {
        return new Observation.Observed(
                Given.NOW, List.of(members), Optional.of(Given.settings(Optional.of(Given.JAKARTA))), Duration.ZERO);
    }
}
