package dev.siaga.rules.failover.standby;

import static dev.siaga.rules.failover.Given.JAKARTA;
import static dev.siaga.rules.failover.Given.SURABAYA;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.rules.failover.Given;
import dev.siaga.rules.failover.model.Observation;
import org.junit.jupiter.api.Test;

class FollowingTest {
    @Test
    void a_standby_follows_the_upstream_in_its_configuration_and_no_other() {
        Observation standby = Given.standbyOf(JAKARTA);

        assertTrue(standby.follows(Given.upstream(JAKARTA)));
        assertFalse(standby.follows(Given.upstream(SURABAYA)));
        assertFalse(standby.receivesNothing());
    }

    @Test
    void nobody_follows_a_city_without_an_upstream() {
        assertFalse(Given.standbyOf(JAKARTA).follows(null));
        assertFalse(Given.primary().follows(null));
    }

    @Test
    void a_leader_cluster_and_an_unseen_one_are_not_taken_for_followers() {
        assertFalse(Given.primary().follows(Given.upstream(JAKARTA)));
        assertFalse(new Observation.Missing("no answer").follows(Given.upstream(JAKARTA)));
    }
}
