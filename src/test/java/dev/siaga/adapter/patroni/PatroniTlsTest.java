package dev.siaga.adapter.patroni;

import static java.time.temporal.ChronoUnit.DAYS;
import static java.time.temporal.ChronoUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import dev.siaga.adapter.ClientsOnly;
import dev.siaga.adapter.patroni.PatroniAccess.ClientCertificate;
import dev.siaga.adapter.patroni.PatroniAccess.Tls;
import dev.siaga.adapter.patroni.PatroniAnswer.Answered;
import dev.siaga.adapter.patroni.PatroniAnswer.Unreachable;
import dev.siaga.adapter.wire.Validity;
import dev.siaga.lab.CertificateAuthority;
import dev.siaga.lab.Credentials;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import jakarta.inject.Inject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A member behind mutual TLS, as with Patroni's {@code verify_client: required}. */
@QuarkusTest
@TestProfile(ClientsOnly.class)
class PatroniTlsTest {
    private static final String PRIMARY = "{\"state\":\"running\",\"role\":\"primary\",\"patroni\":{}}";

    private final CertificateAuthority authority = new CertificateAuthority("patroni");

    @Inject
    PatroniClient client;

    @Inject
    Vertx vertx;

    private HttpsServer server;

    @BeforeEach
    void start() throws Exception {
        serve("127.0.0.1");
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void aCertificateOfTheTrustedAuthorityLetsIn() {
        assertInstanceOf(Answered.class, ask(authority, Optional.of(authority.client("CN=siaga"))));
    }

    @Test
    void aRotatedAuthorityIsAnotherWayIn() {
        assertInstanceOf(
                Unreachable.class, ask(new CertificateAuthority("old"), Optional.of(authority.client("CN=siaga"))));
        assertInstanceOf(Answered.class, ask(authority, Optional.of(authority.client("CN=siaga"))));
    }

    @Test
    void withoutACertificateNothingIsSaid() {
        var answer = assertInstanceOf(Unreachable.class, ask(authority, Optional.empty()));

        assertTrue(answer.reason().contains("handshake_failure"), answer.reason());
    }

    /** As Patroni does it: the answer's end is the end of TLS, and the connection stays until the client has said goodbye too. */
    @Test
    void aMemberThatWaitsForTheClientsGoodbyeGetsIt() throws Exception {
        try (var listener = listener()) {
            var served = CompletableFuture.supplyAsync(() -> answerAndWait(listener));

            assertInstanceOf(Answered.class, client.status(behind(listener)));
            assertEquals(-1, served.get(5, TimeUnit.SECONDS));
        }
    }

    /** As on a busy machine: its few threads must not wait for requests of somebody who has given up. */
    @Test
    void aMemberWhoseHandshakeIsLateIsLeftAlone() throws Exception {
        try (var listener = listener()) {
            var served = CompletableFuture.supplyAsync(() -> shakeHandsLate(listener));

            assertInstanceOf(Unreachable.class, client.status(behind(listener)));
            assertTrue(served.get(20, TimeUnit.SECONDS), "the connection has ended");
        }
    }

    /** Whether the connection ended, rather than stayed open without a request. */
    private static boolean shakeHandsLate(ServerSocket listener) {
        try (var socket = (SSLSocket) listener.accept()) {
            Thread.sleep(4000);
            socket.setSoTimeout(10_000);
            socket.startHandshake();
            return socket.getInputStream().read() < 0;
        } catch (SocketTimeoutException | InterruptedException _) {
            return false;
        } catch (IOException _) {
            return true;
        }
    }

    private ServerSocket listener() throws Exception {
        return contextOf(authority.server("member", List.of("127.0.0.1")))
                .getServerSocketFactory()
                .createServerSocket(0, 5, InetAddress.getLoopbackAddress());
    }

    private PatroniMember behind(ServerSocket listener) {
        var tls = new Tls(authority.certificatePem(), Optional.empty());
        return new PatroniMember(
                URI.create("https://127.0.0.1:" + listener.getLocalPort()),
                new PatroniAccess(Optional.empty(), Optional.of(tls)));
    }

    private static int answerAndWait(ServerSocket listener) {
        try (var socket = (SSLSocket) listener.accept()) {
            var request = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
            while (!request.readLine().isEmpty()) {}
            socket.getOutputStream().write(("HTTP/1.0 200 OK\r\n\r\n" + PRIMARY).getBytes(StandardCharsets.US_ASCII));
            socket.shutdownOutput();
            return socket.getInputStream().read();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aMemberThatTheAuthorityDidNotSignIsNotTrusted() {
        var answer = assertInstanceOf(
                Unreachable.class, ask(new CertificateAuthority("another"), Optional.of(authority.client("CN=siaga"))));

        assertFalse(answer.sent(), answer.reason());
        assertTrue(answer.reason().startsWith("x509: "), answer.reason());
    }

    @Test
    void a_members_certificate_is_known_before_it_ends_and_named_as_the_cause_afterwards() throws Exception {
        Instant tomorrow = Instant.now().plus(1, DAYS).truncatedTo(SECONDS);
        assertInstanceOf(Answered.class, askOneThatEndsAt(tomorrow));

        var answer = assertInstanceOf(Unreachable.class, askOneThatEndsAt(tomorrow.minus(2, DAYS)));

        assertTrue(answer.reason().startsWith("x509: its certificate has ended (NotAfter: "), answer.reason());
    }

    private PatroniAnswer<MemberStatus> askOneThatEndsAt(Instant end) throws Exception {
        stop();
        serve(authority.endingAt(end).server("member", List.of("127.0.0.1")));
        var answer = ask(authority, Optional.of(authority.client("CN=siaga")));
        var member = new PatroniMember(address(), new PatroniAccess(Optional.empty(), Optional.empty()));
        assertEquals(Optional.of(end), client.certificate(member).map(Validity::until));
        return answer;
    }

    @Test
    void aCertificateOfAnotherAddressIsNotTrusted() throws Exception {
        stop();
        serve("127.0.0.2");

        assertInstanceOf(Unreachable.class, ask(authority, Optional.of(authority.client("CN=siaga"))));
    }

    /** Certificates of Percona's and Crunchy's operators have no address. */
    @Test
    void a_member_that_is_asked_by_its_address_may_show_the_name_of_its_Pod() throws Exception {
        stop();
        serve("db-0.db-pods.orders.svc");

        assertInstanceOf(Answered.class, askNamed("db-0.db-pods.orders.svc"));
        assertInstanceOf(Unreachable.class, askNamed("db-1.db-pods.orders.svc"), "another member's");
        assertInstanceOf(Unreachable.class, ask(authority, Optional.of(authority.client("CN=siaga"))));
    }

    private PatroniAnswer<MemberStatus> askNamed(String name) {
        var shown = authority.client("CN=siaga");
        var tls = new Tls(
                authority.certificatePem(), Optional.of(new ClientCertificate(shown.certificate(), shown.key())));
        return client.status(new PatroniMember(address(), new PatroniAccess(Optional.empty(), Optional.of(tls)))
                .named(Optional.of(name)));
    }

    @Test
    void aSecretThatHoldsNoCertificateIsUnreachableAndNoMore() {
        var access = new PatroniAccess(Optional.empty(), Optional.of(new Tls("not a certificate", Optional.empty())));

        assertInstanceOf(Unreachable.class, client.status(new PatroniMember(address(), access)));
    }

    private PatroniAnswer<MemberStatus> ask(CertificateAuthority trusted, Optional<Credentials> shown) {
        var tls = new Tls(
                trusted.certificatePem(), shown.map(pair -> new ClientCertificate(pair.certificate(), pair.key())));
        return client.status(new PatroniMember(address(), new PatroniAccess(Optional.empty(), Optional.of(tls))));
    }

    private URI address() {
        return URI.create("https://127.0.0.1:" + server.getAddress().getPort());
    }

    private void serve(String name) throws Exception {
        serve(authority.server("member", List.of(name)));
    }

    private void serve(Credentials own) throws Exception {
        SSLContext context = contextOf(own);
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(context) {
            @Override
            public void configure(HttpsParameters parameters) {
                SSLParameters wanted = context.getDefaultSSLParameters();
                wanted.setNeedClientAuth(true);
                parameters.setSSLParameters(wanted);
            }
        });
        server.createContext("/", exchange -> {
            byte[] body = PRIMARY.getBytes(StandardCharsets.US_ASCII);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
    }

    private SSLContext contextOf(Credentials own) throws Exception {
        var keys = new PemKeyCertOptions()
                .addCertValue(Buffer.buffer(own.certificate()))
                .addKeyValue(Buffer.buffer(own.key()));
        var trust = new PemTrustOptions().addCertValue(Buffer.buffer(authority.certificatePem()));
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                keys.getKeyManagerFactory(vertx).getKeyManagers(),
                trust.getTrustManagerFactory(vertx).getTrustManagers(),
                null);
        return context;
    }
}
