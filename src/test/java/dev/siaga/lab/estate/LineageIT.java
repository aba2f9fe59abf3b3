package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.api.v1alpha1.FailoverPolicyStatus;
import dev.siaga.lab.City;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What becomes of a log that only the old primary has: counted, rewound, cloned anew, and never mixed with the estate's. */
@Tag("slow")
class LineageIT extends FaultScenario {
    @Test
    @Order(1)
    @Fault("diverged")
    void what_only_the_old_primary_had_is_counted_before_it_is_rewound() throws Exception {
        var claims = claims(old());
        lab().cutOff(old().name());
        takenOver("diverged");

        lab().healAll();
        running().settle();

        var move = lastMove();
        var diverged = move.divergedBytes();
        assertTrue(diverged != null && diverged > 0, move::toString);
        var from = Instant.parse(move.divergedFrom());
        var until = Instant.parse(move.divergedUntil());
        assertTrue(from.isBefore(until) && until.isAfter(begun()), move::toString);
        assertEquals(claims, claims(old()), "rewound, not cloned anew");
        running().awaitSameRows(PATIENCE);
        running()
                .judges()
                .tell("diverged bytes=%d seconds=%.1f"
                        .formatted(diverged, Duration.between(from, until).toMillis() / 1000.0));
    }

    @Test
    @Order(2)
    @Fault("equal-timelines")
    void a_fork_with_an_equal_timeline_number_is_cloned_anew() throws Exception {
        var claims = claims(old());
        promoteApart();

        var primary = takenOver("equal-timelines");
        running()
                .until(
                        "two forks with one number",
                        PATIENCE,
                        () -> timeline(old()) == timeline(primary) && timeline(primary) > 1);
        lab().healAll();
        running().settle();

        var anew = claims(old());
        assertTrue(claims.stream().noneMatch(anew::contains), "every claim of " + old() + " was made anew");
        // It is exact only if the operator saw where the old city's own timeline began.
        assertFalse(
                lastMove().divergedBytes() == null && lastMove().lostBytesAtLeast() == null,
                () -> lastMove().toString());
        running().awaitSameRows(PATIENCE);
    }

    @Test
    @Order(3)
    @Fault("back-to-back")
    void two_failovers_back_to_back_leave_every_city_with_the_same_rows() throws Exception {
        // So long a city waits for members that were being rewound to a primary that is gone.
        patchPolicy("{\"rto\": \"30s\"}");
        var first = old();
        lab().cutOff(first.name());
        var second = takenOver("back-to-back-1");
        next(first, second);

        var primary = running().settle();
        assertTrue(running().policies().epoch() >= epochBefore() + 2);
        running().awaitSameRows(PATIENCE);
        running().judges().tell("back-to-back moves=2 primary=" + primary);
    }

    @Test
    @Order(4)
    @Fault("unrewindable")
    void a_city_that_cannot_be_rewound_is_cloned_anew() throws Exception {
        administer(
                "REVOKE EXECUTE ON FUNCTION pg_catalog.pg_read_binary_file(text, bigint, bigint, boolean) FROM rewinder");
        awaitEverywhereReplayed();
        lab().cutOff(old().name());
        var primary = takenOver("unrewindable");

        lab().healAll();
        assertEquals(primary, running().settle());

        running().awaitSameRows(PATIENCE);
        administer(
                "GRANT EXECUTE ON FUNCTION pg_catalog.pg_read_binary_file(text, bigint, bigint, boolean) TO rewinder");
    }

    /** Once one city's quorum member is back, and the last one follows, the next is cut off. Returns who took over. */
    private City next(City returning, City dying) {
        lab().healAll();
        running().until("a quorum of three", PATIENCE, () -> lab().quorum().isHealthy(returning.name()));
        var last = RunningEstate.except(returning, dying).getFirst();
        running()
                .until(
                        last + " to follow",
                        PATIENCE,
                        () -> running().estate().role(last).equals("standby, streaming"));
        var fault = Instant.now();
        lab().cutOff(dying.name());
        running().awaitRecovery(fault, last, PATIENCE);
        running()
                .until(
                        "one primary",
                        PATIENCE,
                        () -> running().estate().primary().isPresent());
        var primary = running().estate().awaitPrimary().city();
        assertNotEquals(dying, primary);
        return primary;
    }

    /**
     * The old city's own Patroni moves its lead from one member to the other, and in the instant when the first has stopped, the city is cut
     * off: it promotes the second with the very timeline number that another city is about to use.
     */
    private void promoteApart() {
        for (var tries = 1; !promotedApart(); tries++) {
            assertTrue(tries < 5, "the others always followed before the cut");
            lab().healAll();
            running().settle();
        }
    }

    private boolean promotedApart() {
        faultBegins();
        var begun = Instant.now();
        var members = running().estate().members(old());
        var leader = running().estate().awaitPrimary();
        var replica = members.stream().filter(member -> !member.equals(leader)).findFirst();
        var moved = CompletableFuture.runAsync(() -> switchOver(leader, replica.orElseThrow()));
        while (leader.status().isPrimary() && Instant.now().isBefore(begun.plusSeconds(20))) {
            Thread.onSpinWait();
        }
        lab().cutOff(old().name());
        moved.join();
        return others().stream()
                .allMatch(city ->
                        running().judges().journal(city).recoveryAfter(begun).isEmpty());
    }

    private static void switchOver(DatabaseMember leader, DatabaseMember replica) {
        try {
            PatroniRest.switchover(leader, replica.pod());
        } catch (IOException answeredOtherwise) {
            // what became of it is seen at the members
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private long timeline(City city) {
        return running().estate().members(city).stream()
                .mapToLong(member -> member.status().timeline())
                .max()
                .orElse(0);
    }

    private FailoverPolicyStatus.Move lastMove() {
        return History.moves(status(old())).getFirst();
    }

    private Set<String> claims(City city) {
        return lab()
                .city(city.name())
                .client()
                .persistentVolumeClaims()
                .inNamespace(Estate.NAMESPACE)
                .list()
                .getItems()
                .stream()
                .map(claim -> claim.getMetadata().getUid())
                .collect(Collectors.toSet());
    }

    /** In the database that a rewind connects to: what a role may do with the system's functions is said in each. */
    private void administer(String statement) throws SQLException {
        Superuser.run(running().estate().awaitPrimary(), "postgres", statement);
    }

    private void awaitEverywhereReplayed() {
        running().awaitWrites(City.ALL, PATIENCE);
        running().awaitSameRows(PATIENCE);
    }
}
