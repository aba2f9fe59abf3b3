package dev.siaga.patroni;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.patroni.ConfigPatch;
import dev.siaga.adapter.patroni.Maker;
import dev.siaga.adapter.patroni.PatroniConfig;
import dev.siaga.city.EstatePods;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.GivenEstate;
import dev.siaga.estate.LocalCity;
import dev.siaga.rules.failover.model.Permit;
import io.fabric8.kubernetes.api.model.EndpointsBuilder;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceBuilder;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A Patroni cluster whose configuration Percona's operator writes from its resource. */
@EnableKubernetesMockClient(crud = true, https = false)
class OperatorResourceTest {
    private static final String LABEL = Maker.PERCONA.scopeLabel();
    private static final String FOLLOWING =
            "{\"standby_cluster\":{\"host\":\"10.0.0.2\",\"port\":5432},\"postgresql\":{\"use_slots\":false}}";

    KubernetesClient client;

    private final EstateState estate = GivenEstate.of(GivenEstate.KEY, GivenEstate.JAKARTA);
    private EstatePods pods;
    private OperatorResource resources;

    @BeforeEach
    void orders() {
        GivenEstate.rescope(estate, LABEL, "orders-ha");
        client.resource(new PodBuilder()
                        .withNewMetadata()
                        .withName("orders-main-abcd-0")
                        .withNamespace("orders")
                        .addToLabels(LABEL, "orders-ha")
                        .addToLabels("postgres-operator.crunchydata.com/cluster", "orders")
                        .addToLabels("app.kubernetes.io/managed-by", "percona-postgresql-operator")
                        .endMetadata()
                        .build())
                .create();
        client.resource(new EndpointsBuilder()
                        .withNewMetadata()
                        .withName("orders-ha-config")
                        .withNamespace("orders")
                        .addToAnnotations("config", FOLLOWING)
                        .endMetadata()
                        .build())
                .create();
        stored().resource(said(Map.of("enabled", true, "host", "10.0.0.2", "port", 5432)))
                .create();
        pods = new EstatePods(client);
        pods.watch("orders");
        var members = new PatroniMembers(client, pods);
        resources = new OperatorResource(client, new PatroniAnnotations(client), members);
        await().until(() -> resources.owner(estate.local()).isPresent());
    }

    @AfterEach
    void end() {
        pods.forget("orders");
    }

    @Test
    void a_promotion_stands_in_the_resource_and_in_Patronis_own_object() {
        LocalCity city = estate.local();

        assertEquals(
                Optional.empty(),
                resources.change(city, Maker.PERCONA, ConfigPatch.promote().document()));

        assertEquals(false, resource().get("spec", "standby", "enabled"));
        assertEquals("10.0.0.2", resource().get("spec", "standby", "host"));
        assertTrue(config().standbyCluster().isEmpty());
    }

    @Test
    void a_standby_city_that_somebody_takes_out_of_standby_is_put_back() {
        estate.permitSeen(new Permit.Standby(3));
        stored().resource(said(Map.of("enabled", false))).update();

        assertEquals(Optional.empty(), resources.keep(estate, Maker.PERCONA, false));
        assertEquals(false, resource().get("spec", "standby", "enabled"), "not while Siaga only watches");
        assertEquals(Optional.empty(), resources.keep(estate, Maker.PERCONA, true));

        assertEquals(true, resource().get("spec", "standby", "enabled"));
        assertEquals("10.0.0.2", resource().get("spec", "standby", "host"));
    }

    @Test
    void nobody_writes_from_a_resource_that_is_gone() {
        stored().withName("orders").delete();

        assertEquals(
                Optional.empty(),
                resources.change(
                        estate.local(), Maker.PERCONA, ConfigPatch.promote().document()));

        assertTrue(config().standbyCluster().isEmpty());
    }

    private GenericKubernetesResource resource() {
        return stored().withName("orders").get();
    }

    private NonNamespaceOperation<
                    GenericKubernetesResource, GenericKubernetesResourceList, Resource<GenericKubernetesResource>>
            stored() {
        return client.genericKubernetesResources(OperatorResource.context(Maker.PERCONA.kind()))
                .inNamespace("orders");
    }

    private static GenericKubernetesResource said(Map<String, Object> standby) {
        return new GenericKubernetesResourceBuilder()
                .withApiVersion("pgv2.percona.com/v2")
                .withKind("PerconaPGCluster")
                .withNewMetadata()
                .withName("orders")
                .withNamespace("orders")
                .endMetadata()
                .addToAdditionalProperties("spec", Map.of("standby", standby))
                .build();
    }

    private PatroniConfig config() {
        String text = client.endpoints()
                .inNamespace("orders")
                .withName("orders-ha-config")
                .get()
                .getMetadata()
                .getAnnotations()
                .get("config");
        assertFalse(text.isBlank());
        return PatroniConfig.of(text);
    }
}
