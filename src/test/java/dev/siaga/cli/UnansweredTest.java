package dev.siaga.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What users read when an API server can't be asked. All servers here listen on this machine's own address. */
class UnansweredTest {
    private static final URI SERVER = URI.create("https://api.example.org:6443/");

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"incident list", "slo gate --timeout 0", "incident declare x --severity SEV2", "doctor"})
    void every_command_tells_that_nothing_listens_there(String command) throws IOException {
        int port;
        try (var closed = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = closed.getLocalPort();
        }

        assertEquals(
                "error: the context jakarta: The connection to the server 127.0.0.1:%d was refused - did you specify the right host or port?\n"
                        .formatted(port),
                run("https://127.0.0.1:" + port, command));
    }

    @Test
    void a_certificate_of_an_unknown_authority_is_named() throws IOException {
        var signedByNobody = new KubernetesMockServer(true);
        signedByNobody.init(InetAddress.getLoopbackAddress(), 0);
        try {
            assertEquals(
                    "error: the context jakarta: Unable to connect to the server: tls: failed to verify certificate: x509: certificate signed by unknown authority\n",
                    run("https://127.0.0.1:" + signedByNobody.getPort(), "incident list"));
        } finally {
            signedByNobody.destroy();
        }
    }

    @Test
    void a_login_that_has_expired_is_told() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(401, -1);
            exchange.close();
        });
        server.start();
        try {
            String url = "http://127.0.0.1:" + server.getAddress().getPort();
            String expired =
                    "error: the context jakarta: You must be logged in to the server (Unauthorized): log in again, as your kubeconfig does it\n";
            assertEquals(expired, run(url, "incident list"));
            assertEquals(expired, run(url, "incident declare x --severity SEV2"));
        } finally {
            server.stop(0);
        }
    }

    @Test
    @Timeout(60)
    void an_answer_that_stops_halfway_ends_the_command() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 100);
            exchange.getResponseBody().write('{');
            exchange.getResponseBody().flush();
        });
        server.start();
        try {
            assertEquals(
                    "error: the context jakarta: Unable to connect to the server: unexpected EOF\n",
                    run("http://127.0.0.1:" + server.getAddress().getPort(), "incident list --request-timeout 2"));
        } finally {
            server.stop(0);
        }
    }

    @Test
    void names_and_certificates_that_fail_are_told_in_kubectls_words() {
        assertEquals(
                Optional.of("Unable to connect to the server: dial tcp: lookup api.example.org: no such host"),
                why(new UnknownHostException("api.example.org")));
        assertEquals(
                Optional.of("Unable to connect to the server: dial tcp api.example.org:6443: i/o timeout"),
                why(new ConnectException("connection timed out: api.example.org:6443")));
        assertEquals(
                Optional.of(
                        "Unable to connect to the server: tls: failed to verify certificate: x509: certificate has expired or is not yet valid"),
                why(new SSLHandshakeException("PKIX path validation failed")
                        .initCause(new CertificateExpiredException())));
        assertEquals(
                Optional.of(
                        "Unable to connect to the server: tls: failed to verify certificate: x509: certificate is valid for other names, not api.example.org"),
                why(new CertificateException("No subject alternative DNS name matching api.example.org found.")));
        assertEquals(Optional.empty(), why(new IllegalStateException("a defect")));
    }

    private static Optional<String> why(Throwable cause) {
        return Unanswered.why(new IllegalStateException("An error has occurred.", cause), SERVER);
    }

    private String run(String server, String command) throws IOException {
        Path kubeconfig = folder.resolve("config");
        Files.writeString(kubeconfig, """
                apiVersion: v1
                kind: Config
                current-context: jakarta
                clusters: [{name: c, cluster: {server: "%s"}}]
                contexts: [{name: jakarta, context: {cluster: c, user: u}}]
                users: [{name: u, user: {token: x}}]
                """.formatted(server));
        var err = new StringWriter();
        Plugin.run(
                new PrintWriter(new StringWriter()),
                new PrintWriter(err),
                Stream.concat(Stream.of(command.split(" ")), Stream.of("--kubeconfig", kubeconfig.toString()))
                        .toArray(String[]::new));
        return err.toString();
    }
}
