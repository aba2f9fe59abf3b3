package dev.siaga.rules.failover;

import static dev.siaga.rules.failover.Given.BANDUNG;
import static dev.siaga.rules.failover.Given.JAKARTA;
import static dev.siaga.rules.failover.Given.SURABAYA;
import static dev.siaga.rules.failover.Given.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.patroni.Reported;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.FailoverDecision.Hold;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.words.City;
import dev.siaga.simulation.Altered;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A city that lacks something to decide by changes nothing, and says what it lacks. */
class MissingFactsTest {
    private static final Observation BLIND = new Observation.Missing("the Pods can't be listed");

    @Test
    void a_standby_city_names_the_city_cluster_that_it_needs_to_follow_the_primary() {
        var given = in(BANDUNG).observation(Given.standbyOf(SURABAYA));

        assertEquals(
                new Hold(Reason.UPSTREAM_UNKNOWN, "there is no CityCluster jakarta to stream from: apply it"),
                FailoverDecider.decide(knowing(Map.of(SURABAYA, Given.upstream(SURABAYA)), given.snapshot())));
    }

    @Test
    void it_needs_none_of_a_third_city_for_that() {
        var known =
                knowing(Map.of(JAKARTA, Given.upstream(JAKARTA)), in(BANDUNG).snapshot());

        assertEquals(Reason.FOLLOWING, FailoverDecider.decide(known).reason());
    }

    @Test
    void the_primarys_city_says_why_it_cannot_see_its_database() {
        assertEquals(
                new Hold(
                        Reason.LOCAL_CITY_UNOBSERVED,
                        "this city's Patroni can't be observed: the Pods can't be listed"),
                in(JAKARTA).observation(BLIND).decision());
    }

    @Test
    void a_standby_city_whose_members_are_silent_is_not_told_whom_to_follow() {
        assertEquals(
                new Hold(
                        Reason.LOCAL_CITY_UNOBSERVED, "no Patroni member of this city answers; a is silent: timed out"),
                in(BANDUNG).observation(Given.silentSince(Given.NOW)).decision());
    }

    @Test
    void a_city_whose_new_cluster_cannot_finish_its_bootstrap_is_told_the_remedy() {
        var unfinished = new Observation.Observed(
                Given.NOW,
                List.of(Reported.stopped("a", "stopped", Optional.empty())),
                Optional.empty(),
                Duration.ZERO);

        var decision = in(BANDUNG).observation(unfinished).decision();

        assertEquals(Reason.LOCAL_CITY_UNOBSERVED, decision.reason());
        assertTrue(decision.message().endsWith("install it again as a standby of jakarta"), decision::message);
    }

    @Test
    void a_new_estate_without_a_primary_is_given_none() {
        var given = in(JAKARTA)
                .heartbeat(Given.heartbeat(JAKARTA, Heartbeat.Role.STANDBY, 1000))
                .neverAdopted()
                .observation(Given.standbyOf(BANDUNG));

        assertEquals(
                new Hold(
                        Reason.ADOPTION_AWAITS_PRIMARY,
                        "Siaga doesn't manage the estate yet: waiting until one city runs a primary"),
                given.decision());
    }

    private static Snapshot knowing(Map<City, Estate.Upstream> upstreams, Snapshot s) {
        return new Altered(s).knowing(upstreams).snapshot();
    }
}
