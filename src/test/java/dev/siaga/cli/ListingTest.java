package dev.siaga.cli;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.api.v1alpha1.Incident;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Lists, typed as kubectl's users type them. */
@EnableKubernetesMockClient(crud = true, https = false)
class ListingTest {
    // Static, so that one server serves every test of the class.
    private static KubernetesClient client;

    @TempDir
    private Path folder;

    @BeforeEach
    void incidents() {
        client.resources(Incident.class).inAnyNamespace().delete();
        incident("orders", "api-1", "SEV2", "");
        incident("orders", "api-2", "SEV3", "status: {phase: Closed, severity: SEV3}");
        incident(
                "shop",
                "cart-1",
                "SEV1",
                "status: {phase: Acknowledged, severity: SEV2, openedAt: \"2020-01-01T00:00:00Z\"}");
    }

    @Test
    void an_incident_without_a_status_is_listed_with_a_dash_as_its_phase() {
        assertEquals(
                "NAME    SEVERITY   PHASE   OPENED   COMMANDER   TITLE\napi-1   SEV2       -       long    -           Orders fail\n",
                run("incident list"));
    }

    @Test
    void lists_take_the_options_that_kubectl_has_taught() {
        assertEquals(
                "orders   api-1   SEV2   -   long   -   Orders fail\nshop   cart-1   SEV2   Acknowledged   long   -   Orders fail\n",
                run("incidents -A ls --no-headers").replaceAll(" {3,}", "   "));
        assertEquals("incident.siaga.dev/cart-1\n", run("-n shop incident get -l team=shop -o name"));
        assertEquals("incident.siaga.dev/api-2\n", run("incident list incident.siaga.dev/api-2 -oname"));
        assertEquals("error: a name is of one namespace: leave out -A, or the name\n", run("incident list api-1 -A"));
        assertEquals("error: there is no FailoverPolicy in any namespace (context jakarta)\n", run("status -A"));
    }

    @ParameterizedTest
    @CsvSource({
        "-n orders status -o wide, status -n orders -o wide",
        "--contexts incident -n x list, incident list --contexts -n x",
        "--namespace=x incident declare -- -n, incident declare --namespace=x -- -n",
        "status -n orders, status -n orders",
        "-n orders statsu, -n orders statsu",
        "--help, --help",
        "incident --help, incident --help"
    })
    void options_may_stand_before_the_command(String typed, String meant) {
        assertArrayEquals(meant.split(" "), WordOrder.ordered(KubectlSiaga.commandLine(), typed.split(" ")));
    }

    @Test
    void only_the_typed_command_is_read_and_it_has_the_same_help() {
        KubectlSiaga.commandLine().getSubcommands().forEach((name, command) -> {
            var read = KubectlSiaga.commandLine(name).getSubcommands();

            assertEquals(command.getUsageMessage(), read.get(name).getUsageMessage());
            if (name.equals(command.getCommandName())
                    && !List.of("help", "completion").contains(name)) {
                assertEquals(1, Set.copyOf(read.values()).size(), name);
            }
        });
    }

    @Test
    void one_thing_is_no_plural() {
        assertEquals("1 fault", Words.count(1, "fault"));
        assertEquals("0 faults", Words.count(0, "fault"));
    }

    private static void incident(String namespace, String name, String severity, String status) {
        client.resource(client.getKubernetesSerialization()
                        .unmarshal("""
                apiVersion: siaga.dev/v1alpha1
                kind: Incident
                metadata: {name: %s, namespace: %s, labels: {team: %s}}
                spec: {title: Orders fail, severity: %s, declared: {by: Dewi, at: "2020-01-01T00:00:00Z"}}
                %s
                """.formatted(name, namespace, namespace, severity, status), Incident.class))
                .create();
    }

    private String run(String command) {
        try {
            Path kubeconfig = folder.resolve("config");
            Files.writeString(kubeconfig, """
                    apiVersion: v1
                    kind: Config
                    current-context: jakarta
                    clusters: [{name: c, cluster: {server: "%s"}}]
                    contexts: [{name: jakarta, context: {cluster: c, user: u, namespace: orders}}]
                    users: [{name: u, user: {token: x}}]
                    """.formatted(client.getMasterUrl()));
            var out = new StringWriter();
            Plugin.run(
                    new PrintWriter(out),
                    new PrintWriter(out),
                    Stream.concat(Stream.of(command.split(" ")), Stream.of("--kubeconfig", kubeconfig.toString()))
                            .toArray(String[]::new));
            return out.toString().replaceAll("\\d+d ", "long ");
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
