package dev.siaga.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesList;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** How a command shows what it found: for people, or the very objects for programs. Colours are for terminals, and not where NO_COLOR is set. */
final class Output {
    private static final int PIECE = 500;
    private static final String DOCUMENT = "---\n";

    enum Format {
        wide,
        json,
        yaml,
        name
    }

    @Option(
            names = {"-o", "--output"},
            paramLabel = "wide|json|yaml|name",
            description =
                    "wide: more columns, where there are more. json, yaml: the objects instead of a summary. name: only their names.")
    private Format format;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    boolean wide() {
        return format == Format.wide;
    }

    /** Whether the lines are printed, and not the objects. */
    boolean forPeople() {
        return format == null || wide();
    }

    /** Objects as they are, one alone or several as a List; or the lines that tell of them. */
    void print(List<? extends HasMetadata> objects, Supplier<List<String>> lines) {
        if (format == Format.name) {
            objects.forEach(object -> text(name(object)));
        } else {
            structured(objects.size() == 1 ? objects.getFirst() : list(objects), lines);
        }
    }

    /** The objects of several contexts, each under its name. */
    void print(Map<String, ? extends List<? extends HasMetadata>> byContext, Supplier<List<String>> lines) {
        if (byContext.size() == 1 || format == Format.name) {
            byContext.values().forEach(objects -> print(objects, lines));
        } else {
            Map<String, Object> all = new LinkedHashMap<>();
            byContext.forEach((context, objects) -> all.put(context, list(objects)));
            structured(Map.of("contexts", all), lines);
        }
    }

    /** Any other thing that has a form for programs. */
    void structured(Object shown, Supplier<List<String>> lines) {
        var serialization = new KubernetesSerialization();
        switch (format) {
            case null -> lines(lines.get());
            case wide -> lines(lines.get());
            case json -> text(serialization.asJson(shown));
            case yaml -> text(serialization.asYaml(shown));
            case name -> throw nameless();
        }
    }

    /**
     * The same for an object that ends with a list which is too long to hold as a tree, or as a text.
     *
     * @param head all its other fields
     */
    void structured(ObjectNode head, String field, Stream<? extends JsonNode> items, Supplier<Stream<String>> lines) {
        var serialization = new KubernetesSerialization();
        var pieces = items.gather(Gatherers.windowFixed(PIECE)).iterator();
        if (forPeople()) {
            lines(lines.get());
        } else if (format == Format.json) {
            out().print(withoutEnd(serialization.asJson(head), "}") + ",\"" + field + "\":[");
            while (pieces.hasNext()) {
                out().print(withoutEnd(serialization.asJson(pieces.next()), "]").substring(1)
                        + (pieces.hasNext() ? "," : ""));
            }
            text("]}");
        } else if (format == Format.yaml) {
            out().print(serialization.asYaml(head) + field + (pieces.hasNext() ? ":\n" : ": []\n"));
            pieces.forEachRemaining(
                    piece -> out().print(serialization.asYaml(piece).substring(DOCUMENT.length())));
            text("");
        } else {
            throw nameless();
        }
    }

    void lines(List<String> lines) {
        lines(lines.stream());
    }

    /** println would flush each line. */
    private void lines(Stream<String> lines) {
        Ansi ansi = spec.commandLine().getColorScheme().ansi();
        PrintWriter out = out();
        lines.forEach(line -> out.print(Words.rendered(Words.printable(line), ansi) + System.lineSeparator()));
        out.flush();
    }

    /** One line without markup. */
    void say(String line) {
        text(Words.printable(line));
    }

    /** Beside the result, so that a program can still read that. */
    void warn(String text) {
        spec.commandLine().getErr().println("warning: " + Words.printable(text));
        spec.commandLine().getErr().flush();
    }

    /** The same for lines with markup. */
    void warn(List<String> lines) {
        lines.forEach(line -> warn(Ansi.OFF.string(line)));
    }

    void text(String text) {
        out().println(text);
        out().flush();
    }

    /** Begins the screen anew, where there is one. */
    void clear() {
        if (spec.commandLine().getColorScheme().ansi().enabled()) {
            out().print("\033[H\033[2J");
        }
    }

    private static Problem nameless() {
        return new Problem("-o name is for commands that show objects: take json or yaml");
    }

    private static String withoutEnd(String text, String end) {
        return text.substring(0, text.lastIndexOf(end));
    }

    /** As kubectl prints it: the kind and its group, and the name. */
    private static String name(HasMetadata object) {
        String group = HasMetadata.getGroup(object.getClass());
        return "%s%s/%s"
                .formatted(
                        HasMetadata.getSingular(object.getClass()),
                        group == null || group.isEmpty() ? "" : "." + group,
                        object.getMetadata().getName());
    }

    /** Without the builder, which would want one for each kind in it. */
    private static Object list(List<? extends HasMetadata> objects) {
        var list = new KubernetesList();
        list.setItems(objects.stream().map(HasMetadata.class::cast).toList());
        return list;
    }

    private PrintWriter out() {
        return spec.commandLine().getOut();
    }
}
