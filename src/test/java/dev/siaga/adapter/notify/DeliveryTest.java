package dev.siaga.adapter.notify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.siaga.adapter.ClientsOnly;
import dev.siaga.lab.CertificateAuthority;
import dev.siaga.lab.Credentials;
import dev.siaga.rules.incident.Affected;
import dev.siaga.rules.incident.Courier.Receipt;
import dev.siaga.rules.incident.Courier.Recipient;
import dev.siaga.rules.incident.Notice;
import dev.siaga.rules.incident.Phase;
import dev.siaga.rules.incident.Purpose;
import dev.siaga.rules.incident.Stamp;
import dev.siaga.rules.incident.Timeline.Kind;
import dev.siaga.rules.words.Severity;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.PemKeyCertOptions;
import jakarta.inject.Inject;
import jakarta.mail.internet.MimeUtility;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Mailboxes that refuse, and sinks behind a login or an authority of one's own. */
@QuarkusTest
@TestProfile(ClientsOnly.class)
class DeliveryTest {
    private static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");
    private static final String KEY = "5ca1ab1e/1/boss";
    private static final List<String> ALL = List.of("a@example.org", "b@example.org", "Chief <c@example.org>");

    private static final String ANSWER = """
            {"incidents": [{"id": "PT4KHLK", "status": "acknowledged", "acknowledgements": [
              {"at": "2026-11-20T12:00:00Z", "acknowledger": {"id": "PXPGF42", "type": "user_reference", "summary": "Siti"}}]}],
             "limit": 1, "more": false}""";

    @Inject
    Couriers couriers;

    @Inject
    Vertx vertx;

    private final MailServer server = new MailServer();
    private final Receiver receiver = new Receiver();

    @AfterEach
    void stop() {
        server.close();
        receiver.close();
    }

    @Test
    void a_mailbox_that_refuses_for_good_is_noted_and_the_others_get_the_mail_once() {
        server.refuse("b@example.org", "550 no such user");

        Receipt receipt = deliver(mail(ALL));

        Recipient refused =
                assertInstanceOf(Receipt.Accepted.class, receipt).recipients().getFirst();
        assertEquals("b@example.org", refused.address());
        assertEquals(true, refused.refusal().orElseThrow().endsWith(" 550"), refused.toString());
        assertEquals(List.of("a@example.org", "c@example.org"), server.reached());
    }

    @Test
    void a_mailbox_that_is_busy_gets_the_mail_later_and_nobody_a_second_one() {
        server.refuse("b@example.org", "450 try again in five minutes");

        var later = assertInstanceOf(Receipt.Later.class, deliver(mail(ALL)));
        server.takeFor("b@example.org");
        Sink left = mail(ALL)
                .without(later.recipients().stream().map(Recipient::address).toList());

        assertEquals(new Receipt.Accepted(), deliver(left));
        assertEquals(List.of("a@example.org", "b@example.org", "c@example.org"), server.reached());
    }

    @Test
    void when_all_refuse_each_refusal_is_told() {
        server.refuse("a@example.org", "550 gone");
        server.refuse("b@example.org", "552 full");

        String why = assertInstanceOf(Receipt.Refused.class, deliver(mail(ALL.subList(0, 2))))
                .reason();

        assertEquals(true, why.contains("550") && why.contains("552") && !why.contains("full"), why);
    }

    @Test
    void what_is_no_address_keeps_the_mail_from_nobody_else() {
        assertInstanceOf(Receipt.Accepted.class, deliver(mail(List.of("a@example.org", "boss at example.org"))));

        assertEquals(List.of("a@example.org"), server.reached());
    }

    @Test
    void a_subject_arrives_with_its_emoji_and_accents() throws Exception {
        deliver(mail(List.of("a@example.org")));

        List<String> subjects = server.mails().getFirst().lines().stream()
                .filter(line -> line.startsWith("Subject: "))
                .toList();
        assertEquals(
                "[SEV3] Declared: Pembayaran gagal 🚨 à Bandung, für alle, und zwar seit heute Mittag um zwölf 🚨🚨",
                MimeUtility.decodeText(subjects.getFirst().substring("Subject: ".length())));
    }

    @Test
    void a_name_and_a_password_open_any_sink_that_speaks_http() {
        var access = new SinkAccess(Optional.of(SinkAccess.basic("siaga:s3cret")), Optional.empty());
        URI url = receiver.url();

        for (Sink sink : List.of(
                new Sink.Slack(new Secret(url + "/hook"), access),
                new Sink.CloudEvents(url, access),
                new Sink.Alertmanager(url, access),
                new Sink.PagerDuty(url, new Secret("r0uting"), access, Optional.empty()))) {
            assertEquals(new Receipt.Accepted(), deliver(sink));
        }

        assertEquals(
                List.of("Basic c2lhZ2E6czNjcmV0"),
                receiver.requests().stream()
                        .map(request -> request.headers().get("Authorization"))
                        .distinct()
                        .toList());
        assertEquals(4, receiver.requests().size());
    }

