package dev.siaga.cli;

import dev.siaga.cli.Connection.Answer;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists the objects of one kind, with the options that {@code kubectl get} has taught everybody. */
abstract class ListCommand<T extends HasMetadata> extends ClusterCommand implements Callable<Integer> {
    static final Duration EVERY = Duration.ofSeconds(2);

    private final Class<T> kind;

    @Parameters(arity = "0..*", paramLabel = "NAME", description = "Only those of these names.")
    private List<String> names = List.of();

    @Option(
            names = {"-A", "--all-namespaces"},
            description = "Those of all namespaces.")
    private boolean everywhere;

    @Option(
            names = {"-l", "--selector"},
            paramLabel = "LABELS",
            description = "Only those with these labels, such as team=orders.")
    private String selector;

    @Option(names = "--no-headers", description = "Don't print the table's header.")
    private boolean bare;

    @Option(
            names = {"-w", "--watch"},
            description = "Show them again every two seconds until interrupted.")
    private boolean watch;

    ListCommand(Class<T> kind) {
        this.kind = kind;
    }

    /** Exit code 1 when a context didn't answer. A name need only be found in one. */
    @Override
    public final Integer call() throws InterruptedException {
        boolean complete = show();
        while (watch) {
            Thread.sleep(EVERY);
            output().clear();
            complete = show();
        }
        return complete ? 0 : 1;
    }

    private boolean show() {
        List<Answer<List<T>>> answers = connection().everywhere(this::found);
        Map<String, List<T>> found = new LinkedHashMap<>();
        answers.forEach(answer -> found.put(answer.context(), answer.result().orElse(List.of())));
        List<Answer<List<T>>> failed =
                answers.stream().filter(answer -> answer.result().isEmpty()).toList();
        if (failed.size() == answers.size()) {
            Connection.requireAll(answers);
        }
        List<String> beyond = names.isEmpty() && selector == null
                ? beyond(
                        answers.stream()
                                .filter(answer -> answer.result().isPresent())
                                .map(Answer::context)
                                .toList(),
                        everywhere)
                : List.of();
        boolean complete = failed.isEmpty() && beyond.isEmpty();
        boolean inline = output().forPeople() && !bare;
        output().print(found, () -> lines(found, complete, inline ? beyond : List.of()));
        if (!inline) {
            output().warn(beyond);
        }
        failed.forEach(answer -> output().warn("context %s: %s".formatted(answer.context(), answer.trouble())));
        return failed.isEmpty() || !names.isEmpty();
    }

    private List<T> found(Cluster cluster) {
        if (!names.isEmpty()) {
            if (everywhere) {
                throw new Problem("a name is of one namespace: leave out -A, or the name");
            }
            return names.stream().map(name -> cluster.named(kind, name)).toList();
        }
        return cluster.all(kind, everywhere, selector).stream()
                .filter(this::listed)
                .toList();
    }

    private List<String> lines(Map<String, List<T>> found, boolean complete, List<String> beyond) {
        boolean several = found.size() > 1;
        var table = new Columns(cells(several, "CONTEXT", "NAMESPACE", headings(output().wide())));
        found.forEach((context, objects) -> objects.forEach(object ->
                table.row(cells(several, context, object.getMetadata().getNamespace(), row(object, output().wide())))));
        List<String> lines = new ArrayList<>(table.lines());
        if (bare) {
            return lines.stream().skip(1).toList();
        }
        if (lines.isEmpty()) {
            lines.add(
                    selector != null
                            ? "nothing has these labels"
                            : complete ? none() : "none in the contexts that answered");
        }
        if (!beyond.isEmpty()) {
            lines.add("");
            lines.addAll(beyond);
        }
        return lines;
    }

    private List<String> cells(boolean several, String context, String namespace, List<String> others) {
        List<String> cells = new ArrayList<>();
        if (several) {
            cells.add(Words.plain(context));
        }
        if (everywhere) {
            cells.add(namespace);
        }
        cells.addAll(others);
        return cells;
    }

    /** What must be said of the cities that these contexts don't reach, so that the list doesn't mislead. */
    List<String> beyond(List<String> contexts, boolean allNamespaces) {
        return List.of();
    }

    /** Whether it is shown where no name is given. */
    boolean listed(T object) {
        return true;
    }

    abstract List<String> headings(boolean wide);

    abstract List<String> row(T object, boolean wide);

    /** What is said where there is none. */
    abstract String none();
}
