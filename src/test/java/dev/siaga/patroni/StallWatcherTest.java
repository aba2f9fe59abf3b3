package dev.siaga.patroni;

import static dev.siaga.estate.GivenEstate.BANDUNG;
import static dev.siaga.estate.GivenEstate.JAKARTA;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.adapter.agent.AgentClient;
import dev.siaga.adapter.agent.AgentStatus;
import dev.siaga.adapter.agent.DatabaseStatus;
import dev.siaga.adapter.patroni.PatroniIdentity;
import dev.siaga.adapter.patroni.Retention;
import dev.siaga.adapter.patroni.Role;
import dev.siaga.adapter.patroni.StandbyCluster;
import dev.siaga.adapter.wire.Fields;
import dev.siaga.estate.GivenEstate;
import dev.siaga.estate.LocalCity;
import dev.siaga.rules.failover.model.Divergence;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Stall;
import dev.siaga.rules.words.City;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The primary is in its 100th segment, and keeps WAL from the 90th on. The policy's {@code rto} is three minutes. */
class StallWatcherTest extends ObservedCity {
    private static final Duration EVERY = Duration.ofMinutes(1);
    private static final Lsn KEPT = segment(90);

    private Optional<Retention> retention = Optional.of(new Retention(Optional.of(KEPT), false));
    private City holder = JAKARTA;
    private String ofBandung =
            GivenEstate.beacon(BANDUNG, "STANDBY", segment(100).bytes());
    private Optional<Lsn> oldestFile = Optional.empty();

    private final PatroniAnnotations notes = new PatroniAnnotations(null) {
        @Override
        Optional<Retention> retention(LocalCity city, String leader) {
            asked.add("retention " + leader);
            return retention;
        }
    };

    private final AgentClient agents = new AgentClient(null, null) {
        @Override
        public DatabaseStatus database(Pod pod) throws IOException {
            long oldest =
                    oldestFile.orElseThrow(() -> new IOException("no answer")).bytes();
            return DatabaseStatus.parse(Fields.parse("{\"systemIdentifier\":\"1\",\"position\":%d,\"oldestWal\":%d}"
                    .formatted(patroni.position, oldest)
                    .getBytes(StandardCharsets.UTF_8)));
        }
    };

    private final StallWatcher watcher = new StallWatcher(patroni, members, notes, agents);

    @BeforeEach
    void jakarta_is_primary() {
        patroni.position = segment(100).bytes();
        jakarta.permitSeen(new Permit.Primary(1, clock.now().plus(Duration.ofDays(1))));
    }

    @Test
    void while_all_stream_nobody_is_asked() {
        assertEquals(List.of(), look(2));
        assertEquals(List.of(), asked);
    }

    @Test
    void a_replica_whose_wal_is_kept_is_only_told_of_and_only_after_the_rto() {
        patroni.stuck.put("b", KEPT);

        look(3);
        assertEquals(List.of(), degraded());

        assertEquals(Duration.ZERO, unkept(1));
        assertEquals(List.of("its member b receives no WAL"), degraded());

        patroni.stuck.clear();
        assertEquals(List.of(), look(1));
        assertEquals(List.of(), degraded());
    }

    @Test
    void the_time_without_kept_wal_counts_from_the_look_that_shows_it() {
        patroni.stuck.put("b", KEPT);
        look(5);
        retention = Optional.of(new Retention(Optional.of(segment(91)), false));

        assertEquals(Duration.ZERO, unkept(1));
        assertEquals(EVERY, unkept(1));
    }

