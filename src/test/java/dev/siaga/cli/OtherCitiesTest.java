package dev.siaga.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.api.v1alpha1.Incident;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A SEV1 is open in Bandung, and somebody asks elsewhere. Each city is a namespace of one API server. */
@EnableKubernetesMockClient(crud = true, https = false)
class OtherCitiesTest {
    private static final String IN_BANDUNG =
            "incidentsElsewhere: [{city: bandung, name: api-1, phase: Declared, severity: SEV1, title: Orders fail}]";

    private static KubernetesClient client;

    @TempDir
    private Path folder;

    private record Ran(int code, String out, String err) {}

    @BeforeEach
    void incident() {
        client.resources(FailoverPolicy.class).inAnyNamespace().delete();
        client.resources(Incident.class).inAnyNamespace().delete();
        client.resource(Serialization.unmarshal("""
                        metadata: {name: api-1, namespace: bandung}
                        spec: {title: Orders fail, severity: SEV1, declared: {by: Dewi, at: "2020-01-01T00:00:00Z"}}
                        """, Incident.class)).create();
    }

    @Test
    void one_context_shows_what_is_open_in_another_city() throws IOException {
        reports("surabaya", IN_BANDUNG);

        assertEquals("""
                none in the contexts that answered

                OPEN IN   INCIDENT   SEVERITY   PHASE      OPEN FOR   TITLE
                bandung   api-1      SEV1       Declared   -          Orders fail
                """, run("incident list").out());
        assertTrue(run("status").out().contains("bandung   api-1      SEV1"));
    }

    @Test
    void a_program_gets_only_objects_and_its_user_a_warning() throws IOException {
        reports("surabaya", IN_BANDUNG);

        Ran names = run("incident list -o name");

        assertEquals("", names.out());
        assertTrue(names.err().contains("warning: bandung   api-1      SEV1"), names.err());
    }

    @Test
    void several_contexts_show_each_incident_once() throws IOException {
        reports("surabaya", IN_BANDUNG);
        reports("bandung", "");

        Ran both = run("incident list --context surabaya,bandung");

        assertEquals(0, both.code(), both.err());
        assertEquals(2, both.out().lines().count(), both.out());
        assertTrue(both.out().startsWith("CONTEXT   NAME") && both.out().contains("bandung   api-1"), both.out());
        assertEquals(0, run("incident list api-1 --context surabaya,bandung").code());
    }

    @Test
    void no_incident_is_open_only_if_that_is_known_of_every_city() throws IOException {
        reports("surabaya", "");
        assertEquals("no incident is open\n", run("incident list").out());

        reports("surabaya", "incidentsUnknownIn: [bandung]");
        assertEquals(
                "none in the contexts that answered\n\nit isn't known which incidents are open in bandung\n",
                run("incident list").out());

        policy("surabaya", "{}");
        assertTrue(run("incident list").out().endsWith("it isn't known which incidents are open in other cities\n"));
    }

    @Test
    void a_context_that_fails_is_named_and_fails_the_command() throws IOException {
        reports("surabaya", "");

        Ran partly = run("incident list --context surabaya,medan");

        assertEquals(1, partly.code());
        assertFalse(partly.out().contains("no incident is open"), partly.out());
        assertTrue(partly.err().contains("context medan"), partly.err());
    }

    private static void reports(String city, String more) {
        policy(city, "{summary: {city: %s, %s}}".formatted(city, more));
    }

    private static void policy(String city, String status) {
        client.resources(FailoverPolicy.class).inNamespace(city).delete();
        client.resource(Serialization.unmarshal("""
                        metadata: {name: orders, namespace: %s}
                        spec: {cities: [jakarta, bandung, surabaya]}
                        status: %s
                        """.formatted(city, status), FailoverPolicy.class))
                .create();
    }

    private Ran run(String command) throws IOException {
        Path kubeconfig = Files.writeString(folder.resolve("config"), """
                apiVersion: v1
                kind: Config
                current-context: surabaya
                clusters: [{name: c, cluster: {server: "%s"}}]
                contexts:
                - {name: surabaya, context: {cluster: c, user: u, namespace: surabaya}}
                - {name: bandung, context: {cluster: c, user: u, namespace: bandung}}
                users: [{name: u, user: {token: x}}]
                """.formatted(client.getMasterUrl()));
        var out = new StringWriter();
        var err = new StringWriter();
        int code = Plugin.run(
                new PrintWriter(out), new PrintWriter(err), (command + " --kubeconfig " + kubeconfig).split(" "));
        return new Ran(code, out.toString(), err.toString());
    }
}
