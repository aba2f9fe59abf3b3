package dev.siaga.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.api.v1alpha1.CityClusterSpec;
import dev.siaga.api.v1alpha1.CityPooler;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.rbac.Role;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@EnableKubernetesMockClient(crud = true, https = false)
class InitPoolersTest {
    private static final String LABEL = "app.kubernetes.io/name";

    private KubernetesClient client;

    @Test
    void the_samples_pooler_is_named_as_the_sample_names_it() throws IOException {
        InitPoolers poolers = foundInSample(text -> text);

        assertEquals(List.of(new CityPooler(Map.of(LABEL, "pgbouncer"), 6432, "orders-pooler-admin")), named(poolers));
        List<HasMetadata> granted =
                client.resourceList(poolers.grant("orders", "siaga-system")).items();
        assertEquals(
                List.of("orders-pooler-admin"),
                ((Role) granted.getFirst()).getRules().getFirst().getResourceNames());
        assertEquals("", poolers.section("bandung"));
    }

    @Test
    void a_label_that_looks_like_a_number_stays_text() throws IOException {
        InitPoolers poolers = foundInSample(text -> text.replace(LABEL + ": pgbouncer", "version: '1.10'"));

        assertEquals(Map.of("version", "1.10"), named(poolers).getFirst().matchLabels());
    }

    @Test
    void a_port_that_the_container_does_not_declare_is_marked() throws IOException {
        InitPoolers poolers = foundInSample(text -> text.replaceFirst("ports: .*", "ports: []"));

        assertTrue(poolers.section("jakarta").contains("port: 6432 # CHANGE-ME"), poolers.section("jakarta"));
    }

    @Test
    void an_exporter_is_no_pooler() throws IOException {
        InitPoolers poolers = foundInSample(text -> text.replace("/pgbouncer:", "/pgbouncer-exporter:"));

        assertEquals("", poolers.section("jakarta") + poolers.grant("orders", "siaga-system"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"cnpg.io/poolerName", "connection-pooler"})
    void the_pooler_of_a_postgresql_operator_gets_only_a_comment(String label) throws IOException {
        InitPoolers poolers = foundInSample(text -> text.replace(LABEL, label));

        assertTrue(poolers.section("jakarta").matches(" *# Siaga can't pause the pooler orders-pooler.*\n"));
        assertEquals("", poolers.grant("orders", "siaga-system"));
    }

    private InitPoolers foundInSample(UnaryOperator<String> change) throws IOException {
        String sample = Files.readString(Path.of("config/samples/complete/base/pooler/pooler.yaml"));
        Deployment deployment =
                (Deployment) client.resourceList(change.apply(sample)).items().getFirst();
        client.resource(deployment).inNamespace("orders").create();
        return new InitPoolers("orders", Map.of("jakarta", FoundPooler.in(new Cluster("jakarta", client, "orders"))));
    }

    private List<CityPooler> named(InitPoolers poolers) {
        return client.getKubernetesSerialization()
                .unmarshal(poolers.section("jakarta"), CityClusterSpec.class)
                .poolers();
    }
}