    @Test
    void the_files_that_an_agent_lists_count_although_a_slot_stands_before_them() {
        pods.getFirst()
                .getSpec()
                .getInitContainers()
                .add(new ContainerBuilder().withName(AgentStatus.CONTAINER).build());
        patroni.stuck.put("b", KEPT);
        ofBandung = GivenEstate.beacon(BANDUNG, "STANDBY", KEPT.bytes());

        oldestFile = Optional.of(segment(91));
        assertEquals(EVERY, unkept(2));
        assertEquals(Optional.of(segment(91).bytes()), jakarta.findings().walFrom());

        retention = Optional.of(new Retention(Optional.of(segment(95)), false));
        oldestFile = Optional.of(KEPT);
        assertEquals(Duration.ZERO, unkept(2), "no slot holds the WAL, but it is still there");

        oldestFile = Optional.empty();
        assertEquals(Duration.ZERO, unkept(2), "the agent doesn't answer");
    }

    @Test
    void a_vain_try_is_no_end_of_a_stall_but_any_progress_is() {
        patroni.stuck.put("b", segment(10));
        look(1);
        patroni.stuckAs = Optional.of("streaming");
        assertEquals(EVERY.multipliedBy(2), unkept(2));

        patroni.stuckAs = Optional.empty();
        patroni.stuck.put("b", segment(11));
        assertEquals(Duration.ZERO, unkept(1));
    }

    @Test
    void one_that_waits_for_the_next_segment_of_an_archive_is_not_behind() {
        patroni.stuckAs = Optional.of("in archive recovery");
        patroni.stuck.put("b", segment(99));
        assertEquals(List.of(), look(1));

        patroni.stuck.put("b", segment(98));
        assertEquals(
                new Stall.Place("b", segment(98), "a", 1, Stall.Kind.RESTORES),
                look(1).getFirst().place());
    }

    @Test
    void no_time_counts_while_a_replay_is_paused_or_delayed_or_the_slots_are_unknown() {
        patroni.stuck.put("b", segment(10));
        patroni.replayPaused = true;
        assertEquals(Duration.ZERO, unkept(2));

        patroni.replayPaused = false;
        for (Optional<Retention> told : List.of(
                Optional.of(new Retention(Optional.of(KEPT), true)),
                Optional.of(new Retention(Optional.empty(), false)),
                Optional.<Retention>empty())) {
            retention = told;
            assertEquals(Duration.ZERO, unkept(2), told::toString);
        }
    }

    @Test
    void what_another_patroni_says_at_its_address_counts_for_nothing() {
        patroni.stuck.put("b", segment(10));
        look(1);
        patroni.others.put("b", new PatroniIdentity("4.1.5", "another-db", "b"));

        watcher.look(jakarta, GivenEstate.city(JAKARTA).getSpec());

        assertEquals(List.of(), jakarta.replication().stalls().stalls());
    }

    @Test
    void after_an_order_to_clone_it_the_time_begins_again_and_the_clone_is_counted() {
        patroni.stuck.put("b", segment(10));
        look(4);

        jakarta.replication().stalls().cloned("b");

        assertEquals(List.of(), jakarta.replication().stalls().stalls());
        assertEquals(
                List.of(new Stall(
                        new Stall.Place("b", segment(10), "a", 1, Stall.Kind.RUNS), Duration.ZERO, Duration.ZERO, 1)),
                look(1));
        jakarta.permitSeen(new Permit.Primary(2, clock.now().plus(Duration.ofDays(1))));
        assertEquals(0, look(1).getFirst().clones());
    }

    @Test
    void the_primary_tells_what_it_keeps_while_another_city_is_behind() {
        look(1);
        assertEquals(Optional.empty(), jakarta.findings().walFrom());

        ofBandung = GivenEstate.beacon(BANDUNG, "STANDBY", segment(98).bytes());
        look(1);
        assertEquals(Optional.of(KEPT.bytes()), jakarta.findings().walFrom());
    }

