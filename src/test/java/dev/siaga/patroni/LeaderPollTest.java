package dev.siaga.patroni;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.patroni.Role;
import dev.siaga.adapter.patroni.StandbyCluster;
import dev.siaga.estate.GivenEstate;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LeaderPollTest extends ObservedCity {
    private static final Duration EVERY = Duration.ofMillis(900);

    @BeforeEach
    void all_is_well() {

        GivenEstate.hears(
                jakarta,
                Map.of(
                        "holder", GivenEstate.holder(GivenEstate.JAKARTA, 1),
                        "epoch", GivenEstate.epoch(GivenEstate.JAKARTA, 1)));
        jakarta.permitSeen(new Permit.Primary(1, clock.now().plusSeconds(6)));
        clock.passes(Duration.ofMillis(100));
        observer.poll(jakarta);
        assertEquals(5, asked.size(), asked::toString);
        clock.passes(Duration.ofMillis(900));
        asked.clear();
    }

    private Lsn seen() {
        return jakarta.observation().running(Member.Role.PRIMARY).orElseThrow().position();
    }

    @Test
    void while_nothing_is_under_way_the_primary_alone_is_asked() {
        patroni.position = 200;

        observer.poll(jakarta);

        assertEquals(Set.of("status a", "config a"), Set.copyOf(asked));
        assertEquals(new Lsn(200), seen());
        assertEquals(clock.now(), ((Observation.Observed) jakarta.observation()).at());
        assertEquals(
                List.of(new Lsn(200), new Lsn(200)),
                jakarta.observation().members().stream()
                        .map(member -> ((Member.Running) member).position())
                        .toList());
    }

    @Test
    void the_pod_of_a_replica_shows_that_its_replay_has_fallen_behind() {
        Pod paused = new PodBuilder(pods.getLast()).build();
        paused.getMetadata()
                .getAnnotations()
                .compute("status", (_, text) -> text.replace("}", ",\"receive_lsn\":200,\"replay_lsn\":120}"));
        pods = List.of(pods.getFirst(), paused);
        patroni.position = 200;

        observer.poll(jakarta);

        assertEquals(Set.of("status a", "config a"), Set.copyOf(asked));
        assertEquals(
                new Lsn(120),
                jakarta.observation().running(Member.Role.REPLICA).orElseThrow().replayed());
    }

    @Test
    void a_replica_without_a_stream_stays_where_it_was_seen() {
        patroni.stuck.put("b", new Lsn(50));
        pods = List.of(pods.getFirst(), pod("b", "stuck", 1));
        observer.poll(jakarta);
        LeaderPoll glance = LeaderPoll.enough(jakarta, pods, clock.now()).orElseThrow();
        Member.Running further = glance.leader().following(new Lsn(100), new Lsn(200));

        Observation seen =
                glance.seen(MemberPoller.Result.of(further), clock.now()).orElseThrow();

        assertEquals(
                new Lsn(50), seen.running(Member.Role.REPLICA).orElseThrow().position());
    }

    private Duration missing() {
        observer.poll(jakarta);
        return ((Observation.Observed) jakarta.observation()).primaryMissingFor();
    }

    @Test
    void a_primary_that_starts_is_missing_until_its_database_answers() {
        patroni.state = "starting";
        patroni.open = false;
        assertEquals(Duration.ofMillis(900), missing());

        clock.passes(EVERY);
        assertEquals(Duration.ofMillis(1800), missing());

        patroni.open = true;
        assertEquals(Duration.ZERO, missing());
        assertFalse(jakarta.observation().certainlyReadOnly());
    }

    @Test
    void before_a_renewal_tells_how_long_the_fence_takes_the_configuration_is_read() {
        patroni.ttl = Duration.ofSeconds(60);

        observer.poll(jakarta);

        assertEquals(
                patroni.ttl,
                jakarta.observation().settings().orElseThrow().timing().ttl(),
                asked::toString);
    }

    @Test
    void what_patroni_writes_into_a_pod_has_all_members_asked_but_not_how_far_they_are() {
        pods = List.of(pods.getFirst(), pod("b", "replica", 2));
        observer.poll(jakarta);
        assertEquals(Set.of("status a", "config a"), Set.copyOf(asked));

        pods = List.of(pods.getFirst(), pod("b", "promoted", 2));
        observer.poll(jakarta);
        assertTrue(asked.contains("status b"), asked::toString);
    }

    @Test
    void a_primary_that_answers_no_more_is_seen_by_the_look_that_asks_it_and_waited_for_once() {
        patroni.answers = false;

        observer.poll(jakarta);

        assertEquals(1, Collections.frequency(asked, "status a"));
        assertTrue(asked.contains("status b"), asked::toString);
        assertTrue(jakarta.observation().running(Member.Role.PRIMARY).isEmpty());
    }

    @Test
    void all_members_are_asked_when_something_is_to_be_done() {
        observer.poll(jakarta);
        assertTrue(jakarta.schedule().onlyLeaderPolled());
        jakarta.schedule().hurry();
        clock.passes(Duration.ofMillis(1));

        observer.poll(jakarta);

        assertTrue(asked.contains("status b"), asked::toString);
        assertFalse(jakarta.schedule().onlyLeaderPolled());
    }

    /** Only what members said after the configuration was read proves that a standby city has no primary. */
    @Test
    void until_the_new_primary_is_seen_all_are_asked_at_once_and_again_where_a_standby_configuration_shows() {
        patroni.leading = Role.STANDBY_LEADER;
        observer.poll(jakarta);
        asked.clear();

        observer.poll(jakarta);
        assertEquals(1, Collections.frequency(asked, "status b"), asked::toString);

        patroni.standby =
                Optional.of(new StandbyCluster(Optional.of("10.0.0.2"), OptionalInt.empty(), Optional.empty()));
        asked.clear();
        observer.poll(jakarta);

        assertEquals(2, Collections.frequency(asked, "status b"), asked::toString);
        assertTrue(asked.lastIndexOf("status b") > asked.lastIndexOf("config b"), asked::toString);
        assertTrue(jakarta.observation().standsBy());
    }
}
