package dev.siaga.simulation;

import static dev.siaga.simulation.Histories.assertBreaks;
import static dev.siaga.simulation.Histories.assertDecided;
import static dev.siaga.simulation.Histories.atRest;
import static dev.siaga.simulation.Histories.pass;
import static dev.siaga.simulation.Histories.strike;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.rules.failover.model.Estate;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The primary city's fence is known not to work. Then the city is cut off, and its operators die. */
class BrokenFenceTest {
    @ParameterizedTest
    @CsvSource({"PATRONI, ALONE", "PATRONI, WAIT", "CLOUDNATIVEPG, ALONE"})
    void another_city_takes_over_only_after_a_human_has_confirmed_the_stop(SimEngine engine, Estate.Commits commits) {
        SimEstate estate = Histories.first(commits, engine, Mutant.NONE, _ -> true);
        SimCity old = cutOffWithoutFence(estate);

        assertEquals(Optional.empty(), estate.world.failure());
        assertDecided("RecordStopped/FenceConfirmed", estate);
        assertNotEquals(old, estate.witness.accepting().getFirst().city);
    }

    @ParameterizedTest
    @EnumSource(names = {"PATRONI_WITHOUT_AGENT", "CLOUDNATIVEPG"})
    void a_timeout_alone_gives_two_primaries(SimEngine engine) {
        SimEstate estate = Histories.first(Estate.Commits.ALONE, engine, Mutant.BROKEN_FENCE_TRUSTED, _ -> true);
        cutOffWithoutFence(estate);

        assertBreaks("I2:", estate);
    }

    @Test
    void a_city_that_sees_its_members_stopped_needs_no_human() {
        SimEstate estate = Histories.first(Estate.Commits.ALONE, SimEngine.PATRONI, Mutant.NONE, _ -> true);
        SimCity old = withoutFence(estate);

        old.members.forEach(member -> member.power(false));
        pass(estate, 120);

        assertNotEquals(old, estate.witness.accepting().getFirst().city);
        assertFalse(estate.witness.decisions().contains("Hold/FenceUnconfirmed"));
    }

    @Test
    void a_city_that_cannot_see_its_members_does_not_report_them_stopped() {
        SimEstate estate = Histories.first(Estate.Commits.ALONE, SimEngine.PATRONI, Mutant.NONE, _ -> true);
        SimCity old = withoutFence(estate);

        old.members.forEach(Member::nodeDown);
        pass(estate, 180);

        assertEquals(Optional.empty(), estate.world.failure());
        assertDecided("Release/FenceUnconfirmed", estate);
        assertDecided("RecordStopped/FenceConfirmed", estate);
    }

    @Test
    void a_fence_that_works_again_is_trusted_again() {
        SimEstate estate = Histories.first(Estate.Commits.ALONE, SimEngine.PATRONI, Mutant.NONE, _ -> true);
        Runnable repair = atRest(estate).fence.breaksBesideAgents(false, true);
        pass(estate, 20);
        assertFalse(estate.witness.record().orElseThrow().fenceWorks());

        repair.run();
        pass(estate, 10);

        assertTrue(estate.witness.record().orElseThrow().fenceWorks());
    }

    @Test
    void an_instance_that_runs_without_the_launcher_is_recorded_as_a_broken_fence() {
        SimEstate estate = Histories.first(Estate.Commits.ALONE, SimEngine.CLOUDNATIVEPG, Mutant.NONE, _ -> true);
        estate.cities.forEach(city -> city.fence.withoutLauncher = true);

        withoutFence(estate);

        assertFalse(estate.witness.record().orElseThrow().fenceWorks());
    }

    private static SimCity withoutFence(SimEstate estate) {
        SimCity city = atRest(estate);
        if (estate.scenario.engine() != SimEngine.PATRONI) {
            strike(estate, Fault.FENCE_BROKEN, city);
        } else {
            city.fence.breaksBesideAgents(false, true);
        }
        pass(estate, 20);
        assertTrue(city.fence.inEffect());
        return city;
    }

    private static SimCity cutOffWithoutFence(SimEstate estate) {
        SimCity city = withoutFence(estate);
        estate.witness.losses.struck(Fault.OPERATOR_CRASH);
        city.operators.forEach(operator -> operator.power(false));
        strike(estate, Fault.CITY_CUT_OFF, city);
        // A primary that keeps its lock without an API server is stopped by nothing either.
        city.kube.patroniCuts++;
        pass(estate, 120);
        return city;
    }
}
