package dev.siaga.primacy;

import static dev.siaga.estate.GivenEstate.BANDUNG;
import static dev.siaga.estate.GivenEstate.SURABAYA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.siaga.api.v1alpha1.FailoverPolicyStatus.Replication;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.GivenEstate;
import dev.siaga.estate.SynchronousEstate;
import dev.siaga.operator.Conditions;
import dev.siaga.operator.OperatorClock;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.simulation.Altered;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** As Jakarta tells it, with the primary in Bandung. */
class ReplicationStatusTest {
    private static final String COUNTS = "\"receipts\":{\"waits\":true,\"suspicions\":0,\"suspected\":false}";
    private static final String RECEIVES = "\"leader\":\"surabaya-0\",\"watch\":{\"streaming\":true}";

    private final EstateState synchronous = SynchronousEstate.on(OperatorClock.SYSTEM);

    @Test
    void an_estate_in_step_tells_what_each_commit_waits() {
        hear(synchronous, COUNTS, RECEIVES, 12_345);

        assertEquals("True InStep", words(synchronous));
        assertEquals(new Replication("Synchronous", List.of("surabaya"), "12ms"), told(synchronous, Optional.empty()));
    }

    @Test
    void a_way_that_takes_a_little_longer_is_not_told_anew() {
        hear(synchronous, COUNTS, RECEIVES, 12_345);
        var before = new Replication("Synchronous", List.of("surabaya"), "10ms");

        assertEquals("10ms", told(synchronous, Optional.of(before)).commitWait());
        hear(synchronous, COUNTS, RECEIVES, 20_000);
        assertEquals("20ms", told(synchronous, Optional.of(before)).commitWait());
    }

    @Test
    void one_whose_commits_wait_for_cities_that_receive_nothing_says_whom_to_bring_back() {
        hear(synchronous, COUNTS, "\"leader\":\"surabaya-0\",\"watch\":{\"streaming\":false}", 12_345);

        assertEquals("False TooFewCities", words(synchronous));
        assertNull(told(synchronous, Optional.empty()).commitWait());
    }

    @Test
    void members_of_one_name_in_two_cities_and_makers_that_undo_it_are_named() {
        hear(synchronous, COUNTS, "\"leader\":\"bandung-0\",\"watch\":{\"streaming\":true}", 12_345);
        assertEquals("False MembersAlike", words(synchronous));

        hear(synchronous, COUNTS, "\"watch\":{\"streaming\":true,\"maker\":\"Percona\"}", 12_345);
        assertEquals("False MakerUndoes", words(synchronous));
    }

    /** With one manifest in every city, each may be led by another of its members. */
    @Test
    void a_member_here_with_the_name_of_another_city_s_leader_is_named_unless_the_estate_is_in_step() {
        Member.Running member = GivenEstate.runs(Member.Role.REPLICA);
        String alike = RECEIVES.replace("surabaya-0", member.name());

        hear(synchronous, "\"retired\":false", alike, 12_345);
        assertEquals("False ComingInStep", words(synchronous));
        assertEquals("False MembersAlike", words(synchronous, seen(synchronous, member)));

        hear(synchronous, COUNTS, alike, 12_345);
        assertEquals("True InStep", words(synchronous, seen(synchronous, member)));
    }

    @Test
    void a_name_that_is_written_down_for_two_cities_is_told_in_every_city_and_commits_still_wait() {
        String both = ",\"members\":{\"jakarta\":[\"surabaya-0\"],\"surabaya\":[\"surabaya-0\"]}}";
        hear(synchronous, COUNTS.replace("}", both), RECEIVES, 12_345);

        assertEquals("False MembersAlike", words(synchronous));
        assertEquals(new Replication("Synchronous", List.of("surabaya"), "12ms"), told(synchronous, Optional.empty()));
    }

    @Test
    void before_anybody_knows_the_primary_nothing_is_promised() {
        assertEquals("Unknown QuorumUnreachable", words(synchronous));

        GivenEstate.hears(synchronous, Map.of());
        assertEquals("Unknown NotGuarded", words(synchronous));
    }

    @Test
    void an_estate_whose_commits_wait_for_nobody_has_no_condition() {
        EstateState estate = GivenEstate.at(OperatorClock.SYSTEM);
        hear(estate, "\"retired\":false", RECEIVES, 12_345);

        assertEquals("none", words(estate));
        assertEquals(new Replication("Asynchronous", null, null), told(estate, Optional.empty()));
    }

    private static void hear(EstateState estate, String ofEpoch, String ofSurabaya, int wayMicros) {
        GivenEstate.hears(
                estate,
                Map.of(
                        "epoch", with(GivenEstate.epoch(BANDUNG, 1), ofEpoch),
                        "cities/surabaya",
                                with(
                                        GivenEstate.beacon(SURABAYA, "STANDBY", 90),
                                        ofSurabaya.replace(
                                                "\"watch\":{",
                                                "\"watch\":{\"wayMicros\":{\"bandung\":%d,\"jakarta\":null},"
                                                        .formatted(wayMicros))),
                        "cities/bandung",
                                with(
                                        GivenEstate.beacon(BANDUNG, "PRIMARY", 100),
                                        "\"leader\":\"bandung-0\",\"watch\":{\"wayMicros\":{\"jakarta\":null,\"surabaya\":null}}")));
    }

    private static String with(String document, String more) {
        return document.substring(0, document.length() - 1) + "," + more + "}";
    }

    private static Replication told(EstateState estate, Optional<Replication> before) {
        return ReplicationStatus.of(estate, seen(estate)).orElseThrow().told(before);
    }

    private static String words(EstateState estate) {
        return words(estate, seen(estate));
    }

    private static String words(EstateState estate, Snapshot seen) {
        Optional<Condition> condition =
                ReplicationStatus.condition(new Conditions(null, 1L), ReplicationStatus.of(estate, seen), seen);
        return condition.map(c -> c.getStatus() + " " + c.getReason()).orElse("none");
    }

    private static Snapshot seen(EstateState estate, Member member) {
        Snapshot seen = seen(estate);
        return new Altered(seen)
                .with(GivenEstate.look(seen.now(), true, member))
                .snapshot();
    }

    private static Snapshot seen(EstateState estate) {
        return estate.snapshot(estate.clock().now());
    }
}
