package dev.siaga.cli.imports;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.DocumentStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;

/**
 * The documents of a YAML file, with the meaning that kubectl, Sloth and Pyrra give them. They are built from the parser's events, because the
 * library's own loader can't stop at a depth, and treats merge keys differently.
 */
public final class YamlDocuments {
    /** These limits keep an import within the plugin's heap. */
    private static final int MOST_MEBIBYTES = 4;

    private static final int LARGEST = MOST_MEBIBYTES << 20;
    private static final int MOST_VALUES = 100_000;
    private static final int DEEPEST = 100;
    private static final Set<String> NOTHING = Set.of("", "~", "null", "Null", "NULL");
    private static final String BYTE_ORDER_MARK = Character.toString(0xFEFF);

    /** @param value a mapping, a list, a text, or null for an empty document */
    record Document(int line, Object value) {}

    /** An alias counts as much as the value that it stands for. */
    private record Anchored(Object value, int values, int characters) {}

    private final Iterator<Event> events;
    private final Map<String, Anchored> anchors = new HashMap<>();
    private int values;
    private int characters;

    private YamlDocuments(String text) {
        // With a smaller buffer, the parser's time grows with the square of the longest word.
        events = new Parse(LoadSettings.builder()
                        .setBufferSize(text.length() + 2)
                        .setCodePointLimit(LARGEST)
                        .build())
                .parseString(text)
                .iterator();
    }

    /** @throws IllegalArgumentException if the file is too large */
    public static String text(InputStream file) throws IOException {
        byte[] bytes = file.readNBytes(LARGEST + 1);
        if (bytes.length > LARGEST) {
            throw new IllegalArgumentException(
                    "it is larger than %d MiB: import it in parts".formatted(MOST_MEBIBYTES));
        }
        // Where files were joined, each document may begin with a mark.
        return new YamlUnicodeReader(new ByteArrayInputStream(bytes))
                .readAllAsString()
                .replace(BYTE_ORDER_MARK, "");
    }

    /** @throws IllegalArgumentException at the first value beyond a limit */
    static List<Document> of(String text) {
        var reader = new YamlDocuments(text);
        List<Document> documents = new ArrayList<>();
        while (reader.events.hasNext()) {
            if (reader.events.next() instanceof DocumentStartEvent) {
                reader.anchors.clear();
                Event first = reader.events.next();
                documents.add(new Document(line(first), reader.value(first, 1)));
            }
        }
        return documents;
    }

    private Object value(Event event, int depth) {
        if (depth > DEEPEST) {
            throw refusal(event, "it is nested more than %d levels deep".formatted(DEEPEST));
        }
        if (event instanceof AliasEvent alias) {
            return aliased(alias);
        }
        int valuesBefore = values;
        int charactersBefore = characters;
        count(event, 1, event instanceof ScalarEvent scalar ? scalar.getValue().length() : 0);
        Object value = switch (event) {
            case ScalarEvent scalar ->
                scalar.isPlain() && NOTHING.contains(scalar.getValue()) ? null : scalar.getValue();
            case MappingStartEvent _ -> mapping(event, depth);
            default -> list(depth);
        };
        ((NodeEvent) event)
                .getAnchor()
                .ifPresent(anchor -> anchors.put(
                        anchor.getValue(), new Anchored(value, values - valuesBefore, characters - charactersBefore)));
        return value;
    }

    private Object aliased(AliasEvent alias) {
        String name = alias.getAlias().getValue();
        Anchored anchored = anchors.get(name);
        if (anchored == null) {
            throw refusal(alias, "*%s needs a complete anchor &%1$s earlier in the same document".formatted(name));
        }
        count(alias, anchored.values(), anchored.characters());
        return anchored.value();
    }

    private List<Object> list(int depth) {
        List<Object> items = new ArrayList<>();
        for (Event item = events.next(); !(item instanceof CollectionEndEvent); item = events.next()) {
            items.add(value(item, depth + 1));
        }
        return items;
    }

    /** As in Go's YAML library, whatever comes later wins. That is also true for a merge key. */
    private Mapping mapping(Event start, int depth) {
        var mapping = new Mapping(line(start), new LinkedHashMap<>(), new ArrayList<>());
        Set<String> written = new HashSet<>();
        for (Event key = events.next(); !(key instanceof CollectionEndEvent); key = events.next()) {
            String name = name(key, depth);
            Object value = value(events.next(), depth + 1);
            if (name.equals("<<")) {
                merge(key, value, mapping, written);
            } else {
                if (!written.add(name)) {
                    mapping.replaced()
                            .add("line %d: %s occurs again: the last value counts".formatted(line(key), name));
                }
                mapping.fields().put(name, value);
            }
        }
        return mapping;
    }

    private String name(Event key, int depth) {
        if (key instanceof ScalarEvent scalar && scalar.getAnchor().isEmpty()) {
            count(key, 0, scalar.getValue().length());
            return scalar.getValue();
        }
        if (value(key, depth + 1) instanceof String name) {
            return name;
        }
        throw refusal(key, "a key must be a text: if this is a template, render it first");
    }

    /** Of several mappings in one merge key, the first wins. */
    private static void merge(Event key, Object value, Mapping into, Set<String> written) {
        for (Object source : value instanceof List<?> list ? list.reversed() : Collections.singletonList(value)) {
            if (!(source instanceof Mapping merged)) {
                throw refusal(key, "<< needs an object, or a list of objects");
            }
            into.replaced().addAll(merged.replaced());
            merged.fields().forEach((name, field) -> {
                if (written.remove(name)) {
                    into.replaced()
                            .add("line %d: << replaces the %s before it, as in kubectl: to keep that, put << first"
                                    .formatted(line(key), name));
                }
                into.fields().put(name, field);
            });
        }
    }

    private void count(Event event, int moreValues, int moreCharacters) {
        values += moreValues;
        characters += moreCharacters;
        if (values > MOST_VALUES || characters > LARGEST) {
            throw refusal(
                    event,
                    "with its aliases written out, the file has more than %d values or %d MiB: import it in parts"
                            .formatted(MOST_VALUES, MOST_MEBIBYTES));
        }
    }

    private static IllegalArgumentException refusal(Event event, String why) {
        return new IllegalArgumentException("line %d: %s".formatted(line(event), why));
    }

    private static int line(Event event) {
        return event.getStartMark().orElseThrow().getLine() + 1;
    }
}
