package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.lab.City;
import dev.siaga.lab.maker.CloudNativePg;
import dev.siaga.lab.maker.Maker;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three cities with the real CloudNativePG operator. Siaga's agent is the fence. */
@Tag("slow")
class CloudNativePgIT extends FaultScenario {

    @Override
    Maker maker() {
        return Maker.named("cloudnativepg");
    }

    /** An old primary with a fork is rewound, one instance after the other. */
    @Override
    Duration toHeal() {
        return PATIENCE.multipliedBy(2);
    }

    @Test
    @Order(1)
    @Fault("cloudnativepg-switchover")
    void a_switchover_loses_no_row_and_keeps_the_volumes() throws SQLException {
        var target = others().getFirst();
        var before = volumes(old());

        running().policies().askToMove(target, "planned");

        running().awaitWhole(target, toHeal());
        assertEquals(List.of(), lost());
        assertEquals(before, volumes(old()));
        tell("cloudnativepg-switchover");
        running().policies().withdrawMove();
    }

    @Test
    @Order(2)
    @Fault("cloudnativepg-by-hand")
    void a_change_of_the_cluster_can_neither_promote_nor_demote_nor_remove_the_agent() {
        var standby = others().getFirst();

        assertRefused(standby, primaryIs(standby), "a city without a permit must stay a replica cluster");
        assertRefused(old(), primaryIs(standby), "replica mode would stop its writes");
        assertRefused(
                old(),
                "{\"metadata\": {\"annotations\": {\"cnpg.io/podPatch\": null}}}",
                "nothing stops an old primary");

        assertNothingMoved();
        tell("cloudnativepg-by-hand");
    }

    @Test
    @Order(3)
    @Fault("cloudnativepg-partition-operator-dead")
    void a_partitioned_primary_stops_without_siaga_and_is_rewound() {
        var before = volumes(old());
        faultBegins();
        lab().operator(old().name()).kill();
        lab().cutOff(old().name());

        var primary = takenOver("cloudnativepg-partition-operator-dead");

        assertEquals(primary, running().settle());
        assertEquals(before, volumes(old()));
    }

    @Test
    @Order(4)
    @Fault("cloudnativepg-api-down")
    void a_primary_without_its_api_server_stops_and_returns_as_a_standby() {
        lab().stopApiServer(old().name());

        var primary = takenOver("cloudnativepg-api-down");

        lab().startApiServer(old().name());
        assertEquals(primary, running().settle());
    }

    @Test
    @Order(5)
    @Fault("cloudnativepg-synchronous-partition")
    void a_synchronous_partition_loses_no_acknowledged_row() throws SQLException {
        running().commitsWait(true);

        faultBegins();
        lab().cutOff(old().name());
        var primary = takenOver("cloudnativepg-synchronous-partition");

        assertEquals(primary, running().settle());
        assertEquals(List.of(), lost());
    }

    @Test
    @Order(6)
    @Fault("cloudnativepg-policy-removed")
    void the_primary_goes_on_without_a_policy_and_is_adopted_again_without_a_restart() throws SQLException {
        var primary = running().estate().awaitPrimary();
        String started = Superuser.ask(primary, "SELECT pg_postmaster_start_time()");

        new CityDatabase(running(), old()).letGoEverywhere();
        RunningEstate.last(Duration.ofSeconds(15)); // longer than the permit and the agent's timeout together
        running().awaitWrites(List.of(old()), PATIENCE);
        City.ALL.forEach(
                city -> OperatorInstall.applyEstate(lab(), running().estate().maker(), city));

        assertEquals(old(), running().settle());
        assertEquals(started, Superuser.ask(primary, "SELECT pg_postmaster_start_time()"));
        tell("cloudnativepg-policy-removed");
    }

    private Set<String> volumes(City city) {
        return client(city).persistentVolumeClaims().inNamespace(Estate.NAMESPACE).list().getItems().stream()
                .map(claim -> claim.getSpec().getVolumeName())
                .collect(Collectors.toSet());
    }

    private static String primaryIs(City city) {
        return "{\"spec\": {\"replica\": {\"primary\": \"%1$s\", \"source\": \"%1$s\"}}}"
                .formatted(CloudNativePg.cluster(city));
    }

    private void assertRefused(City city, String patch, String reason) {
        var answer = lab().kubectl(city.name())
                .run(
                        "--namespace",
                        Estate.NAMESPACE,
                        "patch",
                        "clusters.postgresql.cnpg.io",
                        CloudNativePg.cluster(city),
                        "--type=merge",
                        "--patch=" + patch);
        assertFalse(answer.succeeded(), answer.output());
        assertTrue(answer.output().contains(reason), answer.output());
    }
}
