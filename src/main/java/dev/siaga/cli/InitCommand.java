package dev.siaga.cli;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "init",
        description = {
            "Write the manifests of an estate for the Patroni clusters, or the Clusters of CloudNativePG, that are there already.",
            "It reads the context of each city, or only those that --context names. What it can't find is marked CHANGE-ME. It changes nothing in any cluster: read the manifests, then apply them in every city.",
            "Of an estate that Siaga manages already, it shows only what differs."
        })
final class InitCommand extends ClusterCommand implements Callable<Integer> {
    @Mixin
    private EstateOptions options;

    @Option(
            names = "--cluster-patch",
            paramLabel = "CITY",
            description =
                    "Instead of the manifests, write the patch that adds the fencing agent to this city's database: for kubectl patch --patch-file. A Cluster of CloudNativePG is also prepared by it, and needs --type=merge.")
    private Optional<String> patchFor = Optional.empty();

    @Option(names = "--whole", description = "Print the whole manifests, also if Siaga manages the estate already.")
    private boolean whole;

    @Override
    public Integer call() {
        Optional<Path> file = options.file();
        // With --city, the option --context only chooses which of the cities are asked.
        List<String> named = options.contexts().isEmpty() ? connection().named() : List.of();
        var init = new InitDraft(
                options, CityContexts.read(connection()::everywhereOr, named, options), connection()::everywhereOr);
        if (patchFor.isPresent()) {
            write(file, init.patch(patchFor.get(), output()::warn), "kubectl patch the database with it");
            return 0;
        }
        InitDraft.Draft draft = init.draft();
        draft.warnings().forEach(output()::warn);
        String manifests = draft.manifests();
        var stored = new StoredEstate(
                options.estate(), init.search(StoredEstate::manifestsIn).byCity());
        if (stored.managed() && !whole && file.isEmpty()) {
            stored.difference(DraftedObjects.parse(manifests)).forEach(line -> output().text("# " + line));
            output().text("# For the whole manifests, add --whole or --to FILE.");
            return 0;
        }
        if (stored.managed()) {
            output().warn(StoredEstate.REPLACED);
        }
        write(file, manifests, "kubectl apply -f it in every city");
        return 0;
    }

    private void write(Optional<Path> file, String text, String next) {
        if (file.isEmpty()) {
            output().text(text);
            return;
        }
        EstateOptions.write(file.get(), text);
        output().lines(List.of("wrote %s: read it, then %s".formatted(file.get(), next)));
    }
}
