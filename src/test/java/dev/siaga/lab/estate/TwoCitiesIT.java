package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.siaga.api.v1alpha1.FailoverPolicyStatus;
import dev.siaga.lab.City;
import dev.siaga.lab.Layout;
import dev.siaga.lab.Patience;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Jakarta and Bandung, with a plain etcd in Surabaya as the witness. Each place is lost and each link is cut, in both modes. */
@Tag("slow")
class TwoCitiesIT extends FaultScenario {
    private static final City WITNESS = City.SURABAYA;

    /** Longer than the lab's lease and fence grace together, after which another city would have taken over. */
    private static final Duration LONG_ENOUGH = Duration.ofSeconds(22);

    private static final Duration RPO = Duration.ofSeconds(10);

    @Override
    Layout layout() {
        return Layout.TWO.withOperators(1);
    }

    @Test
    @Order(1)
    @Fault("two-cities-lose-witness")
    void the_loss_of_the_witness_changes_only_the_level() {
        loseWitness("two-cities-lose-witness");
    }

    @Test
    @Order(2)
    @Fault("two-cities-links")
    void no_single_link_moves_the_primary() {
        cutEachLink("two-cities-links");
    }

    @Test
    @Order(3)
    @Fault("two-cities-lose-standby")
    void the_primary_goes_on_without_the_standby_city() {
        lab().powerCut(standby().name());

        staysPrimaryAndWrites();
        tell("two-cities-lose-standby");
    }

    @Test
    @Order(4)
    @Fault("two-cities-lose-primary")
    void the_standby_city_takes_over() throws SQLException {
        Blow fault = Blow.by(() -> lab().powerCut(old().name()));

        assertEquals(standby(), takenOver("two-cities-lose-primary"));
        Ledger.close(running()).verify(RPO, fault);
    }

    @Test
    @Order(5)
    @Fault("two-cities-synchronous-links")
    void neither_the_witness_nor_a_link_moves_a_synchronous_primary() throws SQLException {
        synchronous("Degrade");

        loseWitness("two-cities-synchronous-lose-witness");
        running().settle();
        cutEachLink("two-cities-synchronous-links");

        assertEquals(List.of(), lost());
    }

    @Test
    @Order(6)
    @Fault("two-cities-synchronous-lose-standby")
    void commits_wait_for_the_standby_city_until_the_policy_says_degrade() throws SQLException {
        synchronous("Wait");

        lab().powerCut(standby().name());
        assertCommitsWait(old());
        patchPolicy("{\"onReplicasLost\": \"Degrade\"}");

        running().awaitWrites(List.of(old()), PATIENCE);
        assertFalse(running().policies().commitsWait(true), "the quorum must know that commits don't wait");
        assertNothingMoved();
        assertEquals(List.of(), lost());
        tell("two-cities-synchronous-lose-standby");
    }

    @Test
    @Order(7)
    @Fault("two-cities-synchronous-lose-primary")
    void a_synchronous_failover_loses_nothing_and_then_degrades() throws SQLException {
        synchronous("Degrade");

        faultBegins();
        lab().powerCut(old().name());

        assertEquals(standby(), takenOver("two-cities-synchronous-lose-primary"));
        assertEquals(List.of(), lost());
    }

    @Test
    @Order(8)
    @Fault("two-cities-synchronous-partition")
    void with_wait_the_new_primary_acknowledges_nothing_until_the_old_city_is_back() throws SQLException {
        synchronous("Wait");

        lab().cutOff(old().name());
        running()
                .until(
                        "the standby city to hold primacy",
                        PATIENCE,
                        () -> status(standby())
                                .map(FailoverPolicyStatus::holder)
                                .equals(Optional.of(standby().name())));
        assertCommitsWait(standby());

        assertEquals(standby(), running().settle());
        running().awaitWrites(lab().everyCity(), PATIENCE);
        assertEquals(List.of(), lost());
        tell("two-cities-synchronous-partition");
    }

    private void synchronous(String onReplicasLost) {
        patchPolicy("{\"onReplicasLost\": \"%s\"}".formatted(onReplicasLost));
        running().commitsWait(true);
    }

    private void loseWitness(String name) {
        lab().powerCut(WITNESS.name());

        running()
                .until(
                        "both cities to report the witness",
                        PATIENCE,
                        () -> lab().everyCity().stream()
                                .allMatch(city -> status(city)
                                        .filter(TwoCitiesIT::reportsWitnessDown)
                                        .isPresent()));
        running().awaitWrites(lab().everyCity(), PATIENCE);
        assertNothingMoved();
        tell(name);
    }

    private static boolean reportsWitnessDown(FailoverPolicyStatus status) {
        return status.level().equals("Siaga 2")
                && status.conditions().stream()
                        .anyMatch(condition -> condition.getReason().equals("WitnessDown"));
    }

    private void cutEachLink(String name) {
        for (List<City> link :
                List.of(List.of(old(), standby()), List.of(old(), WITNESS), List.of(standby(), WITNESS))) {
            lab().cut(link.getFirst().name(), link.getLast().name());
            staysPrimaryAndWrites();
            running().settle();
        }
        tell(name);
    }

    private void staysPrimaryAndWrites() {
        awaitNothingMovesFor(LONG_ENOUGH);
        running().awaitWrites(List.of(old()), PATIENCE);
    }

    /** For longer than Degrade would wait. */
    private void assertCommitsWait(City primary) {
        Instant since = Instant.now();
        Patience.throughout(
                Duration.ofSeconds(15),
                Duration.ofSeconds(1),
                () -> assertFalse(running().judges().journal(primary).acceptedSince(since)));
    }

    private City standby() {
        return others().getFirst();
    }
}
