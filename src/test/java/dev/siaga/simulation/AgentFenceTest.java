package dev.siaga.simulation;

import static dev.siaga.simulation.Histories.assertBreaks;
import static dev.siaga.simulation.Histories.atRest;
import static dev.siaga.simulation.Histories.pass;
import static dev.siaga.simulation.Histories.strike;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.rules.failover.model.Estate;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The launcher stops the primary at the permit's end, so the other cities wait only for the stop margin. */
class AgentFenceTest {

    @ParameterizedTest
    @EnumSource(Estate.Commits.class)
    void histories_of_patroni_without_agents_hold_every_invariant(Estate.Commits commits) {
        SimEngine engine = SimEngine.PATRONI_WITHOUT_AGENT;
        for (long seed = 0; seed < 20; seed++) {
            var estate = new SimEstate(seed, 3, commits, engine, Mutant.NONE, null);
            assertEquals(
                    Optional.empty(),
                    History.play(seed, estate, engine.faults()).broken(),
                    Replay.command(seed, 3, commits, engine, Mutant.NONE, engine.faults()));
        }
    }

    @Test
    void without_agents_a_failover_waits_for_a_human() {
        SimEstate estate = estate(SimEngine.PATRONI_WITHOUT_AGENT, Mutant.NONE);
        SimCity old = atRest(estate);
        assertFalse(estate.witness.record().orElseThrow().fenceWorks());

        isolate(estate, old);
        pass(estate, 120);

        assertEquals(Optional.empty(), estate.world.failure());
        Histories.assertDecided("RecordStopped/FenceConfirmed", estate);
        assertNotEquals(old, estate.witness.accepting().getFirst().city);
    }

    @ParameterizedTest
    @EnumSource(names = {"PATRONI", "CLOUDNATIVEPG"})
    void a_primary_that_cannot_commit_is_replaced_after_database_down_after_and_not_sooner(SimEngine engine) {
        SimEstate estate = estate(engine, Mutant.NONE);
        SimCity old = atRest(estate);
        int patience =
                Math.toIntExact(estate.scenario.timing().databaseDownAfter().toSeconds());

        old.members.forEach(member -> member.database.stalledAt = Optional.of(estate.world.now()));
        pass(estate, patience - 1);
        assertFalse(estate.witness.decisions().contains("StepDown/DatabaseDown"));
        assertTrue(estate.witness.record().orElseThrow().fenceWorks());
        pass(estate, 90);

        assertEquals(Optional.empty(), estate.world.failure());
        Histories.assertDecided("StepDown/DatabaseDown", estate);
        assertTrue(estate.world.now() - estate.lastWrite < 3 * World.S, "writes are acknowledged again");
        assertNotEquals(old, estate.witness.accepting().getFirst().city);
    }

    @ParameterizedTest
    @EnumSource(names = {"PATRONI", "CLOUDNATIVEPG"})
    void another_city_writes_soon_after_the_lease_has_expired(SimEngine engine) {
        SimEstate estate = estate(engine, Mutant.NONE);
        SimCity old = atRest(estate);
        assertEquals(estate.scenario.timing().stopMargin(), grace(estate));

        isolate(estate, old);
        pass(estate, Math.toIntExact(estate.scenario.timing().lease().toSeconds()) + 9);

        assertEquals(Optional.empty(), estate.world.failure());
        assertNotEquals(old.city, estate.witness.holder().orElseThrow().city());
    }

    @Test
    void a_patroni_that_is_paused_and_frozen_beside_dead_agents_needs_no_human() {
        SimEstate estate = estate(SimEngine.PATRONI, Mutant.NONE);
        SimCity old = atRest(estate);
        old.fence.breaksBesideAgents(true, false);
        pass(estate, 20);
        assertTrue(estate.witness.record().orElseThrow().fenceWorks());

        strikeWithFrozenPatroni(estate, old);

        assertEquals(Optional.empty(), estate.world.failure());
        assertNotEquals(old, estate.witness.accepting().getFirst().city);
    }

