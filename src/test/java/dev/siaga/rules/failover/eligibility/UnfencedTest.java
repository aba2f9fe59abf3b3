package dev.siaga.rules.failover.eligibility;

import static dev.siaga.rules.failover.Given.BANDUNG;
import static dev.siaga.rules.failover.Given.GRACE;
import static dev.siaga.rules.failover.Given.JAKARTA;
import static dev.siaga.rules.failover.Given.SURABAYA;
import static dev.siaga.rules.failover.Reinstalled.decided;
import static dev.siaga.rules.failover.model.Heartbeat.Role.PRIMARY;
import static dev.siaga.rules.failover.model.Heartbeat.Role.READ_ONLY;
import static dev.siaga.rules.failover.model.Heartbeat.Role.STANDBY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.rules.failover.Given;
import dev.siaga.rules.failover.Returning;
import dev.siaga.rules.failover.SynchronousGiven;
import dev.siaga.rules.failover.level.AlertLevel;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.report.BlockedOnHuman;
import dev.siaga.rules.words.City;
import dev.siaga.rules.words.SiagaLevel;
import org.junit.jupiter.api.Test;

/** The quorum names Jakarta as the last holder, and its fence grace is over. */
class UnfencedTest {
    @Test
    void cities_without_permits_do_not_take_over_from_one_that_may_have_no_fence_either() {
        Given given = rebuilt(BANDUNG).without(JAKARTA);

        assertEquals("Hold AdoptionAwaitsCities", decided(given));
        assertEquals(SiagaLevel.SIAGA_2, AlertLevel.of(given.snapshot()).level());
    }

    @Test
    void nor_do_they_stop_its_commits() {
        assertEquals(
                "Hold AdoptionAwaitsCities",
                decided(rebuilt(BANDUNG).without(JAKARTA).record(SynchronousGiven.record(SynchronousGiven.SUSPECTED))));
    }

    @Test
    void they_call_a_human_if_nothing_streams_from_there() {
        Given given = rebuilt(BANDUNG).without(JAKARTA).without(SURABAYA);
        given.heartbeat(permitless(BANDUNG, STANDBY, 1, 1000).standing(Heartbeat.Standing.SOUND.unsteady(true)));

        assertEquals(BlockedOnHuman.WRITES, BlockedOnHuman.of(given.snapshot(), given.decision()));
        assertTrue(given.decision().message().startsWith("the permits are gone, and no city streams from jakarta"));
    }

    @Test
    void one_permit_that_is_left_is_enough_for_a_failover() {
        Given given = rebuilt(BANDUNG).without(JAKARTA).heartbeat(Given.heartbeat(SURABAYA, STANDBY, 900));

        assertEquals("Contend HolderLost", decided(given));
    }

    @Test
    void a_city_that_was_promoted_by_hand_is_adopted_and_the_last_holders_clone_is_not_promoted() {
        assertEquals("Contend Adopted", decided(promotedByHand(BANDUNG).observation(Given.primary())));
        assertEquals("Hold Yielding", decided(promotedByHand(JAKARTA)));
    }

    @Test
    void a_last_holder_that_writes_without_a_permit_goes_on_though_its_beacon_is_older() {
        Heartbeat writing = permitless(JAKARTA, PRIMARY, 1, 950);

        assertEquals("Hold Yielding", decided(Given.in(BANDUNG).vacantFor(GRACE).heartbeat(writing)));
        assertEquals(
                "Contend Adopted",
                decided(Given.in(JAKARTA)
                        .vacantFor(GRACE)
                        .permit(new Permit.Absent())
                        .heartbeat(writing)));
    }

    @Test
    void but_not_with_less_than_the_recovery_point_allows() {
        Given given = Given.in(BANDUNG).vacantFor(GRACE).heartbeat(permitless(JAKARTA, PRIMARY, 1, 899));

        assertEquals("Contend HolderLost", decided(given));
    }

    @Test
    void one_whose_fence_still_stands_takes_its_primacy_back() {
        assertEquals(
                "Contend HolderLost", decided(rebuilt(JAKARTA).heartbeat(permitless(JAKARTA, READ_ONLY, 1, 1000))));
    }

    private static Given promotedByHand(City seenFrom) {
        return rebuilt(seenFrom)
                .heartbeat(permitless(JAKARTA, STANDBY, 2, 1200))
                .heartbeat(permitless(BANDUNG, PRIMARY, 2, 1200));
    }

    private static Given rebuilt(City seenFrom) {
        return Given.in(seenFrom)
                .vacantFor(GRACE)
                .permit(new Permit.Absent())
                .heartbeat(permitless(JAKARTA, PRIMARY, 1, 1000))
                .heartbeat(permitless(BANDUNG, STANDBY, 1, 1000))
                .heartbeat(permitless(SURABAYA, STANDBY, 1, 1000));
    }

    private static Heartbeat permitless(City city, Heartbeat.Role role, long timeline, long at) {
        return Returning.at(timeline, 0, Given.heartbeat(city, role, at));
    }
}
