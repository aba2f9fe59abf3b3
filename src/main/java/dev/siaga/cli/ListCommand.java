package dev.siaga.cli;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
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

    @Override
    public final Integer call() throws InterruptedException {
        show();
        while (watch) {
            Thread.sleep(EVERY);
            output().clear();
            show();
        }
        return 0;
    }

    private void show() {
        List<T> found = connection().here(this::found);
        output().print(found, () -> lines(found));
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

    private List<String> lines(List<T> objects) {
        var table = new Columns(cells("NAMESPACE", headings(output().wide())));
        objects.forEach(object -> table.row(cells(object.getMetadata().getNamespace(), row(object, output().wide()))));
        List<String> lines = table.lines();
        return bare ? lines.stream().skip(1).toList() : lines.isEmpty() ? List.of(none()) : lines;
    }

    private List<String> cells(String namespace, List<String> others) {
        return everywhere ? Stream.concat(Stream.of(namespace), others.stream()).toList() : new ArrayList<>(others);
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