    @Test
    void a_member_without_the_launcher_makes_the_others_wait_for_a_human() {
        SimEstate estate = withoutLauncher(Mutant.NONE);

        assertEquals(Optional.empty(), estate.world.failure());
        Histories.assertDecided("RecordStopped/FenceConfirmed", estate);
    }

    @Test
    void else_two_cities_write() {
        assertBreaks("I", withoutLauncher(Mutant.UNGUARDED_LEADER));
    }

    @Test
    void a_deadline_that_outlives_the_permit_is_caught() {
        SimEstate estate = estate(SimEngine.PATRONI, Mutant.DEADLINE_OUTLIVES_PERMIT);
        SimCity old = atRest(estate);

        strikeWithFrozenPatroni(estate, old);

        assertBreaks("I", estate);
    }

    @Test
    void a_city_that_ends_its_permit_early_waits_for_a_launcher_that_has_not_heard_of_it() {
        SimEstate estate = estate(SimEngine.PATRONI, Mutant.NONE);
        SimCity old = atRest(estate);
        old.members.forEach(member -> member.database.stalledAt = Optional.of(estate.world.now()));
        // The disk comes back just then, and the primary writes until its last deadline.
        estate.witness.moments = (what, city) -> {
            if (what.equals("StepDown") && city == old) {
                old.members.forEach(member -> {
                    member.database.stalledAt = Optional.empty();
                    member.agent.orElseThrow().stop();
                    member.freeze();
                });
            }
        };
        pass(estate, 120);

        assertEquals(Optional.empty(), estate.world.failure());
        assertNotEquals(old, estate.witness.accepting().getFirst().city);
    }

    @Test
    void the_fence_grace_covers_a_slow_clock_and_a_starved_launcher() {
        assertEquals(Optional.empty(), slowAndStarved(Mutant.NONE).world.failure());
        assertBreaks("I", slowAndStarved(Mutant.SKIP_GRACE));
    }

    private static SimEstate slowAndStarved(Mutant mutant) {
        SimEstate estate = estate(SimEngine.PATRONI, mutant);
        SimCity old = atRest(estate);
        old.operators.forEach(operator -> operator.set(0));
        for (Member member : old.members) {
            member.skew = -estate.scenario.timing().margin().toNanos() * 9 / 10;
            member.agent.orElseThrow().starvedFor = estate.stopMargin * 9 / 10;
        }
        pass(estate, 20);
        strikeWithFrozenPatroni(estate, old);
        return estate;
    }

    private static SimEstate withoutLauncher(Mutant mutant) {
        SimEstate estate = estate(SimEngine.PATRONI, mutant);
        SimCity old = atRest(estate);
        old.fence.breaksBesideAgents(false, true);
        pass(estate, 40);
        assertTrue(old.fence.launcherIsOut());
        assertFalse(estate.witness.record().orElseThrow().fenceWorks());
        strikeWithFrozenPatroni(estate, old);
        return estate;
    }

    /** Patroni freezes and the agents die shortly before the permit's end. Only the launcher or the kubelet can stop the primary. */
    private static void strikeWithFrozenPatroni(SimEstate estate, SimCity old) {
        isolate(estate, old);
        pass(
                estate,
                Math.toIntExact(estate.scenario
                                .timing()
                                .permit()
                                .minus(estate.scenario.timing().renewEvery())
                                .toSeconds())
                        - 1);
        old.members.forEach(Member::freeze);
        old.members.forEach(member -> member.agent.orElseThrow().stop());
        pass(estate, 90);
    }

    /** The standard timeouts, with which Patroni alone is slow to stop. */
    private static SimEstate estate(SimEngine engine, Mutant mutant) {
        return Histories.first(
                Estate.Commits.ALONE,
                engine,
                mutant,
                drawn -> !drawn.timing().watchdogRequired()
                        && drawn.timing().lease().toSeconds() == 15);
    }

    private static void isolate(SimEstate estate, SimCity city) {
        estate.witness.losses.struck(Fault.OPERATOR_CRASH);
        city.operators.forEach(operator -> operator.power(false));
        strike(estate, Fault.CITY_CUT_OFF, city);
    }

    private static Duration grace(SimEstate estate) {
        return estate.witness.record().orElseThrow().fenceGrace();
    }
}
