package dev.siaga.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.cli.CliCity.Ran;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code init} and {@code slo import} write says only what they saw, and a real API server accepts it. */
class WrittenManifestsIT {
    @TempDir
    private static Path folder;

    private static CliCity city;

    @BeforeAll
    static void start() throws IOException {
        city = CliCity.start(folder);
        city.estate("jakarta");
        city.client()
                .resource(city.patroni("jakarta", "orders-db-config", Map.of("config", CliCity.CONFIG)))
                .create();
        city.client().resource("""
                apiVersion: v1
                kind: Pod
                metadata:
                  name: orders-db-0
                  namespace: jakarta
                  labels: {cluster-name: orders-db, role: primary}
                  annotations: {status: '{"role": "primary"}'}
                spec:
                  containers:
                    - name: db
                      image: patroni
                      env: [{name: PATRONI_RESTAPI_PASSWORD, valueFrom: {secretKeyRef: {name: rest, key: password}}}]
                """).create();
        Service service = Serialization.unmarshal("""
                metadata: {name: outside, namespace: jakarta}
                spec: {type: LoadBalancer, selector: {role: primary}, ports: [{port: 3000, targetPort: 5432}]}
                status: {loadBalancer: {ingress: [{ip: 10.10.254.10}]}}
                """, Service.class);
        city.client().resource(service).create();
        city.client().resource(service).updateStatus();
    }

    @AfterAll
    static void stop() {
        city.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        surabaya,jakarta,medan       | jakarta
        surabaya,medan=jakarta,bogor | medan
        """)
    void init_gives_what_it_saw_to_the_city_of_that_context(String cities, String seen) {
        String written = accepted(city.run("init", "shop", "--city", cities));

        assertTrue(written.contains("preferredPrimary: %s\n".formatted(seen)), written);
        for (String document : written.split("---")) {
            if (document.contains("kind: CityCluster")) {
                boolean own = document.contains("{name: " + seen);
                assertEquals(
                        own, document.contains("host: 10.10.254.10") && document.contains("port: 3000\n"), document);
                assertEquals(!own, document.contains("scope: orders-db # CHANGE-ME"), document);
                assertEquals(own, document.contains("rest # CHANGE-ME: there is no such Secret"), document);
            }
        }
    }

    @Test
    void a_context_of_no_known_city_gives_no_city_its_address_or_its_role() {
        String written = accepted(city.run("init", "shop", "--city", "a,b,c"));

        assertTrue(written.contains("preferredPrimary: a # CHANGE-ME"), written);
        assertFalse(written.contains("10.10.254.10"), written);
    }

    @ParameterizedTest
    @ValueSource(strings = {"sloth", "pyrra", "openslo", "openslo-with-alerts", "unusual"})
    void the_api_server_accepts_what_is_imported(String name) {
        String written = accepted(imported(name));

        assertTrue(written.contains("kind: ServiceSLO"), written);
    }

    /** It takes no kubeconfig. */
    private static Ran imported(String name) {
        var out = new StringWriter();
        var err = new StringWriter();
        int code = Plugin.run(
                new PrintWriter(out),
                new PrintWriter(err),
                "slo",
                "import",
                "src/test/resources/slo-import/" + name + ".yaml");
        return new Ran(code, out.toString(), err.toString());
    }

    private static String accepted(Ran ran) {
        assertFalse(ran.out().isEmpty(), ran.err());
        for (HasMetadata object : city.client()
                .load(new ByteArrayInputStream(ran.out().getBytes(StandardCharsets.UTF_8)))
                .items()) {
            object.getMetadata().setNamespace("default");
            city.client().resource(object).dryRun(true).create();
        }
        return ran.out();
    }
}
