package dev.siaga.incident.notice;

import com.fasterxml.jackson.databind.JsonNode;
import dev.siaga.adapter.wire.Fields;
import dev.siaga.adapter.wire.MalformedAnswer;
import dev.siaga.operator.NamedSecrets;
import dev.siaga.rules.incident.RoutingTable;
import dev.siaga.rules.incident.RoutingTable.Route;
import dev.siaga.rules.words.Severity;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Reads who is told of what, and refuses what can't be meant: each trouble names its field. */
final class NotificationsReader {

    private NotificationsReader() {}

    static Notifications read(JsonNode tree, NamedSecrets secrets) {
        if (!tree.isObject()) {
            throw new MalformedAnswer("%s has neither sinks nor routes: %s"
                    .formatted(Notifications.KEY, "config/samples/incident.yaml has an example"));
        }
        Fields root = Fields.of(tree, "");
        known(root, "", Set.of("sinks", "routes"));
        SinksReader.Sinks sinks = SinksReader.read(root, secrets);
        List<Route> routes = root.list("routes", route -> route(route, sinks.parts()));
        if (routes.isEmpty()) {
            throw new MalformedAnswer("routes is empty: name at least one route");
        }
        return new Notifications.Usable(
                new RoutingTable(routes), sinks.forgetful(), sinks.answering(), sinks.byName(), sinks.mistakes());
    }

    private static Route route(Fields route, Map<String, List<String>> sinks) {
        known(route, "routes", Set.of("severities", "cities", "services", "sinks", "contacts"));
        Route read = new Route(
                route.texts("severities").stream()
                        .map(NotificationsReader::severity)
                        .toList(),
                route.texts("cities"),
                route.texts("services"),
                route.texts("sinks"),
                route.list("contacts", contact -> {
                    known(contact, "routes.contacts", Set.of("sinks"));
                    return contact.texts("sinks");
                }));
        Stream.concat(read.sinks().stream(), read.contacts().stream().flatMap(List::stream))
                .filter(name -> !sinks.containsKey(name))
                .findFirst()
                .ifPresent(name -> {
                    throw new MalformedAnswer(
                            "routes names the sink %s, which is not in sinks: add it, or correct the name"
                                    .formatted(name));
                });
        return new Route(
                read.severities(),
                read.cities(),
                read.services(),
                parts(read.sinks(), sinks),
                read.contacts().stream().map(names -> parts(names, sinks)).toList());
    }

    private static List<String> parts(List<String> names, Map<String, List<String>> sinks) {
        return names.stream().flatMap(name -> sinks.get(name).stream()).toList();
    }

    private static Severity severity(String word) {
        try {
            return Severity.valueOf(word);
        } catch (IllegalArgumentException _) {
            throw new MalformedAnswer("routes.severities: %s is none of SEV1, SEV2, SEV3, SEV4".formatted(word));
        }
    }

    static String required(Fields f, String field, String path) {
        return f.text(field)
                .filter(text -> !text.isBlank())
                .orElseThrow(() -> new MalformedAnswer("%s.%s is missing".formatted(path, field)));
    }

    static void known(Fields f, String path, Set<String> names) {
        f.names().stream().filter(name -> !names.contains(name)).findFirst().ifPresent(name -> {
            throw new MalformedAnswer("%s%s is unknown: known are %s"
                    .formatted(path.isEmpty() ? "" : path + ".", name, String.join(", ", sorted(names))));
        });
    }

    static List<String> sorted(Set<String> names) {
        return names.stream().sorted().toList();
    }
}
