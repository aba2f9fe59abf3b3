package dev.siaga.incident.notice;

import static dev.siaga.incident.notice.NotificationsReader.known;
import static dev.siaga.incident.notice.NotificationsReader.required;
import static dev.siaga.incident.notice.NotificationsReader.sorted;

import dev.siaga.adapter.notify.Secret;
import dev.siaga.adapter.notify.Sink;
import dev.siaga.adapter.notify.SinkAccess;
import dev.siaga.adapter.wire.Fields;
import dev.siaga.adapter.wire.MalformedAnswer;
import dev.siaga.operator.NamedSecrets;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads where notices go, and what it takes to get in there. */
final class SinksReader {
    private static final String PAGERDUTY = "https://events.pagerduty.com/v2/enqueue";
    private static final String PAGERDUTY_ANSWERS = "https://api.pagerduty.com";
    private static final Set<String> TYPES =
            Set.of("slack", "teams", "telegram", "cloudEvents", "alertmanager", "pagerDuty", "mail");
    private static final String TELEGRAM = "https://api.telegram.org";
    /** So that one namespace can't load the process that renews the permits of all. */
    private static final int MOST_SINKS = 100;

    private final NamedSecrets secrets;
    private final Map<String, Supplier<Sink>> byName = new HashMap<>();
    private final Map<String, List<String>> parts = new HashMap<>();
    private final Set<String> forgetful = new HashSet<>();
    private final Set<String> answering = new HashSet<>();
    private final List<String> mistakes = new ArrayList<>();

    private SinksReader(NamedSecrets secrets) {
        this.secrets = secrets;
    }

    /**
     * @param forgetful those that take silence for an end
     * @param answering those that can be asked who took an incident on there
     * @param parts by the names that routes use: one that stands for several places is told as several sinks, none of which waits for another
     */
    record Sinks(
            Map<String, Supplier<Sink>> byName,
            Set<String> forgetful,
            Set<String> answering,
            Map<String, List<String>> parts,
            List<String> mistakes) {
        Sinks {
            byName = Map.copyOf(byName);
            forgetful = Set.copyOf(forgetful);
            answering = Set.copyOf(answering);
            parts = Map.copyOf(parts);
            mistakes = List.copyOf(mistakes);
        }
    }

    static Sinks read(Fields root, NamedSecrets secrets) {
        SinksReader reader = new SinksReader(secrets);
        root.object("sinks").ifPresent(all -> all.names().forEach(name -> reader.add(name, all)));
        return new Sinks(reader.byName, reader.forgetful, reader.answering, reader.parts, reader.mistakes);
    }

    private void add(String name, Fields all) {
        Fields sink = all.object(name).orElseThrow(() -> new MalformedAnswer("sinks.%s is empty".formatted(name)));
        known(sink, "sinks." + name, TYPES);
        if (sink.names().size() != 1) {
            throw new MalformedAnswer(
                    "sinks.%s must be exactly one of %s".formatted(name, String.join(", ", sorted(TYPES))));
        }
        String type = sink.names().getFirst();
        String path = "sinks." + name + "." + type;
        Fields fields = sink.object(type).orElseThrow(() -> new MalformedAnswer("%s is empty".formatted(path)));
        Map<String, Supplier<Sink>> read = type.equals("alertmanager")
                ? alertmanagers(name, fields, path)
                : Map.of(name, sink(type, fields, path));
        if (byName.size() + read.size() > MOST_SINKS) {
            mistakes.add("sinks.%s gets no notices: a namespace may have %d sinks, so remove some"
                    .formatted(name, MOST_SINKS));
            parts.put(name, List.of());
            return;
        }
        byName.putAll(read);
        parts.put(name, List.copyOf(read.keySet()));
        if (type.equals("alertmanager")) {
            forgetful.addAll(read.keySet());
        }
        if (fields.has("apiTokenSecret")) {
            answering.add(name);
        }
    }

    private Supplier<Sink> sink(String type, Fields f, String path) {
        return switch (type) {
            case "slack", "teams" -> {
                known(f, path, Set.of("urlSecret", "basicSecret", "caSecret"));
                Supplier<Secret> url = secret(f, "urlSecret", path);
                Supplier<SinkAccess> access = access(f, path, List.of());
                yield () -> type.equals("slack")
                        ? new Sink.Slack(url.get(), access.get())
                        : new Sink.Teams(url.get(), access.get());
            }
            case "cloudEvents" -> {
                known(f, path, Set.of("url", "tokenSecret", "basicSecret", "caSecret"));
                URI url = url(required(f, "url", path), path + ".url");
                Supplier<SinkAccess> access = access(f, path, List.of(url));
                yield () -> new Sink.CloudEvents(url, access.get());
            }
            case "pagerDuty" -> {
                known(
                        f,
                        path,
                        Set.of("url", "routingKeySecret", "basicSecret", "caSecret", "apiUrl", "apiTokenSecret"));
                URI url = url(f.text("url").orElse(PAGERDUTY), path + ".url");
                Supplier<Secret> key = secret(f, "routingKeySecret", path);
                Supplier<SinkAccess> access = access(f, path, List.of(url));
                URI api = url(f.text("apiUrl").orElse(PAGERDUTY_ANSWERS), path + ".apiUrl");
                Optional<Supplier<Secret>> token =
                        f.has("apiTokenSecret") ? Optional.of(secret(f, "apiTokenSecret", path)) : Optional.empty();
                yield () -> new Sink.PagerDuty(
                        url,
                        key.get(),
                        access.get(),
                        token.map(Supplier::get).map(secret -> new Sink.PagerDuty.Answers(api, secret)));
            }
            case "telegram" -> telegram(f, path);
            default -> MailSinkReader.read(f, path, secrets, mistakes::add);
        };
    }

