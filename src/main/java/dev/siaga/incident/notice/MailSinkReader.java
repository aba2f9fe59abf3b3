package dev.siaga.incident.notice;

import static dev.siaga.incident.notice.NotificationsReader.known;
import static dev.siaga.incident.notice.NotificationsReader.required;

import dev.siaga.adapter.notify.MailAddresses;
import dev.siaga.adapter.notify.Secret;
import dev.siaga.adapter.notify.Sink;
import dev.siaga.adapter.wire.Fields;
import dev.siaga.adapter.wire.MalformedAnswer;
import dev.siaga.operator.NamedSecrets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Reads a mail sink. A wrong host or address is reported, and keeps no notice from the other sinks and addresses. */
final class MailSinkReader {
    private static final int SUBMISSION = 587;
    private static final int SUBMISSION_OVER_TLS = 465;
    private static final int HIGHEST_PORT = 65_535;
    private static final Pattern NAME_OR_IP =
            Pattern.compile("[\\p{L}\\p{N}_.-]+|\\[?[\\p{XDigit}.]*(:[\\p{XDigit}.]*){2,7}]?");

    private MailSinkReader() {}

    static Supplier<Sink> read(Fields f, String path, NamedSecrets secrets, Consumer<String> mistakes) {
        known(f, path, Set.of("host", "port", "tls", "loginSecret", "caSecret", "from", "to"));
        String host = required(f, "host", path);
        long port = f.number("port").orElse(SUBMISSION);
        if (port < 1 || port > HIGHEST_PORT) {
            throw new MalformedAnswer("%s.port: %d is no port: write one from 1 to 65535".formatted(path, port));
        }
        String tls = f.text("tls").orElse(port == SUBMISSION_OVER_TLS ? "IMPLICIT" : "START");
        if (!Set.of("START", "IMPLICIT", "NONE").contains(tls)) {
            throw new MalformedAnswer(path + ".tls is none of START, IMPLICIT, NONE");
        }
        Optional<String> authority = f.text("caSecret");
        if (authority.isPresent() && tls.equals("NONE")) {
            throw new MalformedAnswer(path + ".caSecret is set but tls is NONE: write START or IMPLICIT, or remove it");
        }
        String from = required(f, "from", path);
        List<String> to = recipients(f, path, mistakes);
        Optional<String> login = f.text("loginSecret");
        Optional<String> unusable = unusable(path, host, from, to);
        unusable.ifPresent(mistakes);
        return () -> {
            if (unusable.isPresent()) {
                throw new MalformedAnswer(unusable.get());
            }
            return new Sink.Mail(
                    host,
                    (int) port,
                    Sink.Mail.Tls.valueOf(tls),
                    login.map(name -> new Sink.Mail.Login(
                            secrets.text(name, "username"), new Secret(secrets.text(name, "password")))),
                    authority.map(name -> secrets.authority(name).get("ca.crt").strip()),
                    from,
                    to);
        };
    }

    private static List<String> recipients(Fields f, String path, Consumer<String> mistakes) {
        List<String> all = f.textOrTexts("to").stream()
                .flatMap(text -> MailAddresses.split(text).stream())
                .distinct()
                .toList();
        if (all.isEmpty()) {
            throw new MalformedAnswer(path + ".to is empty: name at least one address");
        }
        all.stream()
                .filter(address -> !MailAddresses.valid(address))
                .forEach(address -> mistakes.accept(noAddress(path + ".to", address)));
        return all.stream().filter(MailAddresses::valid).toList();
    }

    private static Optional<String> unusable(String path, String host, String from, List<String> to) {
        if (!NAME_OR_IP.matcher(host).matches()) {
            return Optional.of(
                    "%s.host: '%s' is no host name or IP address: write one host without a scheme, and its port as port"
                            .formatted(path, host));
        }
        if (!MailAddresses.valid(from)) {
            return Optional.of(noAddress(path + ".from", from));
        }
        return to.isEmpty() ? Optional.of(path + ".to has no valid address") : Optional.empty();
    }

    private static String noAddress(String field, String text) {
        return "%s: '%s' is no mail address: write it as name@example.org".formatted(field, text);
    }
}
