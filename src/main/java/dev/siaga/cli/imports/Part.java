package dev.siaga.cli.imports;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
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
    private static final Set<String> TRUE = Set.of("true", "yes", "on", "y");
    private static final Set<String> FALSE = Set.of("false", "no", "off", "n");
    private static final int LONGEST_NAME = 100;

    private final Mapping mapping;
    private final Map<String, Object> fields;
    private final String path;
    private final Set<String> read = new HashSet<>();
    private final Map<String, List<Part>> children = new LinkedHashMap<>();

    private Part(Mapping mapping, String path) {
        this.mapping = mapping;
        this.fields = mapping.fields();
        this.path = path;
    }

    static Part document(Mapping mapping) {
        var unnamed = new Part(mapping, "");
        String name =
                unnamed.at("metadata", "name").or(() -> unnamed.at("service")).orElse("");
        var part =
                new Part(mapping, name.isEmpty() ? "" : name.substring(0, Math.min(LONGEST_NAME, name.length())) + " ");
        part.read.addAll(OF_KUBERNETES);
        return part;
    }

    int line() {
        return mapping.line();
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
                .filter(value -> value instanceof String)
                .map(value -> value.toString().strip())
                .filter(value -> !value.isEmpty())
                .findFirst();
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
                        part.read.add(key);
                        texts.put(key, text);
                    }
                }));
        return texts;
    }

    /** Says what is there under a name, and that somebody has seen to it. */
    boolean has(String name) {
        Object value = take(name);
        return value != null
                && !(value instanceof List<?> list && list.isEmpty())
                && !(value instanceof Mapping object && object.fields().isEmpty());
    }

    /** What nobody has read, each by its path. */
    List<String> leftovers() {
        List<String> left = new ArrayList<>();
        fields.forEach((name, value) -> {
            if (children.containsKey(name) && !(value instanceof String)) {
                children.get(name).forEach(child -> left.addAll(child.leftovers()));
            } else if (!read.contains(name) && value != null) {
                left.add(path + name);
            }
        });
        return left;
    }

    /** A message for each field in it whose first value doesn't count. */
    List<String> replaced() {
        List<String> found = new ArrayList<>();
        addReplaced(mapping, found);
        return found;
    }

    private static void addReplaced(Object value, List<String> found) {
        if (value instanceof Mapping object) {
            found.addAll(object.replaced());
            object.fields().values().forEach(field -> addReplaced(field, found));
        } else if (value instanceof List<?> list) {
            list.forEach(item -> addReplaced(item, found));
        }
    }

    private List<Part> children(String name) {
        return children.computeIfAbsent(name, _ -> {
            Object value = fields.get(name);
            if (value instanceof Mapping object) {
                var child = new Part(object, path + name + ".");
                if (name.equals("metadata")) {
                    child.read.addAll(OF_ITS_METADATA);
                }
                return List.of(child);
            }
            if (value instanceof List<?> list) {
                List<Part> parts = new ArrayList<>();
                for (int i = 0; i < list.size(); i++) {
                    if (list.get(i) instanceof Mapping object) {
                        parts.add(new Part(object, path + name + "[" + i + "]."));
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

    /** The text of a nested field. That doesn't count as reading it. */
    Optional<String> at(String... names) {
        Object value = mapping;
        for (String name : names) {
            value = value instanceof Mapping object ? object.fields().get(name) : null;
        }
        return value instanceof String text && !text.isBlank() ? Optional.of(text.strip()) : Optional.empty();
    }

    /** Whether a nested field has this value, in any spelling that kubectl knows. */
    boolean isAt(boolean expected, String... names) {
        return at(names)
                .filter(text -> (expected ? TRUE : FALSE).contains(text.toLowerCase(Locale.ROOT)))
                .isPresent();
    }

    /** Nothing in it is reported: its service level was refused as a whole. */
    void skip() {
        children.clear();
        read.addAll(fields.keySet());
    }
}
