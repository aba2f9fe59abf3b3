package dev.siaga.simulation;

import static dev.siaga.simulation.Histories.assertBreaks;
import static dev.siaga.simulation.Histories.atRest;
import static dev.siaga.simulation.Histories.pass;
import static dev.siaga.simulation.Histories.strike;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.rules.failover.model.Estate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The launcher stops the primary at the permit's end, so the other cities wait only for the stop margin. */
class AgentFenceTest {

    @ParameterizedTest
    @EnumSource(Estate.Commits.class)
    void histories_of_patroni_with_agents_hold_every_invariant(Estate.Commits commits) {
        List<Fault> faults = SimEngine.PATRONI_AGENT.faults();
        for (long seed = 0; seed < 20; seed++) {
            var estate = new SimEstate(seed, 3, commits, SimEngine.PATRONI_AGENT, Mutant.NONE, null);
            assertEquals(
                    Optional.empty(),
                    History.play(seed, estate, faults).broken(),
                    Replay.command(seed, 3, commits, SimEngine.PATRONI_AGENT, Mutant.NONE, faults));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"PATRONI_AGENT", "CLOUDNATIVEPG"})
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
        SimEstate estate = estate(SimEngine.PATRONI_AGENT, Mutant.NONE);
        SimCity old = atRest(estate);
        old.fence.breaksBesideAgents(true, false);
        pass(estate, 20);
        assertTrue(estate.witness.record().orElseThrow().fenceWorks());

        strikeWithFrozenPatroni(estate, old);

        assertEquals(Optional.empty(), estate.world.failure());
        assertNotEquals(old, estate.witness.accepting().getFirst().city);
    }

    @Test
    void a_member_without_the_launcher_makes_the_others_wait_for_patroni() {
        SimEstate estate = withoutLauncher(Mutant.NONE);

        assertEquals(Optional.empty(), estate.world.failure());
        assertEquals(1, estate.witness.failovers);
    }

    @Test
    void else_two_cities_write() {
        assertBreaks("I", withoutLauncher(Mutant.UNGUARDED_LEADER));
    }

    @Test
    void a_deadline_that_outlives_the_permit_is_caught() {
        SimEstate estate = estate(SimEngine.PATRONI_AGENT, Mutant.DEADLINE_OUTLIVES_PERMIT);
        SimCity old = atRest(estate);

        strikeWithFrozenPatroni(estate, old);

        assertBreaks("I", estate);
    }

    private static SimEstate withoutLauncher(Mutant mutant) {
        SimEstate estate = estate(SimEngine.PATRONI_AGENT, mutant);
        SimCity old = atRest(estate);
        old.fence.breaksBesideAgents(false, true);
        pass(estate, 40);
        assertTrue(old.fence.launcherIsOut());
        assertTrue(grace(estate).compareTo(estate.scenario.timing().stopMargin()) > 0);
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
