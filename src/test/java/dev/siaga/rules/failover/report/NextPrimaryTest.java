package dev.siaga.rules.failover.report;

import static dev.siaga.rules.failover.Given.BANDUNG;
import static dev.siaga.rules.failover.Given.JAKARTA;
import static dev.siaga.rules.failover.Given.NOW;
import static dev.siaga.rules.failover.Given.SURABAYA;
import static dev.siaga.rules.failover.Given.in;
import static dev.siaga.rules.failover.model.Member.Role.PRIMARY;
import static dev.siaga.rules.failover.model.Member.Role.PROMOTING;
import static dev.siaga.rules.failover.model.Member.Role.REPLICA;
import static dev.siaga.rules.failover.model.Member.Role.STANDBY_LEADER;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.rules.failover.Given;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.words.City;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NextPrimaryTest {
    private static final Duration JUST = Duration.ofSeconds(1);

    @Test
    void the_old_city_and_the_third_one_know_the_winner_until_it_writes() {
        assertEquals(Optional.of(SURABAYA), elsewhere(wonBySurabaya(JAKARTA)));
        assertEquals(Optional.of(SURABAYA), elsewhere(wonBySurabaya(BANDUNG)));
        assertEquals(
                Optional.empty(),
                elsewhere(wonBySurabaya(BANDUNG).heartbeat(Given.heartbeat(SURABAYA, Heartbeat.Role.PRIMARY, 1000))));
    }

    @Test
    void a_winner_that_is_silent_or_takes_too_long_is_not_about_to_write() {
        assertEquals(Optional.empty(), elsewhere(wonBySurabaya(BANDUNG).without(SURABAYA)));
        assertEquals(Optional.empty(), elsewhere(wonBySurabaya(BANDUNG).heldFor(Duration.ofSeconds(10))));
    }

    @Test
    void without_a_holder_or_a_quorum_nobody_is_next() {
        assertEquals(Optional.empty(), elsewhere(wonBySurabaya(BANDUNG).holderGone(JUST)));
        assertEquals(Optional.empty(), elsewhere(wonBySurabaya(BANDUNG).quorumLost()));
        assertEquals(Optional.empty(), here(wonBySurabaya(SURABAYA).quorumLost(), PROMOTING));
    }

    @Test
    void the_winner_waits_until_patroni_has_chosen_a_member() {
        assertEquals(Optional.empty(), elsewhere(wonBySurabaya(SURABAYA)));
        assertEquals(Optional.empty(), here(wonBySurabaya(SURABAYA), REPLICA, STANDBY_LEADER));
        assertEquals(Optional.of("member-1"), here(wonBySurabaya(SURABAYA), REPLICA, PROMOTING));
    }

    @Test
    void a_promotion_counts_neither_without_primacy_nor_beside_a_primary() {
        assertEquals(Optional.empty(), here(wonBySurabaya(JAKARTA), PROMOTING));
        assertEquals(Optional.empty(), here(wonBySurabaya(SURABAYA), PROMOTING, PRIMARY));
    }

    @Test
    void the_target_of_a_switchover_is_next_only_when_the_old_primary_has_stopped() {
        assertEquals(Optional.empty(), target(in(JAKARTA).handover(BANDUNG, JUST)));
        assertEquals(
                Optional.of(BANDUNG),
                target(in(JAKARTA).handover(BANDUNG, JUST).observation(Given.standbyOf(BANDUNG))));
        assertEquals(Optional.empty(), target(in(JAKARTA).observation(Given.standbyOf(BANDUNG))));

        assertEquals(Optional.empty(), target(toldByJakarta(Heartbeat.Role.PRIMARY)));
        assertEquals(Optional.of(BANDUNG), target(toldByJakarta(Heartbeat.Role.STANDBY)));
        assertEquals(
                Optional.empty(), target(toldByJakarta(Heartbeat.Role.STANDBY).holderGone(JUST)), "that is a failover");
    }

    private static Given toldByJakarta(Heartbeat.Role role) {
        return in(SURABAYA).handover(BANDUNG, JUST).heartbeat(Given.heartbeat(JAKARTA, role, 1000));
    }

    private static Optional<City> target(Given given) {
        return NextPrimary.target(given.snapshot());
    }

    private static Given wonBySurabaya(City seenIn) {
        return in(seenIn).holder(SURABAYA, 2).heldFor(JUST);
    }

    private static Optional<City> elsewhere(Given given) {
        return NextPrimary.elsewhere(given.snapshot());
    }

    private static Optional<String> here(Given given, Member.Role... members) {
        Observation seen = Given.observed(NOW, Optional.empty(), Duration.ZERO, members);
        return NextPrimary.here(given.observation(seen).snapshot()).map(Member::name);
    }
}
