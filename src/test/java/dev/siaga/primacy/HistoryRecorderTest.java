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
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which rows the history gets from what the polls show, and with which times. */
class HistoryRecorderTest {
    private static final Member SILENT = new Member.Silent("a", "timeout");

    private final RecordedEstate jakarta = new RecordedEstate();

    @BeforeEach
    void adopted() {
        jakarta.wins(1, "Adopted");
        jakarta.shows(3, primary("a", 1), replica("b", 100));
    }

    @Test
    void anAdoptionIsNoOutage() {
        assertEquals(List.of("Adopted"), reasons());
        assertTrue(newest().completedAt().isPresent());
        assertEquals(Optional.empty(), newest().took());
    }

    @Test
    void aRestartOfThePrimaryHasOneRowAndLosesNothing() {
        jakarta.shows(7, stopped("a"), replica("b", 100));
        assertEquals(Optional.empty(), newest().completedAt(), "it lasts");

        jakarta.shows(5, primary("a", 2), replica("b", 100));

        assertEquals(List.of("PrimaryDown", "Adopted"), reasons());
        assertTook(7);
        assertEquals(new Loss.Known(0), newest().loss());
        assertFalse(newest().failover());
    }

    @Test
    void aFrozenPrimaryThatAnotherMemberReplacesIsTimedFromItsSilence() {
        jakarta.shows(18, SILENT, replica("b", 100));
        jakarta.shows(2, SILENT, primary("b", 2));

        assertEquals(List.of("LocalFailover", "Adopted"), reasons());
        assertTook(18);
        assertEquals(OptionalLong.empty(), newest().loss().known());
    }

    @Test
    void aChangeOfMemberBetweenTwoPollsHasARow() {
        jakarta.shows(3, replica("a", 100), primary("b", 2));

        assertEquals(List.of("LocalFailover", "Adopted"), reasons());
    }

    @Test
    void aPrimaryThatOnlyMissedPollsMayHaveServedItsClients() {
        jakarta.shows(1, SILENT);
        jakarta.shows(1, primary("a", 1));
        assertEquals(List.of("Adopted"), reasons());

        jakarta.shows(5, SILENT);
        jakarta.shows(1, primary("a", 1));

        assertEquals(List.of("PrimarySilent", "Adopted"), reasons());
        assertEquals(Optional.empty(), newest().took());
    }

    @Test
    void aCancelledSwitchoverLastsUntilTheOldPrimaryWritesAgain() {
        Instant begun = jakarta.clock.now();
        jakarta.switchover(begun, true);
        jakarta.shows(20, stopped("a"));
        jakarta.switchover(begun, false);
        jakarta.shows(37, stopped("a"));
        assertEquals(Optional.empty(), newest().completedAt());

        jakarta.shows(1, primary("a", 2));

        assertEquals(List.of("SwitchoverCalledOff", "Adopted"), reasons());
        assertTook(57);
    }

    @Test
    void aFailoverLastsUntilCommitsNoLongerWait() {
        jakarta.names = Optional.of("ANY 2 (\"x\", \"y\", \"z\")");
        jakarta.shows(10, stopped("a"));
        jakarta.wins(2, "HolderSealed");
        jakarta.shows(64, primary("a", 2, "x"));
        assertTrue(newest().promotedAt().isPresent());
        assertEquals(Optional.empty(), newest().completedAt());

        jakarta.shows(3, primary("a", 2, "x", "z"));

        assertEquals(List.of("HolderSealed", "Adopted"), reasons());
        assertTook(74);
    }

    @Test
    void anOutageThatTakesTwoEpochsIsCountedFromItsBeginning() {
        jakarta.names = Optional.of("ANY 1 (\"x\")");
        jakarta.shows(12, primary("a", 1));
        jakarta.wins(2, "HolderSealed");
        jakarta.shows(10, primary("a", 2));
        jakarta.wins(3, "HolderSealed");
        jakarta.shows(8, stopped("a"));
        jakarta.shows(1, primary("a", 3, "x"));

        assertEquals(List.of("HolderSealed", "HolderSealed", "Adopted"), reasons());
        assertTook(30);
    }

    @Test
    void commitsThatWaitForStandbysAreAnOutage() {
        jakarta.names = Optional.of("ANY 1 (\"x\", \"y\")");
        jakarta.shows(3, primary("a", 1, "y"));
        jakarta.shows(32, primary("a", 1));
        jakarta.shows(3, primary("a", 1, "x"));

        assertEquals(List.of("CommitsWaited", "Adopted"), reasons());
        assertTook(32);
    }

    @Test
    void anOperatorThatStartsDuringAnOutageEndsItsRow() {
        jakarta.shows(5, stopped("a"));
        jakarta.operatorRestarts();
        jakarta.shows(5, stopped("a"));
        jakarta.shows(2, primary("a", 2));

        assertEquals(List.of("PrimaryDown", "Adopted"), reasons());
        assertTook(10);
    }

    @Test
    void whatNoOperatorWatchedHasARowWithoutATime() {
        jakarta.operatorRestarts();
        jakarta.clock.passes(Duration.ofMinutes(1));
        jakarta.shows(3, replica("a", 100), primary("b", 2));

        assertEquals(List.of("LocalFailover", "Adopted"), reasons());
        assertEquals(Optional.empty(), newest().took());
    }

    @Test
    void manyRestartsDisplaceNoFailover() {
        jakarta.shows(2, primary("b", 2));
        for (int restart = 1; restart <= 30; restart++) {
            jakarta.shows(2, stopped("b"));
            jakarta.shows(2, primary("b", 2 + restart));
        }

        assertEquals(11, reasons().size());
        assertEquals(
                List.of("PrimaryDown", "LocalFailover", "Adopted"), reasons().subList(8, 11));
    }

    private void assertTook(double seconds) {
        assertEquals(seconds, newest().tookSeconds().orElseThrow(), 0.5);
    }

    private List<String> reasons() {
        return jakarta.history().stream().map(PrimaryChange::reason).toList();
    }

    private PrimaryChange newest() {
        return jakarta.history().getFirst();
    }
}
