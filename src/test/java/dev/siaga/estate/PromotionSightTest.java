package dev.siaga.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.rules.failover.model.Followers;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Member.Role;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PromotionSightTest {
    private static final long SECOND = 1_000_000_000;
    private static final Duration LOOP = Duration.ofSeconds(20);

    private final PromotionSight sight = new PromotionSight();

    @Test
    void a_standby_is_what_it_says() {
        assertEquals(Role.REPLICA, judged(Role.REPLICA, false, false, 0));
        assertEquals(Role.STANDBY_LEADER, judged(Role.STANDBY_LEADER, false, false, 0));
    }

    @Test
    void whoever_has_the_lock_of_a_primary_s_cluster_and_is_in_recovery_is_on_its_way() {
        assertEquals(Role.PROMOTING, judged(Role.REPLICA, true, false, 0));
    }

    @Test
    void one_that_has_just_lost_the_lock_counts_until_patroni_has_written_whether_it_was_told_to_become_primary() {
        judged(Role.REPLICA, true, false, 0);

        assertEquals(Role.PROMOTING, judged(Role.REPLICA, false, false, 19 * SECOND));
        assertEquals(Role.REPLICA, judged(Role.REPLICA, false, false, 20 * SECOND));
    }

    @Test
    void one_that_was_told_is_on_its_way_without_a_lock_for_as_long_as_its_pod_says_so() {
        assertEquals(Role.PROMOTING, judged(Role.REPLICA, false, true, 0));
        assertEquals(Role.PROMOTING, judged(Role.REPLICA, false, true, 3600 * SECOND));
        assertEquals(Role.REPLICA, judged(Role.REPLICA, false, false, 3601 * SECOND));
    }

    @Test
    void the_lock_of_a_standby_cluster_changes_the_word_and_not_what_postgresql_was_told() {
        judged(Role.REPLICA, true, true, 0);

        assertEquals(Role.PROMOTING, judged(Role.STANDBY_LEADER, false, false, 3600 * SECOND));
        sight.ended("orders-db-0");
        assertEquals(Role.STANDBY_LEADER, judged(Role.STANDBY_LEADER, false, false, 3601 * SECOND));
    }

    private Role judged(Role said, boolean leads, boolean told, long now) {
        return sight.judged(
                        new Member.Running(
                                "orders-db-0",
                                "10.0.0.1",
                                said,
                                1,
                                new Lsn(100),
                                false,
                                Optional.empty(),
                                Optional.empty(),
                                true,
                                Followers.UNKNOWN),
                        leads,
                        told,
                        now,
                        LOOP)
                .role();
    }
}
