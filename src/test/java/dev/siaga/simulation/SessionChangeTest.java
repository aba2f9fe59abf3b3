package dev.siaga.simulation;

import dev.siaga.rules.failover.model.Estate;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The holder's key moves to another session, and must not expire before the permit. */
class SessionChangeTest {
    @Test
    void a_network_partition_just_after_the_lease_was_shortened_leaves_one_primary() {
        Histories.hold(3, Estate.Commits.ALONE, List.of(70L), Histories.faults("LEASE_CHANGED CITY_CUT_OFF"));
    }

    @Test
    void two_shards_may_renew_one_estate() {
        var seeds = LongStream.rangeClosed(1, 40).boxed().toList();
        Histories.hold(
                3, Estate.Commits.ALONE, seeds, Histories.faults("SHARD_CHANGED CITY_CUT_OFF ETCD_ANSWERS_LATE"));
    }
}
