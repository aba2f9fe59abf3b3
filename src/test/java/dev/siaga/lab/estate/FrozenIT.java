package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.lab.City;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Members that freeze while their operator lives. A frozen Patroni gives nothing up, so its kubelet ends it, or the
 * operator does where a Pod has no liveness probe. {@link AgentFenceIT} has the cases without an operator.
 */
@Tag("slow")
class FrozenIT extends FaultScenario {
    /** By then their kubelet has ended them, and without their operator the lease and the fence grace are over. */
    private static final Duration LONG = Duration.ofSeconds(25);

    private static final String PROBE = "/spec/template/spec/containers/0/livenessProbe";

    private FenceWatch fences;
    private int restarts;

    @BeforeEach
    void watch() {
        fences = new FenceWatch(running());
        restarts = fences.restarts(old());
    }

    @Test
    @Order(1)
    @Fault("frozen-for-a-moment")
    void members_that_are_frozen_for_a_moment_are_left_alone() {
        members().forEach(this::freeze);
        running().until("a moment to pass", PATIENCE, () -> passed(Duration.ofSeconds(3)));
        members().forEach(this::wake);

        running().awaitWrites(City.ALL, PATIENCE);
        assertEquals(restarts, fences.restarts(old()));
        assertNothingMoved();
        tell("frozen-for-a-moment");
    }

    @Test
    @Order(2)
    @Fault("frozen-members")
    void members_that_stay_frozen_are_ended_by_their_kubelets_and_their_city_goes_on() {
        assertTrue(fences.is(old(), "FreezeCovered", "True"));
        members().forEach(this::freeze);

        awaitEnded(members().size());
        running().until("a while to pass", PATIENCE, () -> passed(LONG));
        members().forEach(this::wake);

        assertAtMostOneMove("frozen-members");
    }

    @Test
    @Order(3)
    @Fault("frozen-patroni")
    void a_frozen_patroni_whose_database_runs_on_is_ended_by_its_kubelet() {
        var leader = running().estate().awaitPrimary();
        freezePatroni(leader);

        awaitEnded(1);
        running().until("a while to pass", PATIENCE, () -> passed(LONG));
        wake(leader);

        assertAtMostOneMove("frozen-patroni");
    }

    @Test
    @Order(4)
    @Fault("frozen-members-expelled")
    void members_without_a_probe_are_removed_by_the_operator_before_their_city_gives_primacy_up() {
        var city = old();
        var at = new PlacedCity(running(), city);
        at.changeMembers("[{\"op\": \"remove\", \"path\": \"%s\"}]".formatted(PROBE));
        giveUpSoon();
        var frozen = members();
        faultBegins();
        frozen.forEach(this::freeze);

        var primary = takenOver("frozen-members-expelled");

        frozen.forEach(this::wake);
        assertEquals(primary, running().settle(), "the city that was frozen becomes standby");
        at.changeMembers(
                "[{\"op\": \"add\", \"path\": \"%s\", \"value\": {\"httpGet\": {\"path\": \"/liveness\", \"port\": \"patroni\"}, \"periodSeconds\": 1, \"timeoutSeconds\": 2, \"failureThreshold\": 3, \"terminationGracePeriodSeconds\": 1}}]"
                        .formatted(PROBE));
    }

    private List<DatabaseMember> members() {
        return running().estate().members(old());
    }

    private boolean passed(Duration time) {
        return Instant.now().isAfter(begun().plus(time));
    }

    private void freeze(DatabaseMember member) {
        lab().stopPod(member.city().name(), Estate.NAMESPACE, member.pod());
    }

    private void freezePatroni(DatabaseMember member) {
        lab().stopProgram(member.city().name(), Estate.NAMESPACE, member.pod(), "patroni");
    }

    /** Whatever of it nobody has ended meanwhile goes on where it stopped. */
    private void wake(DatabaseMember member) {
        lab().continuePod(member.city().name(), Estate.NAMESPACE, member.pod());
    }

    private void awaitEnded(int members) {
        running()
                .until(
                        "the kubelets to end what is frozen",
                        PATIENCE,
                        () -> fences.restarts(old()) >= restarts + members);
        System.out.printf(
                "RESULT name=frozen-ended members=%d within_s=%.1f%n",
                members, Duration.between(begun(), Instant.now()).toMillis() / 1000.0);
    }

    /** A city whose members come back too late for the policy's patience gives primacy up; that is a clean move. */
    private void assertAtMostOneMove(String scenario) {
        var settled = running().settle();
        running().awaitWrites(City.ALL, PATIENCE);
        var moves = running().policies().epoch() - epochBefore();
        System.out.printf(
                "RESULT name=%s outage_s=%.1f moves=%d dual_writer_ms=%d primary=%s%n",
                scenario,
                running().judges().journal(old()).since(begun()).longestOutage().toMillis() / 1000.0,
                moves,
                running().judges().probe().dualWriterMillis(),
                settled);
        assertTrue(moves <= 1, () -> "it moved " + moves + " times");
    }
}