    @Test
    void a_standby_leader_goes_by_what_the_primary_tells_while_that_database_is_reached() {
        standsBy(keeps(KEPT));
        jakarta.peers().told(BANDUNG, clock.nanoTime(), Optional.empty());
        assertEquals(Duration.ZERO, unkept(2));

        jakarta.peers().told(BANDUNG, clock.nanoTime(), Optional.of(Duration.ofMillis(5)));
        assertEquals(EVERY.multipliedBy(4), unkept(5));
        assertEquals(List.of(), degraded(), "the city's lag tells of it");

        jakarta.permitSeen(new Permit.Recloning(1, clock.now()));
        assertEquals(EVERY.multipliedBy(4), unkept(1), "it stays the reason for the clone");
    }

    @Test
    void a_primary_of_an_earlier_version_tells_nothing_so_no_time_counts() {
        standsBy("");
        jakarta.peers().told(BANDUNG, clock.nanoTime(), Optional.of(Duration.ofMillis(5)));

        assertEquals(Duration.ZERO, unkept(5));
    }

    @ParameterizedTest
    @CsvSource({"11, 1, , 1", "10, 1, , 0", "11, 0, , 0", "11, 1, in archive recovery, 0"})
    void a_start_after_a_rewind_is_a_stall_if_the_wal_was_removed_by_then_and_no_archive_may_have_it(
            long kept, long ownBytes, String fed, int stalls) {
        patroni.stuckAs = Optional.ofNullable(fed);
        turns(kept, ownBytes);
        patroni.state = "starting";
        look(1);

        standsBy(keeps(KEPT));

        assertEquals(stalls, look(2).size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"running", "creating replica"})
    void once_the_city_has_got_through_its_rewind_or_is_cloned_a_long_start_is_no_stall(String state) {
        turns(11, 1);
        patroni.stuck.clear();
        patroni.position = segment(100).bytes();
        patroni.state = state;
        look(1);

        patroni.state = "starting";

        assertEquals(List.of(), look(2));
    }

    /** The estate's log left Jakarta's in the 10th segment. */
    private void turns(long kept, long ownBytes) {
        standsBy(keeps(segment(kept)));
        jakarta.peers().told(BANDUNG, clock.nanoTime(), Optional.of(Duration.ofMillis(5)));
        Lsn end = new Lsn(segment(10).bytes() + ownBytes);
        patroni.stuck.putAll(Map.of("a", end, "b", end));
        look(1);
        jakarta.replication().stalls().turns(new Divergence(1, segment(10), end, end, Optional.empty()));
    }

    private static String keeps(Lsn from) {
        return ",\"watch\":{\"walFrom\":%d}".formatted(from.bytes());
    }

    private void standsBy(String told) {
        holder = BANDUNG;
        ofBandung = GivenEstate.beacon(BANDUNG, "PRIMARY", segment(100).bytes()).replaceFirst("}$", told + "}");
        jakarta.permitSeen(new Permit.Standby(1));
        patroni.leading = Role.STANDBY_LEADER;
        patroni.standby =
                Optional.of(new StandbyCluster(Optional.of("10.0.0.1"), OptionalInt.empty(), Optional.empty()));
        patroni.position = segment(10).bytes();
    }

    private List<Stall> look(int times) {
        for (int i = 0; i < times; i++) {
            clock.passes(EVERY);
            GivenEstate.hears(
                    jakarta,
                    Map.of(
                            "holder", GivenEstate.holder(holder, 1),
                            "epoch", GivenEstate.epoch(holder, 1),
                            "cities/bandung", ofBandung));
            observer.poll(jakarta);
            asked.clear();
            watcher.look(jakarta, GivenEstate.city(JAKARTA).getSpec());
        }
        return jakarta.replication().stalls().stalls();
    }

    private Duration unkept(int looks) {
        List<Stall> stalls = look(looks);
        assertEquals(1, stalls.size(), stalls::toString);
        return stalls.getFirst().unkept();
    }

    private List<String> degraded() {
        return jakarta.health().standing().degraded();
    }

    private static Lsn segment(long number) {
        return new Lsn(number * Retention.SEGMENT);
    }
}
