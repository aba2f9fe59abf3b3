package dev.siaga.primacy;

import static dev.siaga.primacy.RecordedEstate.primary;
import static dev.siaga.primacy.RecordedEstate.replica;
import static dev.siaga.primacy.RecordedEstate.stopped;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.rules.failover.model.Loss;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.PrimaryChange;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Jakarta's member "a" is primary in the first epoch, and "b" is its replica. */
class LossReportTest {
    private final RecordedEstate jakarta = new RecordedEstate();

    @BeforeEach
    void adopted() {
        jakarta.wins(1, "Adopted");
        jakarta.shows(3, primary("a", 1), replica("b", 100));
    }

    @Test
    void theOldPrimaryItselfShowsTheExactLoss() {
        powerCutAndForkAt(200);

        jakarta.rejoins(replica("a", 700), replica("b", 200));

        assertEquals(new Loss.Known(500), newest().loss());
    }

    @Test
    void aReplicaThatHasNothingMoreDoesNotProveThatNothingWasLost() {
        powerCutAndForkAt(200);

        jakarta.rejoins(new Member.Empty("a"), replica("b", 200));

        assertEquals(OptionalLong.empty(), newest().loss().known());
    }

    @Test
    void whatAReplicaHasIsALowerBoundAlsoWhenTheOldPrimaryHasNoPod() {
        powerCutAndForkAt(200);

        jakarta.rejoins(replica("b", 500));

        assertEquals(new Loss.Unknown(300, OptionalLong.empty(), Optional.empty()), newest().loss());
    }

    @Test
    void anOldPrimaryWithLessThanItHadSentIsOnAnOlderVolume() {
        powerCutAndForkAt(200);

        jakarta.rejoins(replica("a", 150), replica("b", 150));

        assertEquals(OptionalLong.empty(), newest().loss().known());
    }

    @Test
    void soIsOneWithLessThanItHadReportedEvenIfItEndsBeyondTheFork() {
        jakarta.reports(900);
        powerCutAndForkAt(200);
        jakarta.killedAt("a", 700);

        jakarta.rejoins(replica("a", 700), replica("b", 200));
        jakarta.shows(5, replica("a", 200), replica("b", 200));

        assertEquals(OptionalLong.empty(), newest().loss().known());
    }

    @Test
    void aTimelineThatTheNewPrimaryNeverHadMayHaveBegunBeforeTheFork() {
        powerCutAndForkAt(200);

        jakarta.rejoins(replica("a", 700).on(2), replica("b", 700).on(2));

        assertEquals(new Loss.Unknown(500, OptionalLong.empty(), Optional.empty()), newest().loss());
    }

    @Test
    void anOldPrimaryThatComesLateIsMeasuredThenAndNotBefore() {
        powerCutAndForkAt(200);
        jakarta.killedAt("b", 200);
        jakarta.rejoins(replica("b", 200));
        jakarta.shows(5, replica("b", 200));
        assertEquals(OptionalLong.empty(), newest().loss().known());

        jakarta.killedAt("a", 700);
        jakarta.shows(5, replica("a", 200), replica("b", 200));

        assertEquals(new Loss.Known(500), newest().loss());
    }

    @Test
    void aCityThatWinsAgainWithItsOldPrimaryHasNoFailoverAndNoLoss() {
        jakarta.shows(3, replica("a", 700), replica("b", 200));
        jakarta.wins(2, "HolderLost");
        assertEquals(OptionalLong.empty(), newest().loss().known(), "any member may be promoted");

        jakarta.shows(1, primary("a", 2), replica("b", 200));

        assertFalse(newest().failover());
        assertEquals(new Loss.Known(0), newest().loss());
    }

    @Test
    void aTimelineBetweenTwoTermsOfOneMemberShowsThatAnotherWasPrimaryUnseen() {
        jakarta.shows(1, replica("a", 200).on(2), new Member.Gone("b"));
        jakarta.wins(2, "HolderLost");

        jakarta.shows(1, primary("a", 3), new Member.Gone("b"));

        assertTrue(newest().failover());
        assertEquals(OptionalLong.empty(), newest().loss().known());
    }

    @Test
    void afterTheQuorumLostDataNothingShowsThatTheOldPrimaryHasAllItsWal() {
        jakarta.shows(3, replica("a", 200), replica("b", 200));
        jakarta.killedAt("a", 200);
        jakarta.wins(2, "QuorumWiped");
        jakarta.forkedAt(200);

        jakarta.shows(3, primary("a", 2), replica("b", 200));

        assertFalse(newest().failover());
        assertEquals(OptionalLong.empty(), newest().loss().known());
    }

    @Test
    void aCityThatWinsAgainAndPromotesAnotherMemberHasAFailoverWithWhatThatOneLacked() {
        jakarta.shows(3, replica("a", 700), replica("b", 200));
        jakarta.wins(2, "HolderLost");
        jakarta.shows(1, stopped("a"), primary("b", 2));
        assertTrue(newest().failover());
        assertEquals(OptionalLong.empty(), newest().loss().known());

        jakarta.forkedAt(200);
        jakarta.shows(1, replica("a", 200), primary("b", 2));

        assertEquals(new Loss.Known(500), newest().loss());
    }

    @Test
    void anOldPrimaryThatWasAwayWhenItsCityWonAgainIsMeasuredLater() {
        jakarta.shows(3, new Member.Gone("a"), replica("b", 200));
        jakarta.wins(2, "HolderLost");
        jakarta.forkedAt(200);
        jakarta.shows(3, new Member.Gone("a"), primary("b", 2));
        assertEquals(OptionalLong.empty(), newest().loss().known());

        jakarta.killedAt("a", 700);
        jakarta.shows(1, replica("a", 200), primary("b", 2));

        assertEquals(new Loss.Known(500), newest().loss());
    }

    @Test
    void aFailoverInsideAnEpochHasAnUnknownLossUntilItsOldPrimaryIsMeasured() {
        jakarta.shows(3, new Member.Gone("a"), replica("b", 200));
        jakarta.forkedAt(200);
        jakarta.shows(3, replica("a", 200), primary("b", 2));
        assertTrue(newest().failover());
        assertEquals(OptionalLong.empty(), newest().loss().known());

        jakarta.killedAt("a", 700);
        jakarta.shows(1, replica("a", 200), primary("b", 2));

        assertEquals(new Loss.Known(500), newest().loss());
    }

    private void powerCutAndForkAt(long position) {
        jakarta.operatorRestarts();
        jakarta.losesToBandung(2);
        jakarta.forkedAt(position);
    }

    private PrimaryChange newest() {
        return jakarta.history().getFirst();
    }
}
