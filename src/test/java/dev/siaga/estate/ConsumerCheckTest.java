package dev.siaga.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.patroni.Replication;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ConsumerCheckTest {
    private static final Set<String> MEMBERS = Set.of("jakarta-1");
    private static final Replication REPLICA = stream("jakarta-1", "replicator", "streaming");
    private static final Replication CONSUMER = stream("debezium", "capture", "catchup");

    private final ConsumerCheck check = new ConsumerCheck();

    @Test
    void members_and_base_backups_are_not_suspected() {
        check.among(List.of(REPLICA, stream("pg_basebackup", "replicator", "backup")), MEMBERS, true);

        assertFalse(check.suspects());
    }

    @Test
    void another_stream_counts_once_it_is_found_to_be_beyond_reach() {
        assertEquals(Set.of(), check.among(List.of(REPLICA, CONSUMER), MEMBERS, true));
        assertTrue(check.suspects());

        check.found(true);

        assertEquals(Set.of("debezium"), check.among(List.of(REPLICA, CONSUMER), MEMBERS, true));
    }

    @Test
    void the_leader_of_a_city_without_a_heartbeat_is_known_by_its_role() {
        var streams = List.of(REPLICA, CONSUMER, stream("surabaya-0", "replicator", "streaming"));
        check.found(true);

        assertEquals(Set.of("debezium"), check.among(streams, MEMBERS, false));
        assertEquals(Set.of("debezium", "surabaya-0"), check.among(streams, MEMBERS, true));
    }

    private static Replication stream(String name, String role, String state) {
        return new Replication(name, role, "10.0.0.1", state, "async");
    }
}