    /** Members of a cluster don't tell each other of alerts. The first keeps the sink's name, so that a second may be added at any time. */
    private Map<String, Supplier<Sink>> alertmanagers(String name, Fields f, String path) {
        known(f, path, Set.of("url", "urls", "tokenSecret", "basicSecret", "caSecret"));
        if (f.has("url") == f.has("urls")) {
            throw new MalformedAnswer(path
                    + (f.has("url")
                            ? " has both url and urls: remove one"
                            : ".url is missing: write it, or in urls those of all Alertmanagers of a cluster"));
        }
        List<URI> urls = f.has("url")
                ? List.of(url(required(f, "url", path), path + ".url"))
                : f.texts("urls").stream()
                        .map(text -> url(text, path + ".urls"))
                        .toList();
        if (urls.isEmpty()) {
            throw new MalformedAnswer(path + ".urls is empty: name at least one address");
        }
        Supplier<SinkAccess> access = access(f, path, urls);
        Map<String, Supplier<Sink>> cluster = new LinkedHashMap<>();
        for (URI url : urls) {
            String own = cluster.isEmpty() ? name : name + "/" + place(url);
            cluster.put(own, () -> new Sink.Alertmanager(url, access.get()));
        }
        return cluster;
    }

    /** Never with a password that stands before the host. */
    private static String place(URI url) {
        return url.getHost() + (url.getPort() < 0 ? "" : ":" + url.getPort()) + url.getPath();
    }

    private Supplier<Sink> telegram(Fields f, String path) {
        known(f, path, Set.of("botTokenSecret", "chatId", "topicId", "url", "basicSecret", "caSecret"));
        URI url = url(f.text("url").orElse(TELEGRAM), path + ".url");
        Supplier<Secret> token = secret(f, "botTokenSecret", path);
        String chat = required(f, "chatId", path);
        if (!chat.matches("-?\\d{1,20}|@\\w{1,64}")) {
            throw new MalformedAnswer(
                    "%s.chatId: '%s' is no chat: write its number, such as -1001234567890, or the @name of a channel"
                            .formatted(path, chat));
        }
        OptionalLong topic = f.number("topicId");
        Supplier<SinkAccess> access = access(f, path, List.of(url));
        return () -> new Sink.Telegram(url, botToken(token.get(), path), chat, topic, access.get());
    }

    /** It becomes part of an address. */
    private static Secret botToken(Secret token, String path) {
        if (!token.text().matches("\\d+:[\\w-]+")) {
            throw new MalformedAnswer(
                    path
                            + ".botTokenSecret holds no token of a bot: it has digits, a colon and letters, without 'bot' in front");
        }
        return token;
    }

    /** A token, or a name and a password; and whose certificates to trust. */
    private Supplier<SinkAccess> access(Fields f, String path, List<URI> urls) {
        Optional<Supplier<Secret>> token =
                f.has("tokenSecret") ? Optional.of(secret(f, "tokenSecret", path)) : Optional.empty();
        Optional<String> basic = f.text("basicSecret");
        if (token.isPresent() && basic.isPresent()) {
            throw new MalformedAnswer(path + " has both tokenSecret and basicSecret: remove one");
        }
        Optional<String> authority = f.text("caSecret");
        urls.stream()
                .filter(url -> authority.isPresent() && url.getScheme().equals("http"))
                .findFirst()
                .ifPresent(url -> {
                    throw new MalformedAnswer("%s.caSecret is set but %s is not https: %s"
                            .formatted(path, url, "change the address, or remove caSecret"));
                });
        return () -> new SinkAccess(
                Stream.concat(
                                token.map(Supplier::get).map(SinkAccess::bearer).stream(),
                                basic.map(this::pair).map(SinkAccess::basic).stream())
                        .findFirst(),
                authority.map(this::authority));
    }

    private String pair(String secret) {
        return secrets.text(secret, "username") + ":" + secrets.text(secret, "password");
    }

    private String authority(String secret) {
        return secrets.authority(secret).get("ca.crt").strip();
    }

    private Supplier<Secret> secret(Fields f, String field, String path) {
        Fields reference = f.object(field)
                .orElseThrow(() -> new MalformedAnswer(
                        "%s.%s is missing: name a Secret of this namespace, as {name: ..., key: ...}"
                                .formatted(path, field)));
        String name = required(reference, "name", path + "." + field);
        String key = required(reference, "key", path + "." + field);
        return () -> new Secret(secrets.text(name, key));
    }

    private static URI url(String text, String path) {
        try {
            URI url = URI.create(text);
            if (Set.of("http", "https").contains(String.valueOf(url.getScheme())) && url.getHost() != null) {
                return url;
            }
        } catch (IllegalArgumentException _) {
            // Told below, like any other text that is no address.
        }
        throw new MalformedAnswer("%s: '%s' is no http or https address".formatted(path, text));
    }
}
