package dev.siaga.lab.tryout;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.siaga.lab.service.Delivery;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the inbox caught of the notices of one incident. */
final class Caught {
    private static final ObjectMapper JSON = new ObjectMapper();

    private Caught() {}

    static List<Delivery> all() throws IOException, InterruptedException {
        try (var http = HttpClient.newHttpClient()) {
            var request = HttpRequest.newBuilder(Programs.INBOX.resolve("/-/deliveries"))
                    .build();
            return http.send(request, HttpResponse.BodyHandlers.ofString())
                    .body()
                    .lines()
                    .map(Caught::read)
                    .toList();
        }
    }

    private static Delivery read(String line) {
        try {
            return JSON.readValue(line, Delivery.class);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** What was sent of an incident, and what wasn't taken. */
    static List<String> words(Seen incident, List<Delivery> caught) {
        return incident.notices().stream()
                .flatMap(notice -> {
                    var sent = caught.stream()
                            .filter(delivery -> has(delivery, notice.key()))
                            .map(delivery -> "to %s: %s".formatted(notice.sink(), words(delivery)))
                            .toList();
                    return sent.isEmpty() && !notice.state().equals("Delivered")
                            ? Stream.of("to %s: not sent: %s".formatted(notice.sink(), notice.trouble()))
                            : sent.stream();
                })
                .toList();
    }

    /** Whether one of its notices wasn't sent. */
    static boolean lacks(Seen incident, List<Delivery> caught) {
        return incident.notices().stream()
                .anyMatch(notice -> !notice.state().equals("Delivered")
                        && caught.stream().noneMatch(delivery -> has(delivery, notice.key())));
    }

    /** What was sent since of how ready the estates of a namespace are. */
    static List<String> levels(String namespace, Instant since, List<Delivery> caught) {
        return caught.stream()
                .filter(delivery -> delivery.key().matches("<?level[./]" + namespace + "[./].*")
                        && delivery.instant().isAfter(since))
                .map(Caught::words)
                .toList();
    }

    /** A mail's Message-ID has dots where other keys have slashes. */
    private static boolean has(Delivery delivery, String key) {
        return delivery.key().equals(key)
                || delivery.key().startsWith(key + "/")
                || delivery.key().equals("<" + key.replace('/', '.') + "@siaga.dev>");
    }

    /** As whoever gets it reads it. */
    private static String words(Delivery delivery) {
        return switch (delivery.to()) {
            case "/pagerDuty" ->
                "PagerDuty, "
                        + fields(
                                delivery,
                                "/event_action",
                                "/payload/summary",
                                "/payload/custom_details/text",
                                "/payload/custom_details/context");
            case "/slack" -> "Slack, " + fields(delivery, "/text");
            case "/teams" ->
                "Teams, "
                        + fields(
                                delivery,
                                "/attachments/0/content/body/0/inlines/0/text",
                                "/attachments/0/content/body/1/inlines/0/text",
                                "/attachments/0/content/body/2/inlines/0/text");
            case "/telegram/botcaught/sendMessage" -> "Telegram, " + fields(delivery, "/text");
            case "/cloudEvents" -> "CloudEvent, " + fields(delivery, "/type", "/data/title", "/data/text");
            case "/alertmanager/api/v2/alerts" ->
                "Alertmanager, "
                        + fields(
                                delivery,
                                "/0/labels/alertname",
                                "/0/annotations/summary",
                                "/0/annotations/description");
            default ->
                "mail to %s, %s%n%s"
                        .formatted(
                                delivery.to(),
                                delivery.subject(),
                                delivery.body().strip());
        };
    }

    private static String fields(Delivery delivery, String... pointers) {
        return Stream.of(pointers)
                .flatMap(pointer -> delivery.field(pointer).stream())
                .collect(Collectors.joining("\n"));
    }
}
