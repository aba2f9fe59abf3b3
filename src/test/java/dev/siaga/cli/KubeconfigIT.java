package dev.siaga.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.siaga.lab.CertificateAuthority;
import dev.siaga.lab.Command;
import dev.siaga.lab.Tools;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With the same kubeconfig, a server hears the same of the plugin as of the real kubectl. */
class KubeconfigIT {
    private static final String KUBECTL = Tools.installed().kubectl().toString();
    private static final String TRUST = "certificate-authority: ca.crt";
    private static final String ENDED_AT_FIRST = "if [ -e once ]; then token new; else touch once; token ended; fi";

    private final CertificateAuthority authority = new CertificateAuthority("cluster");
    private final Doorman server = new Doorman(authority, "127.0.0.1");
    private final StringWriter said = new StringWriter();

    @TempDir
    private Path folder;

    private KubeconfigFiles files;

    @BeforeEach
    void files() throws IOException {
        files = new KubeconfigFiles(folder, authority);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            token: x                                             | token=x
            tokenFile: token                                     | token=filed
            token: x, tokenFile: token                           | token=filed
            token: x, tokenFile: missing                         | token=x
            token: x, as: reader, as-groups: [a, b]              | as-group=a as-group=b as-user=reader token=x
            token: x, as: r, as-uid: u, as-user-extra: {a/b: [c]} | as-extra-a%2fb=c as-uid=u as-user=r token=x
            client-certificate: tls.crt, client-key: tls.key     | CN=admin
            client-certificate: both.pem, client-key: both.pem   | CN=admin
            token: x, client-certificate: "", client-key: ""     | token=x
            client-certificate: tls.crt, client-certificate-data: "", client-key: tls.key, client-key-data: "" | CN=admin
            exec: {LOGIN, args: ["a&b;$HOME"], env: null}        | token=a&b;$HOME
            exec: {LOGIN, args: null, env: [{name: WORD, value: w}]} | token=w
            token: x, exec: {LOGIN, args: [unused]}              | token=x
            """)
    void a_user_is_the_same(String user, String heard) throws IOException {
        files.kubeconfig(server, TRUST, user);

        bothShow(server, heard);
    }

    @Test
    void options_come_before_the_kubeconfig() throws IOException {
        files.kubeconfig(server, TRUST, "token: x, as: reader, as-groups: [audit]");

        bothShow(server, "as-group=audit as-user=writer token=x", "--as", "writer");
        bothShow(server, "as-group=night as-user=reader token=x", "--as-group", "night");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "token: x | surabaya | CN=admin",
                "token: x | bogor | ''",
                "exec: {LOGIN, args: [x]} | surabaya | CN=admin",
                KubeconfigFiles.CERTIFICATE + " | bandung | token=bandung"
            })
    void another_context_gets_no_credentials_of_the_current_one(String current, String other, String heard)
            throws IOException {
        files.kubeconfig(server, TRUST, current);

        bothShow(server, heard, "--context", other);
        assertFalse(Files.exists(folder.resolve("logins")));
    }

    @Test
    void a_context_without_a_namespace_has_that_of_the_current_one() throws IOException {
        files.kubeconfig(server, TRUST, "token: x");

        plugin("--context", "bandung");
        assertEquals(Set.of("orders"), server.namespaces());

        plugin("--context", "bandung", "--kubeconfig", folder + "/second");
        assertEquals(Set.of("orders", "default"), server.namespaces());
    }

    @Test
    void another_server_is_verified_although_the_current_one_is_not() throws IOException {
        files.kubeconfig(server, "insecure-skip-tls-verify: false", "token: x");
        files.write("first", """
                current-context: toy
                clusters: [{name: toy, cluster: {server: "%s", insecure-skip-tls-verify: true}}]
                contexts: [{name: toy, context: {cluster: toy, user: b}}]
                """.formatted(server.url()));

        bothShow(server, "token=bandung");
        bothShow(server, "", "--context", "bandung");
    }

    @Test
    void a_login_may_give_a_certificate() throws IOException {
        files.login("cat certificate.json");
        files.kubeconfig(server, TRUST, "exec: {LOGIN}");

        bothShow(server, "CN=admin");
    }

    @Test
    void a_login_is_told_the_same_of_its_cluster() throws IOException {
        files.login("token x");
        files.kubeconfig(
                server,
                TRUST + ", extensions: [{name: client.authentication.k8s.io/exec, extension: {audience: a}}]",
                "exec: {LOGIN, interactiveMode: Never, provideClusterInfo: true}");

        bothShow(server, "token=x");

        List<String> told = files.logins();
        assertEquals(2, told.size());
        assertEquals(new ObjectMapper().readTree(told.getFirst()), new ObjectMapper().readTree(told.getLast()));
    }

    @Test
    void cities_that_share_a_user_log_in_once() throws IOException {
        files.kubeconfig(server, TRUST, "exec: {LOGIN, args: [x]}");

        plugin("--contexts");

        assertEquals("CN=admin token=bandung token=x", server.heard());
        assertEquals(1, files.logins().size());
    }

    @Test
    void cities_that_share_a_token_replace_it_once() throws IOException {
        files.login(ENDED_AT_FIRST);
        files.kubeconfig(server, TRUST, "exec: {LOGIN}");
        var kubeconfig = files.inUse(() -> new Kubeconfig(Optional.empty()));

        for (ClusterAccess access : List.of(kubeconfig.access("jakarta"), kubeconfig.access("medan"))) {
            try (Cluster city = access.open("orders", 30_000)) {
                assertThrows(Problem.Forbidden.class, () -> city.all(Pod.class));
            }
        }

        assertEquals(2, files.logins().size());
    }

    @Test
    void a_file_that_cannot_be_read_is_left_out() throws IOException {
        files.kubeconfig(server, TRUST, "token: x");
        // Not even root may read this one.
        Path closed = Files.createSymbolicLink(folder.resolve("missing"), Path.of("/proc/sys/vm/drop_caches"));
        assertTrue(Files.isRegularFile(closed) && !Files.isReadable(closed));

        plugin();

        assertEquals("token=x", server.heard(), said::toString);
        Files.delete(closed); // or JUnit warns of the link
    }

    /** Often, since the next request races with the end of the refused one. */
    @RepeatedTest(10)
    void a_token_that_has_ended_is_replaced() throws IOException {
        files.login(ENDED_AT_FIRST);
        files.kubeconfig(server, TRUST, "exec: {LOGIN}");

        plugin();

        assertEquals("token=ended token=new", server.heard(), said::toString);
    }

    @Test
    void a_proxy_without_tls_leads_to_a_server_with_it() throws IOException {
        files.kubeconfig(server, TRUST + ", proxy-url: '%s'".formatted(server.proxy()), "token: x");

        bothShow(server, "proxy=CONNECT token=x");
    }

    @ParameterizedTest
    @CsvSource({"api.example.org, name=api.example.org token=x", "other.example.org, ''", "null, ''"})
    void a_server_behind_a_tunnel_is_known_only_by_its_name(String name, String heard) throws IOException {
        try (var behind = new Doorman(authority, "api.example.org")) {
            files.kubeconfig(behind, TRUST + ", tls-server-name: " + name, "token: x");

            bothShow(behind, heard);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            tokenFile: missing                               | | missing can't be read: correct its path
            client-certificate: tls.crt, client-key: missing | | missing can't be read: correct the path
            client-certificate: tls.crt, client-key: token   | | client-key must be RSA or ECDSA
            exec: {command: ./login}                         | | exec needs a command and an apiVersion
            exec: {LOGIN-missing, installHint: ask for it}   | | can't be started: ask for it
            exec: {LOGIN, interactiveMode: Always}           | | needs a terminal
            exec: {LOGIN} | token secret; exit 3 | failed with exit code 3
            exec: {LOGIN} | echo secret          | gave no token
            exec: {LOGIN} | echo {secret         | gave no ExecCredential
            exec: {LOGIN} | echo 'status: {token: secret}' | correct exec.apiVersion
            """)
    void a_user_who_cannot_log_in_is_told_why_and_other_cities_are_still_asked(String user, String script, String why)
            throws IOException {
        files.login(script == null ? "token x" : script);
        files.kubeconfig(server, TRUST, user);

        assertEquals(1, plugin("--context", "jakarta,bandung"));

        assertTrue(said.toString().contains(why), said::toString);
        assertFalse(said.toString().contains("secret"), said::toString);
        assertEquals("token=bandung", server.heard());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            current-context: gone | there is no context gone
            current-context: ""   | has no current-context: name one with --context
            --- {current-context: a, contexts: [{name: a, context: {cluster: gone}}]} | names the cluster gone, which has no server
            users: [secret        | see what kubectl config view says
            """)
    void a_kubeconfig_that_leads_nowhere_says_so(String first, String why) throws IOException {
        files.kubeconfig(server, TRUST, "token: x");
        files.write("first", first);

        assertEquals(1, plugin());

        assertTrue(said.toString().contains(why), said::toString);
    }

    private void bothShow(Doorman door, String heard, String... options) {
        var kubectl =
                Command.attempt(words(options, "env", "KUBECONFIG=" + files.paths(), KUBECTL, "get", "--raw", "/"));
        assertEquals(heard, door.heard(), "kubectl: " + kubectl.output());
        plugin(options);
        assertEquals(heard, door.heard(), "the plugin: " + said);
    }

    private int plugin(String... options) {
        return files.inUse(() -> Plugin.run(
                new PrintWriter(said),
                new PrintWriter(said),
                words(options, "status").toArray(String[]::new)));
    }

    private static List<String> words(String[] options, String... command) {
        return Stream.concat(Stream.of(command), Stream.of(options)).toList();
    }
}
