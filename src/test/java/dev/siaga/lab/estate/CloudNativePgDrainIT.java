package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.siaga.lab.City;
import dev.siaga.lab.Layout;
import dev.siaga.lab.maker.CloudNativePg;
import dev.siaga.lab.maker.Maker;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each way in which CloudNativePG gets a new primary stops writes once. */
@Tag("slow")
class CloudNativePgDrainIT extends FaultScenario {
    /** Three cities saturate two cores, and the outage would then be mostly a wait for CPU time. */
    @Override
    Layout layout() {
        return Layout.TWO.withOperators(1).withDefaultPolicy();
    }

    @Override
    Maker maker() {
        return Maker.named("cloudnativepg");
    }

    @Test
    @Order(1)
    @Fault("cloudnativepg-drain")
    void a_drain_keeps_a_synchronous_primary_in_its_city() throws Exception {
        running().commitsWait(true);
        drain("cloudnativepg-drain");
    }

    /** As {@code kubectl cnpg promote} and an update with {@code primaryUpdateMethod: switchover} do. */
    @Test
    @Order(2)
    @Fault("cloudnativepg-promote")
    void a_promotion_inside_the_city_is_not_undone() throws Exception {
        running().commitsWait(true);
        var replica = running().estate().replica(old()).pod();
        var struck = Instant.now();

        lab().kubectl(old().name())
                .require(
                        "patch",
                        "--namespace=" + Estate.NAMESPACE,
                        cluster(old()),
                        "--subresource=status",
                        "--type=merge",
                        "--patch={\"status\": {\"targetPrimary\": \"%s\"}}".formatted(replica));
        awaitSteps(struck, old());
        assertEquals(old(), running().settle());

        assertEquals(replica, running().estate().awaitPrimary().pod());
        assertOneStop("cloudnativepg-promote", struck, old());
        assertEquals(List.of(), lost());
    }

    @Test
    @Order(3)
    @Fault("cloudnativepg-switchover-steps-synchronous")
    void a_synchronous_switchover_restarts_no_new_primary() throws Exception {
        running().commitsWait(true);
        switchOver("cloudnativepg-switchover-steps-synchronous");
    }

    @Test
    @Order(4)
    @Fault("cloudnativepg-switchover-steps")
    void a_switchover_restarts_no_new_primary() throws Exception {
        running().commitsWait(false);
        switchOver("cloudnativepg-switchover-steps");
    }

    @Test
    @Order(5)
    @Fault("cloudnativepg-drain-asynchronous")
    void a_drain_keeps_an_asynchronous_primary_in_its_city() throws Exception {
        running().commitsWait(false);
        drain("cloudnativepg-drain-asynchronous");
        assertNothingMoved();
    }

    /** The old primary loses its API server. It streams until it is stopped, so the estate is soon whole again. */
    @Test
    @Order(6)
    @Fault("cloudnativepg-failover-steps")
    void a_failover_restarts_no_new_primary() throws Exception {
        running().commitsWait(false);
        var target = others().getFirst();
        var struck = Instant.now();

        lab().stopApiServer(old().name());
        try {
            awaitSteps(struck, target);
        } finally {
            lab().startApiServer(old().name());
        }
        awaitRestartsOver(target);

        // An asynchronous failover may lose the last rows.
        assertOneStop("cloudnativepg-failover-steps", struck, target);
    }

    private void switchOver(String name) throws Exception {
        var target = others().getFirst();
        var asked = Instant.now();

        running().policies().askToMove(target, name);
        awaitSteps(asked, target);
        awaitRestartsOver(target);

        running().policies().withdrawMove();
        assertOneStop(name, asked, target);
        assertEquals(List.of(), lost());
    }

    private static String cluster(City city) {
        return "clusters.postgresql.cnpg.io/" + CloudNativePg.cluster(city);
    }

    /** It evicts only the instance: the lab has one replica of Siaga, whose eviction would be an outage of its own. */
    private void drain(String name) throws Exception {
        var primary = running().estate().awaitPrimary();
        var node = client(old())
                .pods()
                .inNamespace(Estate.NAMESPACE)
                .withName(primary.pod())
                .get()
                .getSpec()
                .getNodeName();
        var kubectl = lab().kubectl(old().name());
        var struck = Instant.now();

        try {
            kubectl.require(
                    "drain",
                    node,
                    "--delete-emptydir-data",
                    "--pod-selector=cnpg.io/podRole=instance",
                    "--timeout=50s");
            awaitSteps(struck, old());
            assertNotEquals(primary.pod(), running().estate().awaitPrimary().pod());
        } finally {
            kubectl.require("uncordon", node);
        }
        assertEquals(old(), running().settle());

        assertOneStop(name, struck, old());
        assertEquals(List.of(), lost());
        assertEquals(0, moves(), "moves to another city");
    }

    private void awaitSteps(Instant since, City writer) throws IOException {
        var recovery = running().awaitRecovery(since, writer, Duration.ofSeconds(70));
        MoveSteps.of(lab().logs(), since, Map.of(writer.name(), recovery))
                .forEach(step -> System.out.println("  STEP " + step));
    }

    /** CloudNativePG restarts the replicas first, and calls the Cluster healthy when no instance needs that any more. */
    private void awaitRestartsOver(City city) {
        running().until("the replica of " + city + " to be restarted", PATIENCE, () -> replicaIsRestarted(city));
        lab().kubectl(city.name())
                .require(
                        "wait",
                        "--namespace=" + Estate.NAMESPACE,
                        cluster(city),
                        "--for=jsonpath={.status.phase}=Cluster in healthy state",
                        "--timeout=50s");
    }

    private boolean replicaIsRestarted(City city) {
        return running().estate().members(city).stream().anyMatch(member -> {
            try {
                return Superuser.askBriefly(member, "SHOW archive_mode").equals("on");
            } catch (SQLException _) {
                return false;
            }
        });
    }

    private void assertOneStop(String name, Instant since, City writer) throws SQLException {
        running().awaitWrites(List.of(writer), PATIENCE);
        var journal = running().judges().journal(writer).since(begun().minusSeconds(1));
        var commits = journal.commits();
        var stops = IntStream.range(1, commits.size())
                .filter(at -> commits.get(at).isAfter(since))
                .filter(at -> commits.get(at).isAfter(commits.get(at - 1).plusSeconds(1)))
                .mapToObj(at -> journal.outage(commits.get(at - 1), commits.get(at)))
                .filter(Duration::isPositive)
                .toList();

        running()
                .judges()
                .tell(String.format(
                        Locale.ROOT,
                        "%s cities=2 stops=%d outage_s=%.1f lost_rows=%d",
                        name,
                        stops.size(),
                        Verdict.seconds(stops.stream().reduce(Duration.ZERO, Duration::plus)),
                        lost().size()));
        assertEquals(1, stops.size(), stops::toString);
        assertEquals(
                "0",
                Superuser.ask(
                        running().estate().awaitPrimary(), "SELECT count(*) FROM pg_settings WHERE pending_restart"));
    }
}
