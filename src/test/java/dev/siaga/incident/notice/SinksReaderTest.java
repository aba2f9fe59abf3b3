package dev.siaga.incident.notice;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.notify.Secret;
import dev.siaga.adapter.notify.Sink;
import dev.siaga.adapter.notify.SinkAccess;
import dev.siaga.adapter.wire.MalformedAnswer;
import dev.siaga.adapter.wire.SavedFile;
import dev.siaga.adapter.wire.WrittenText;
import dev.siaga.adapter.wire.WrittenYaml;
import dev.siaga.operator.NamedSecrets;
import dev.siaga.operator.Purpose;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

@EnableKubernetesMockClient(crud = true, https = false)
class SinksReaderTest {
    private static final String FILE = """
            sinks:
              team: {mail: {host: smtp.example.org, from: siaga@example.org, to: [dewi@example.org]}}
              record: {cloudEvents: {url: "https://events.example.org"}}
            routes:
              - cities: [jakarta, bandung]
                sinks: [team, record]
            """;

    private static KubernetesClient client;

    @ParameterizedTest
    @EnumSource
    void a_file_gives_the_same_result_however_it_was_saved(SavedFile saved) {
        Notifications.Usable read = read(WrittenText.decoded(Notifications.KEY, saved.of(FILE)));

        assertEquals(read(FILE).routes(), read.routes());
        assertEquals(mail(read(FILE)), mail(read));
    }

    @Test
    void port_465_has_tls_from_the_first_byte() {
        assertEquals(
                Sink.Mail.Tls.IMPLICIT,
                mail(read(FILE.replace("from:", "port: 465, from:"))).tls());
        assertEquals(Sink.Mail.Tls.START, mail(read(FILE)).tls());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        ['a@example.org, b@example.org']          | a@example.org + b@example.org
        'a@example.org; B <b@example.org>'        | a@example.org + B <b@example.org>
        '"Ops, A" <a@example.org>, b@example.org' | "Ops, A" <a@example.org> + b@example.org
        ['Ops, A <a@example.org>']                | Ops, A <a@example.org>
        """)
    void several_addresses_in_one_text_are_split(String to, String addresses) {
        Notifications.Usable read = read(FILE.replace("[dewi@example.org]", to));

        assertEquals(addresses, String.join(" + ", mail(read).to()));
        assertEquals(Optional.empty(), read.mistake());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        smtp.example.org  | "smtp.example.org:587"    | sinks.team.mail.host
        smtp.example.org  | "smtp://smtp.example.org" | sinks.team.mail.host
        siaga@example.org | Siaga                     | sinks.team.mail.from
        dewi@example.org  | dewi                      | sinks.team.mail.to
        """)
    void a_wrong_mail_sink_is_named_and_the_others_work(String right, String wrong, String field) {
        Notifications.Usable read = read(FILE.replace(right, wrong));

        assertTrue(read.mistake().orElseThrow().contains(field), read.mistake()::toString);
        assertThrows(MalformedAnswer.class, () -> mail(read));
        assertInstanceOf(Sink.CloudEvents.class, read.sinks().get("record").get());
    }

    @Test
    void a_wrong_address_is_named_and_the_others_get_the_mail() {
        Notifications.Usable read = read(FILE.replace("[dewi@", "[budi, dewi@"));

        assertEquals(List.of("dewi@example.org"), mail(read).to());
        assertTrue(read.mistake().orElseThrow().contains("'budi' is no mail address"));
    }

    @Test
    void a_namespace_has_at_most_a_hundred_sinks() {
        String many = IntStream.range(0, 100)
                .mapToObj("  s%d: {cloudEvents: {url: 'http://a'}}\n"::formatted)
                .collect(Collectors.joining());

        Notifications.Usable read = read(FILE.replace("routes:", many + "routes:"));

        assertEquals(100, read.sinks().size());
        assertTrue(read.mistake().orElseThrow().contains("sinks.s98 gets no notices"));
    }

    @Test
    void teams_and_telegram_are_read_with_their_secrets() {
        client.resource(new SecretBuilder()
                        .withNewMetadata()
                        .withName("chat")
                        .withNamespace("orders")
                        .addToLabels("siaga.dev/for", "notifications")
                        .endMetadata()
                        .addToData("token", base64("12:ab-C"))
                        .addToData("url", base64("https://teams.example.org/x"))
                        .build())
                .create();

        Map<String, Supplier<Sink>> sinks = read(FILE.replace("routes:", """
                  teams: {teams: {urlSecret: {name: chat, key: url}}}
                  bot: {telegram: {botTokenSecret: {name: chat, key: token}, chatId: -100123, topicId: 7}}
                  mixed-up: {telegram: {botTokenSecret: {name: chat, key: url}, chatId: "@orders"}}
                  other: {teams: {urlSecret: {name: "chat?x", key: url}}}
                routes:""")).sinks();

        assertEquals(
                new Sink.Teams(new Secret("https://teams.example.org/x"), SinkAccess.OPEN),
                sinks.get("teams").get());
        assertEquals(
                new Sink.Telegram(
                        URI.create("https://api.telegram.org"),
                        new Secret("12:ab-C"),
                        "-100123",
                        OptionalLong.of(7),
                        SinkAccess.OPEN),
                sinks.get("bot").get());
        assertThrows(MalformedAnswer.class, sinks.get("mixed-up")::get);
        assertTrue(assertThrows(NamedSecrets.Unreadable.class, sinks.get("other")::get)
                .getMessage()
                .contains("no name of a Secret"));
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private static Sink.Mail mail(Notifications.Usable read) {
        return (Sink.Mail) read.sinks().get("team").get();
    }

    private static Notifications.Usable read(String text) {
        return (Notifications.Usable) NotificationsReader.read(
                WrittenYaml.tree(Notifications.KEY, text), new NamedSecrets(client, "orders", Purpose.NOTIFICATIONS));
    }
}
