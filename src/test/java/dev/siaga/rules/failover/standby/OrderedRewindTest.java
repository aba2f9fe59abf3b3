package dev.siaga.rules.failover.standby;

import static dev.siaga.rules.failover.Given.BANDUNG;
import static dev.siaga.rules.failover.Returning.running;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.siaga.adapter.cloudnativepg.CloudNativePgTraits;
import dev.siaga.rules.failover.FailoverDecider;
import dev.siaga.rules.failover.Given;
import dev.siaga.rules.failover.Returning;
import dev.siaga.rules.failover.model.Discard;
import dev.siaga.rules.failover.model.DiscardPolicy;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.model.Storage;
import dev.siaga.rules.failover.model.TimelineHistory;
import dev.siaga.simulation.Altered;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Jakarta returns as {@code Returning} says, with an engine that doesn't rewind by itself. */
class OrderedRewindTest {
    @Test
    void an_old_primary_with_wal_of_its_own_follows_and_is_rewound() {
        Snapshot s = returning(running(1, 1300)).snapshot();

        assertInstanceOf(FailoverDecision.Follow.class, FailoverDecider.decide(s));
        assertEquals(List.of(running(1, 1300)), Discard.toRewindOnOrder(s));
    }

    @Test
    void that_passes_the_gate() {
        Snapshot s = new Altered(returning(running(1, 1300)).snapshot())
                .with(new DiscardPolicy(DiscardPolicy.Mode.ASK, Optional.empty()))
                .snapshot();

        var waiting = assertInstanceOf(FailoverDecision.AwaitDiscard.class, FailoverDecider.decide(s));
        assertEquals(Reason.AWAITING_APPROVAL, waiting.reason());
        assertEquals(Discard.Kind.REWIND, waiting.discard().kind());
    }

    @Test
    void no_member_is_stopped_that_may_be_able_to_follow() {
        Member unreplayed = ((Member.Running) running(1, 1300)).unreplayed(300);

        for (Member member : List.of(running(1, 1000), running(2, 1300), running(0, 1300), unreplayed)) {
            assertEquals(List.of(), Discard.toRewindOnOrder(returning(member).snapshot()), member::toString);
        }
    }

    @Test
    void a_timeline_with_the_number_of_the_new_primarys_is_cloned() {
        Returning.reclones(returning(running(2, 1500)));
    }

    @Test
    void so_is_a_city_that_a_switchover_has_turned_to_the_new_primary() {
        var turned = new TimelineHistory.Win(2, Optional.of(BANDUNG), 1, new Lsn(1000), false, Optional.of(BANDUNG));

        Returning.reclones(returning(running(1, 1300))
                .record(Returning.of(TimelineHistory.UNKNOWN
                        .won(turned)
                        .with(new TimelineHistory.Branch(2, new Lsn(1000), 2, false)))));
    }

    @Test
    void and_one_whose_agents_can_not_rewind() {
        Given city = returning(running(1, 1300));

        assertInstanceOf(FailoverDecision.Reclone.class, refusing(Discard.Kind.REWIND, city));
        assertInstanceOf(
                FailoverDecision.Reclone.class,
                refusing(
                        Discard.Kind.REWIND,
                        city.record(Returning.branched(new TimelineHistory.Branch(2, new Lsn(1000), 2, true)))
                                .permit(new Permit.Standby(1))));
    }

    @Test
    void a_rewind_that_waits_for_a_copy_gives_way_to_a_clone_that_has_one() {
        var waits = new Member.Stopped(
                "a", Member.State.STARTING, "starting", Optional.of(Member.Role.STANDBY_LEADER), false);
        Given city =
                Returning.following(waits).runBy(CloudNativePgTraits.TRAITS).permit(new Permit.Standby(2));

        assertInstanceOf(FailoverDecision.AllowRewind.class, refusing(Discard.Kind.REINITIALIZE, city));
        assertInstanceOf(FailoverDecision.Reclone.class, refusing(Discard.Kind.REWIND_WITHOUT_COPY, city));
    }

    private static FailoverDecision refusing(Discard.Kind kind, Given city) {
        Snapshot s = city.snapshot();
        var inspections = new HashMap<>(s.storage().inspections());
        inspections.put(kind, new Storage.Inspection(List.of(), List.of(), Optional.of("no"), Storage.Copy.ASSURED));
        var waiting = List.of(new Storage.WaitingRewind("a", "a-1", "no room", Optional.empty(), false));
        return FailoverDecider.decide(
                new Altered(s).with(new Storage(inspections, waiting)).snapshot());
    }

    /** It has been made a standby already, of a city that isn't the primary. */
    private static Given returning(Member member) {
        return Returning.with(Optional.of(Given.SURABAYA), member).runBy(CloudNativePgTraits.TRAITS);
    }
}
