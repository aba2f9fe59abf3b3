package dev.siaga.cli;

import dev.siaga.adapter.cloudnativepg.ClusterChange;
import dev.siaga.adapter.cloudnativepg.ClusterState;
import dev.siaga.adapter.patroni.Maker;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What {@code init} tells those who use Argo CD or Flux: lines of comments, with the settings to copy. */
final class GitOpsAdvice {
    /** Siaga's finalizer keeps a policy until its estate is handed back. Flux leaves it alone by itself. */
    private static final Written FINALIZERS =
            new Written("siaga.dev", "FailoverPolicy", List.of("/metadata/finalizers"));

    /** The fields that Siaga writes in the objects of a kind, as JSON pointers. */
    private record Written(String group, String kind, List<String> pointers) {
        String forArgo() {
            return "{group: %s, kind: %s, jsonPointers: %s}".formatted(group, kind, pointers);
        }

        String forFlux() {
            return "{target: {group: %s, kind: %s}, paths: %s}".formatted(group, kind, pointers);
        }
    }

    private GitOpsAdvice() {}

    static List<String> forCloudNativePg() {
        return lines(Optional.of(new Written(
                ClusterState.GROUP,
                "Cluster",
                List.of(
                        "/spec/replica",
                        "/spec/bootstrap",
                        "/spec/postgresql/synchronous",
                        "/spec/postgresql/parameters/" + ClusterChange.Disconnect.MARKER,
                        // CloudNativePG sets it by the role, so Flux would see a difference at every reconciliation.
                        "/spec/postgresql/parameters/archive_mode"))));
    }

    static List<String> forPatroni(Maker maker) {
        return lines(
                maker.moves() == Maker.Moves.BY_RESOURCE
                        ? Optional.of(new Written(
                                maker.kind().group(),
                                maker.kind().name(),
                                List.of("/spec/standby", "/spec/patroni/dynamicConfiguration/standby_cluster")))
                        : Optional.empty());
    }

    private static List<String> lines(Optional<Written> database) {
        return Stream.of(
                        Stream.of(
                                "With GitOps (docs/gitops.md), never prune these manifests, and keep spec.paused and spec.switchover of the FailoverPolicy out of Git."),
                        database.stream()
                                .map(written ->
                                        "Never take the ignored fields out of the %s in Git: the tool would remove them, and so promote a standby city."
                                                .formatted(written.kind())),
                        Stream.of(
                                "For Argo CD, add to the Application:",
                                Stream.concat(Stream.of(FINALIZERS), database.stream())
                                        .map(Written::forArgo)
                                        .collect(Collectors.joining(", ", "  ignoreDifferences: [", "]")),
                                "  syncPolicy: {syncOptions: [RespectIgnoreDifferences=true]}",
                                "For Flux, set in the Kustomization:",
                                "  prune: false"),
                        database.stream()
                                .map(written ->
                                        "  ignore: [%s] # needs kustomize-controller 1.9".formatted(written.forFlux())))
                .flatMap(part -> part)
                .toList();
    }
}
