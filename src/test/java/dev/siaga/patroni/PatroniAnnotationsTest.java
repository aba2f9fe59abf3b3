package dev.siaga.patroni;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.estate.GivenEstate;
import dev.siaga.estate.LocalCity;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.EndpointsBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

// For each test another server is started, which nobody asks: without a key that costs nothing.
@EnableKubernetesMockClient(crud = true, https = false)
class PatroniAnnotationsTest {
    private static final LocalCity CITY =
            GivenEstate.of(GivenEstate.KEY, GivenEstate.JAKARTA).local();
    private static final String FOLLOWING = "{\"ttl\":20,\"standby_cluster\":{\"host\":\"10.0.0.2\",\"port\":5432}}";

    // Static, so that one server serves every test of the class.
    private static KubernetesClient client;
    private final PatroniAnnotations notes = new PatroniAnnotations(client);

    @AfterEach
    void forget() {
        client.endpoints().inNamespace(CITY.namespace()).delete();
        client.configMaps().inNamespace(CITY.namespace()).delete();
    }

    @Test
    void itIsKeptInEndpoints() {
        client.resource(new EndpointsBuilder().withMetadata(meta(FOLLOWING)).build())
                .create();

        assertTrue(notes.standBy(CITY));
    }

    @Test
    void orInAConfigMap() {
        client.resource(new ConfigMapBuilder().withMetadata(meta(FOLLOWING)).build())
                .create();

        assertTrue(notes.standBy(CITY));
        notes.forgetCluster(CITY);
        Map<String, String> left = client.configMaps()
                .inNamespace(CITY.namespace())
                .withName(CITY.scope() + "-config")
                .get()
                .getMetadata()
                .getAnnotations();
        assertEquals(FOLLOWING, left.get("config"));
        assertNull(left.get("initialize"));
        assertNull(left.get("history"));
    }

    /** As after Patroni was configured to use the other kind: the old objects stay, and nobody renews the old lock. */
    @ParameterizedTest
    @CsvSource({"10:00, 11:00, true", "11:00, 10:00, false"})
    void ofTwoKindsThatCountsWhoseLockWasRenewedLast(String endpoints, String configMap, boolean standsBy) {
        client.resource(new EndpointsBuilder()
                        .withMetadata(meta("{\"ttl\":20}"))
                        .build())
                .create();
        client.resource(new EndpointsBuilder()
                        .withMetadata(lock(CITY.scope(), endpoints))
                        .build())
                .create();
        client.resource(new ConfigMapBuilder().withMetadata(meta(FOLLOWING)).build())
                .create();
        client.resource(new ConfigMapBuilder()
                        .withMetadata(lock(CITY.scope() + "-leader", configMap))
                        .build())
                .create();

        assertEquals(standsBy, notes.standBy(CITY));
        notes.forgetCluster(CITY);

        var names = client.configMaps().inNamespace(CITY.namespace()).withName(CITY.scope() + "-config");
        assertEquals(
                standsBy, names.get().getMetadata().getAnnotations().get("initialize") == null, "of the ConfigMap");
    }

    @Test
    void whereItIsNowhereNobodyStandsBy() {
        assertFalse(notes.standBy(CITY));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"ttl\":20}", "{\"standby_cluster\":null}", "[]", "{", "{\"standby_cluster\":7}"})
    void whatSaysNothingOfAStandbyClusterMakesNone(String config) {
        client.resource(new EndpointsBuilder().withMetadata(meta(config)).build())
                .create();

        assertFalse(notes.standBy(CITY));
    }

    @Test
    void the_lock_is_taken_from_another_member_only() {
        client.resource(new EndpointsBuilder()
                        .withMetadata(lock(CITY.scope(), "10:00"))
                        .build())
                .create();
        var lock = client.endpoints().inNamespace(CITY.namespace()).withName(CITY.scope());

        assertFalse(notes.unlockFor(CITY, "orders-db-0"));
        assertEquals("orders-db-0", lock.get().getMetadata().getAnnotations().get("leader"));

        assertTrue(notes.unlockFor(CITY, "orders-db-1"));
        Map<String, String> left = lock.get().getMetadata().getAnnotations();
        assertNull(left.get("leader"));
        assertEquals("2026-11-20T10:00:00.5+00:00", left.get("renewTime"));
        assertFalse(notes.unlockFor(CITY, "orders-db-1"), "nobody has it");
    }

    private static ObjectMeta lock(String name, String renewed) {
        return new ObjectMetaBuilder()
                .withName(name)
                .withNamespace(CITY.namespace())
                .withAnnotations(
                        Map.of("leader", "orders-db-0", "renewTime", "2026-11-20T%s:00.5+00:00".formatted(renewed)))
                .build();
    }

    private static ObjectMeta meta(String config) {
        return new ObjectMetaBuilder()
                .withName(CITY.scope() + "-config")
                .withNamespace(CITY.namespace())
                .withAnnotations(Map.of("config", config, "initialize", "7", "history", "[]"))
                .build();
    }
}
