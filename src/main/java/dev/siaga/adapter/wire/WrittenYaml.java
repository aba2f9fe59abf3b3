package dev.siaga.adapter.wire;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.ConstructNode;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.resolver.ScalarResolver;
import org.snakeyaml.engine.v2.schema.FailsafeSchema;
import org.snakeyaml.engine.v2.schema.JsonSchema;

/**
 * Reads a YAML file that people write by hand. Every value stays the text that was typed, so that a service called 2048 or 1.10 keeps its name; what
 * can't be read is told with its line.
 */
public final class WrittenYaml {
    private static final Pattern NOTHING = Pattern.compile("|~|null|Null|NULL");
    private static final int DEEPEST = 64;
    /** Aliases let a short file stand for a huge one. */
    private static final int MOST_VALUES = 100_000;

    private final String name;
    private int values;

    private WrittenYaml(String name) {
        this.name = name;
    }

    /** Only what stands for nothing isn't a text. */
    private static final class Texts extends FailsafeSchema {
        @Override
        public ScalarResolver getScalarResolver() {
            return (text, plain) -> plain && NOTHING.matcher(text).matches() ? Tag.NULL : Tag.STR;
        }

        @Override
        public Map<Tag, ConstructNode> getSchemaTagConstructors() {
            return new JsonSchema().getSchemaTagConstructors();
        }
    }

    /**
     * An empty object for a file that is empty or only has comments.
     *
     * @param name of the file, for messages
     */
    public static JsonNode tree(String name, String written) {
        String text = WrittenText.normalized(name, written);
        List<Object> documents = new ArrayList<>();
        try {
            new Load(LoadSettings.builder().setSchema(new Texts()).build())
                    .loadAllFromString(text)
                    .forEach(documents::add);
        } catch (MarkedYamlEngineException e) {
            throw new MalformedAnswer(trouble(name, e));
        } catch (ReaderException e) {
            int at = text.indexOf(e.getCodePoint());
            throw new MalformedAnswer("%s, line %d: the character U+%04X isn't allowed in YAML: remove it"
                    .formatted(name, line(text, at), e.getCodePoint()));
        } catch (YamlEngineException e) {
            throw new MalformedAnswer("%s isn't YAML: %s".formatted(name, e.getMessage()));
        } catch (StackOverflowError _) {
            throw new MalformedAnswer(name + " is nested too deeply");
        }
        documents.removeIf(Objects::isNull);
        if (documents.size() > 1) {
            throw new MalformedAnswer(
                    "%s holds %d documents with --- between: make them one".formatted(name, documents.size()));
        }
        return documents.isEmpty()
                ? JsonNodeFactory.instance.objectNode()
                : new WrittenYaml(name).node(documents.getFirst(), 0);
    }

    /** A syntax error in one line. */
    public static String trouble(String name, MarkedYamlEngineException e) {
        int line = e.getProblemMark()
                .or(e::getContextMark)
                .map(mark -> mark.getLine() + 1)
                .orElse(1);
        String problem = String.valueOf(e.getProblem());
        return "%s, line %d: %s"
                .formatted(
                        name,
                        line,
                        problem.contains("\\t(TAB)")
                                ? "it has a tab where YAML takes only spaces: replace it"
                                : problem.replaceFirst(" \\(Do not use .*", ""));
    }

    private static int line(String text, int at) {
        return 1
                + (int) text.substring(0, Math.max(0, at))
                        .chars()
                        .filter(c -> c == '\n')
                        .count();
    }

    private JsonNode node(Object value, int depth) {
        if (depth > DEEPEST || ++values > MOST_VALUES) {
            throw new MalformedAnswer(name + " is nested too deeply, or its aliases stand for too much");
        }
        return switch (value) {
            case null -> JsonNodeFactory.instance.nullNode();
            case Map<?, ?> map -> {
                ObjectNode object = JsonNodeFactory.instance.objectNode();
                map.forEach((key, field) -> object.set(String.valueOf(key), node(field, depth + 1)));
                yield object;
            }
            case Iterable<?> list -> {
                ArrayNode array = JsonNodeFactory.instance.arrayNode();
                list.forEach(item -> array.add(node(item, depth + 1)));
                yield array;
            }
            default -> JsonNodeFactory.instance.textNode(value.toString());
        };
    }
}
