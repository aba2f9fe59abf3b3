package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.lab.City;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What happens when a city loses part of its database, or the API that guards it, while the city itself lives. */
@Tag("slow")
class StepDownIT extends FaultScenario {
    private static final Duration RTO = Duration.ofSeconds(60);
    private static final String API_SERVER = "kube-apiserver";

    @Test
    @Order(1)
    @Fault("leader-drained")
    void a_drained_leader_is_replaced_inside_its_city() {
        var leader = running().estate().awaitPrimary();
        var node = pod(leader).getSpec().getNodeName();
        cordon(leader.city(), node, true);
        assertTrue(client(leader.city())
                .pods()
                .inNamespace(Estate.NAMESPACE)
                .withName(leader.pod())
                .evict());

        running()
                .until(
                        "another member to lead",
                        RTO,
                        () -> running()
                                .estate()
                                .primary()
                                .filter(member -> !member.pod().equals(leader.pod()))
                                .isPresent());
        running().awaitWrites(City.ALL, RTO);
        tell("leader-drained", longestOutage(begun()));
        cordon(leader.city(), node, false);

        running().awaitWhole(leader.city(), PATIENCE);
        assertNothingMoved();
    }

    @Test
    @Order(2)
    @Fault("leader-killed")
    void a_leader_that_is_killed_comes_back_or_is_replaced_inside_its_city() {
        var leader = running().estate().awaitPrimary();
        lab().killPod(leader.city().name(), Estate.NAMESPACE, leader.pod());

        tell("leader-killed", running().awaitRecovery(begun(), old(), RTO));
        running().awaitWhole(leader.city(), PATIENCE);
        assertNothingMoved();
    }

    @Test
    @Order(3)
    @Fault("api-frozen-5s")
    void an_api_server_that_is_frozen_for_five_seconds_moves_nothing() {
        var epoch = running().policies().epoch();
        lab().stopProcess(old().name(), API_SERVER);
        RunningEstate.last(Duration.ofSeconds(5));
        lab().continueProcess(old().name(), API_SERVER);

        running().awaitWhole(old(), PATIENCE);
        running().awaitWrites(City.ALL, RTO);
        tell("api-frozen-5s epochs=" + (running().policies().epoch() - epoch), longestOutage(begun()));
        assertEquals(0, moves());
    }

    @Test
    @Order(4)
    @Fault("promoted-past-patroni")
    void a_standby_city_cannot_be_promoted_by_hand() throws Exception {
        var city = others().getFirst();
        var member = running().estate().members(city).getFirst();
        var answer = PatroniRest.promote(member);
        assertFalse(answer.statusCode() < 300, "Patroni took it: " + answer.body());
        var refusal = assertThrows(KubernetesClientException.class, () -> removeStandbyConfiguration(city));
        assertTrue(refusal.getMessage().contains("siaga-primacy"), refusal.getMessage());

        running().estate().watchPrimaryIn(old(), () -> running().estate().isStreaming(old()));
        assertNothingMoved();
        tell("promoted-past-patroni", longestOutage(begun()));
    }

    /** The same past Patroni, by an administrator of the city, on either form of Patroni's configuration object. */
    private void removeStandbyConfiguration(City city) {
        var patch = "{\"metadata\": {\"annotations\": {\"config\": \"{\\\"ttl\\\": 20}\"}}}";
        var name = Estate.SCOPE + "-config";
        var endpoints = client(city).endpoints().inNamespace(Estate.NAMESPACE).withName(name);
        if (endpoints.get() != null
                && endpoints.get().getMetadata().getAnnotations() != null
                && endpoints.get().getMetadata().getAnnotations().containsKey("config")) {
            endpoints.patch(PatchContext.of(PatchType.JSON_MERGE), patch);
        } else {
            client(city)
                    .configMaps()
                    .inNamespace(Estate.NAMESPACE)
                    .withName(name)
                    .patch(PatchContext.of(PatchType.JSON_MERGE), patch);
        }
    }

    private void cordon(City city, String node, boolean cordoned) {
        client(city)
                .nodes()
                .withName(node)
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"spec\": {\"unschedulable\": %s}}".formatted(cordoned));
    }

    private io.fabric8.kubernetes.api.model.Pod pod(DatabaseMember member) {
        return client(member.city())
                .pods()
                .inNamespace(Estate.NAMESPACE)
                .withName(member.pod())
                .get();
    }

    private void tell(String scenario, Duration outage) {
        running().judges().tell("%s outage_s=%.1f".formatted(scenario, outage.toMillis() / 1000.0));
    }
}
