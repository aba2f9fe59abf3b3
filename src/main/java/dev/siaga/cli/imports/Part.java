package dev.siaga.cli.imports;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** One object of a file. It remembers what was read of it: whatever is left over at the end has no counterpart, and is told. */
final class Part {
    private static final Set<String> OF_KUBERNETES = Set.of("apiVersion", "kind", "version", "status");
    private static final Set<String> OF_ITS_METADATA = Set.of(
            "uid",
            "resourceVersion",
            "generation",
            "creationTimestamp",
            "managedFields",
            "selfLink",
            "ownerReferences");

    private final Map<?, ?> fields;
    private final String path;
    private final Set<String> read = new HashSet<>();
    private final Map<String, List<Part>> children = new LinkedHashMap<>();

    private Part(Map<?, ?> fields, String path) {
        this.fields = fields;
        this.path = path;
    }

    static Part document(Map<?, ?> fields) {
        Object metadata = fields.get("metadata");
        Object name = metadata instanceof Map<?, ?> map ? map.get("name") : fields.get("service");
        var part = new Part(fields, name == null ? "" : name + " ");
        part.read.addAll(OF_KUBERNETES);
        return part;
    }

    String path() {
        return path.strip();
    }

    String path(String name) {
        return path + name;
    }

    /** A word or a number, as it is written. */
    Optional<String> text(String... names) {
        return Stream.of(names)
                .flatMap(name -> Optional.ofNullable(take(name)).stream())
                .filter(value -> !(value instanceof Map) && !(value instanceof List))
                .map(value -> value.toString().strip())
                .filter(value -> !value.isEmpty())
                .findFirst();
    }

    boolean flag(String name) {
        return Boolean.TRUE.equals(take(name));
    }

    /** An object, under the first of its names that is there. */
    Optional<Part> part(String... names) {
        return Stream.of(names).flatMap(name -> children(name).stream()).findFirst();
    }

    List<Part> parts(String name) {
        return children(name);
    }

    /** Texts by their names, such as labels. */
    Map<String, String> texts(String name) {
        Map<String, String> texts = new LinkedHashMap<>();
        part(name)
                .ifPresent(part -> part.fields.forEach((key, value) -> {
                    if (value instanceof String text) {
                        part.read.add(key.toString());
                        texts.put(key.toString(), text);
                    }
                }));
        return texts;
    }

    /** Says what is there under a name, and that somebody has seen to it. */
    boolean has(String name) {
        Object value = take(name);
        return value != null
                && !(value instanceof List<?> list && list.isEmpty())
                && !(value instanceof Map<?, ?> map && map.isEmpty());
    }

    /** What nobody has read, each by its path. */
    List<String> leftovers() {
        List<String> left = new ArrayList<>();
        fields.forEach((key, value) -> {
            String name = key.toString();
            if (children.containsKey(name)) {
                children.get(name).forEach(child -> left.addAll(child.leftovers()));
            } else if (!read.contains(name) && value != null) {
                left.add(path + name);
            }
        });
        return left;
    }

    private List<Part> children(String name) {
        return children.computeIfAbsent(name, _ -> {
            Object value = fields.get(name);
            if (value instanceof Map<?, ?> map) {
                var child = new Part(map, path + name + ".");
                if (name.equals("metadata")) {
                    child.read.addAll(OF_ITS_METADATA);
                }
                return List.of(child);
            }
            if (value instanceof List<?> list) {
                List<Part> parts = new ArrayList<>();
                for (Object item : list) {
                    if (item instanceof Map<?, ?> map) {
                        parts.add(new Part(map, "%s%s[%d].".formatted(path, name, parts.size())));
                    }
                }
                return parts;
            }
            return List.of();
        });
    }

    private Object take(String name) {
        read.add(name);
        return fields.get(name);
    }

    /** Whether a nested field has this value. That doesn't count as reading it. */
    boolean isAt(boolean expected, String... names) {
        Object value = fields;
        for (String name : names) {
            value = value instanceof Map<?, ?> map ? map.get(name) : null;
        }
        return String.valueOf(expected).equalsIgnoreCase(String.valueOf(value));
    }

    /** Nothing in it is reported: its service level was refused as a whole. */
    void skip() {
        children.clear();
        fields.keySet().forEach(name -> read.add(name.toString()));
    }
}
