package dev.siaga.lab.rights;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One verb on one resource, as a role grants it and as a request needs it: {@code group} is empty for the core group, {@code resource} has its
 * subresource after a slash, and {@code name} is there where only one object is meant.
 */
record Right(Reach reach, String group, String resource, String verb, Optional<String> name) {
    private static final String OWN_KINDS = "siaga.dev";
    private static final String EVENTS = "events";
    /** Where the API servers are: it stands in the namespace default, whether Siaga works there or not. */
    private static final String API_SERVERS = "get endpoints kubernetes";

    static Stream<Right> of(
            Reach reach, List<String> groups, List<String> resources, List<String> verbs, List<String> names) {
        List<Optional<String>> objects = names.isEmpty()
                ? List.of(Optional.empty())
                : names.stream().map(Optional::of).toList();
        return groups.stream()
                .flatMap(group -> resources.stream()
                        .flatMap(resource -> verbs.stream()
                                .flatMap(verb ->
                                        objects.stream().map(name -> new Right(reach, group, resource, verb, name)))));
    }

    /** Whether a request needs this one, wherever it was sent: of a right that names its object, for that object. */
    boolean covers(Right used) {
        return group.equals(used.group)
                && resource.equals(used.resource)
                && verb.equals(used.verb)
                && (name.isEmpty() || name.equals(used.name));
    }

    /** Whether a refused request wanted the same as another. What is to be created has no name until it is let in. */
    boolean asksLike(Right other) {
        return verb.equals("create") ? covers(other) : equals(other);
    }

    /** The same request in a namespace that has resources of Siaga. */
    Right besideResources() {
        return reach == Reach.CLUSTER && !words().equals(API_SERVERS)
                ? new Right(Reach.ESTATES, group, resource, verb, name)
                : this;
    }

    boolean ofOwnKind() {
        return group.equals(OWN_KINDS);
    }

    /** Whether it lets the operator say what is wrong, which it must in any namespace. */
    boolean tells() {
        return ofOwnKind() || resource.equals(EVENTS);
    }

    /** Without its reach. */
    String words() {
        return "%s %s%s%s"
                .formatted(
                        verb,
                        resource,
                        group.isEmpty() ? "" : "." + group,
                        name.map(n -> " " + n).orElse(""));
    }

    @Override
    public String toString() {
        return words() + " (" + reach.words() + ")";
    }
}