    @Test
    void a_sink_that_an_authority_of_ones_own_signed_is_trusted_with_it_only() throws Exception {
        var authority = new CertificateAuthority("sinks");
        HttpsServer secure = https(authority.server("sink", List.of("127.0.0.1")));
        try {
            URI url = URI.create("https://127.0.0.1:" + secure.getAddress().getPort());
            var trusting = new SinkAccess(Optional.empty(), Optional.of(authority.certificatePem()));

            assertEquals(new Receipt.Accepted(), deliver(new Sink.Alertmanager(url, trusting)));
            assertInstanceOf(Receipt.Later.class, deliver(new Sink.Alertmanager(url, SinkAccess.OPEN)));
        } finally {
            secure.stop(0);
        }
    }

    @Test
    void an_answer_in_pagerdutys_app_is_found_by_the_key_of_the_page() throws Exception {
        List<String> asked = new CopyOnWriteArrayList<>();
        HttpServer api = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        api.createContext("/incidents", exchange -> {
            try (exchange) {
                asked.add(exchange.getRequestHeaders().getFirst("Authorization") + " "
                        + exchange.getRequestURI().getQuery());
                byte[] answer = ANSWER.getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(200, answer.length);
                exchange.getResponseBody().write(answer);
            }
        });
        api.start();
        try {
            URI url = URI.create("http://127.0.0.1:" + api.getAddress().getPort());
            var answers = new Sink.PagerDuty.Answers(url, new Secret("t0ken"));
            Sink sink = new Sink.PagerDuty(url, new Secret("r0uting"), SinkAccess.OPEN, Optional.of(answers));

            assertEquals(Optional.of(new Stamp("Siti", NOON)), couriers.to(sink).answered(notice()));
            assertEquals(
                    List.of("Token token=t0ken incident_key=5ca1ab1e&statuses[]=acknowledged&date_range=all&limit=1"),
                    asked);
        } finally {
            api.stop(0);
        }
    }

    private HttpsServer https(Credentials own) throws Exception {
        var keys = new PemKeyCertOptions()
                .addCertValue(Buffer.buffer(own.certificate()))
                .addKeyValue(Buffer.buffer(own.key()));
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagerFactory(vertx).getKeyManagers(), null, null);
        HttpsServer secure = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        secure.setHttpsConfigurator(new HttpsConfigurator(context));
        secure.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, -1);
            }
        });
        secure.start();
        return secure;
    }

    private Sink mail(List<String> to) {
        return new Sink.Mail(
                "127.0.0.1",
                server.port(),
                Sink.Mail.Tls.NONE,
                Optional.empty(),
                Optional.empty(),
                "siaga@example.org",
                to);
    }

    @Test
    void teams_gets_a_card_and_telegram_a_message() throws IOException {
        var teams = new Sink.Teams(new Secret(receiver.url() + "/workflow"), SinkAccess.OPEN);
        var telegram =
                new Sink.Telegram(receiver.url(), new Secret("12:ab"), "-100", OptionalLong.of(7), SinkAccess.OPEN);

        assertEquals(new Receipt.Accepted(), deliver(teams));
        assertEquals(new Receipt.Accepted(), deliver(telegram));

        assertEquals(
                List.of("/workflow", "/bot12:ab/sendMessage"),
                receiver.taken().stream().map(Receiver.Request::path).toList());
        JsonNode card = new ObjectMapper().readTree(receiver.taken().getFirst().body());
        assertEquals(
                "one in five fails",
                card.at("/attachments/0/content/body/1/inlines/0/text").asText());
        JsonNode message =
                new ObjectMapper().readTree(receiver.taken().getLast().body());
        assertEquals("-100", message.path("chat_id").asText());
        assertEquals(7, message.path("message_thread_id").asInt());
        assertEquals(
                "one in five fails",
                message.path("text").asText().lines().toList().get(1));
    }

    @Test
    void of_telegrams_refusal_only_the_new_id_of_a_group_is_reported() {
        var telegram =
                new Sink.Telegram(receiver.url(), new Secret("12:ab"), "-42", OptionalLong.empty(), SinkAccess.OPEN);

        receiver.answerWith(400, """
                {"ok": false, "description": "upgraded", "parameters": {"migrate_to_chat_id": -1001234567890}}""");
        assertEquals(
                new Receipt.Refused("status 400: the group has become a supergroup, so set chatId to -1001234567890"),
                deliver(telegram));
        for (String other :
                List.of("{\"parameters\": {\"migrate_to_chat_id\": \"text\"}}", "{\"ok\": false}", "<html>", "")) {
            receiver.answerWith(400, other);
            assertEquals(new Receipt.Refused("status 400"), deliver(telegram));
        }
    }

    private Receipt deliver(Sink sink) {
        return couriers.to(sink).deliver(notice(), KEY);
    }

    private static Notice notice() {
        return new Notice(
                new Notice.Identity("orders", "api-1", "5ca1ab1e"),
                1,
                Kind.DECLARED,
                NOON,
                Severity.SEV3,
                Phase.DECLARED,
                NOON,
                "Pembayaran gagal 🚨 à Bandung, für alle, und zwar seit heute Mittag um zwölf 🚨🚨",
                "one in five fails",
                new Affected(List.of(), List.of(), List.of()),
                Optional.empty(),
                List.of(),
                Purpose.PAGE,
                List.of(1));
    }
}
