package dev.siaga.cli;

import dev.siaga.api.v1alpha1.ServiceSLO;
import dev.siaga.operator.Freshness;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Goes before a rollout in a pipeline. Where Siaga isn't installed yet, or nothing is promised, there is nothing to wait for. */
@Command(
        name = "gate",
        description = {
            "Wait until every service level of the namespace allows a release.",
            "Exit code 0: they do, or there is none. 1: one of them still doesn't, and says why."
        })
final class SloGate extends ClusterCommand implements Callable<Integer> {
    @Option(
            names = "--timeout",
            paramLabel = "MINUTES",
            defaultValue = "30",
            description = "How many minutes to wait at most (default: 30); With 0 it checks once.")
    private int minutes;

    @Override
    public Integer call() {
        return connection().here(this::pass);
    }

    private int pass(Cluster cluster) {
        Instant end = Instant.now().plus(Duration.ofMinutes(minutes));
        List<String> told = List.of();
        while (true) {
            List<String> held = held(cluster);
            if (held.isEmpty()) {
                output().lines(List.of(
                        Words.good("every service level of %s allows a release".formatted(cluster.namespace()))));
                return 0;
            }
            if (!held.equals(told)) {
                output().lines(held);
                told = held;
            }
            if (!Instant.now().isBefore(end)) {
                return 1;
            }
            Move.pause();
        }
    }

    private static List<String> held(Cluster cluster) {
        return cluster.asked(ServiceSLO.class, () -> cluster.client().supports(ServiceSLO.class))
                ? cluster.all(ServiceSLO.class).stream()
                        .flatMap(slo -> held(slo, Instant.now()).stream())
                        .toList()
                : List.of();
    }

    /** What keeps a release back. */
    static Optional<String> held(ServiceSLO slo, Instant now) {
        return why(slo, now)
                .map(why -> "%s holds releases: %s".formatted(slo.getMetadata().getName(), why));
    }

    /** What was allowed for an earlier manifest, or by an operator that has stopped since, allows nothing. */
    private static Optional<String> why(ServiceSLO slo, Instant now) {
        Optional<Condition> release = SloCommand.release(slo)
                .filter(said -> said.getObservedGeneration() == null
                        || said.getObservedGeneration().equals(slo.getMetadata().getGeneration()));
        if (release.isEmpty()) {
            return Optional.of("it was not evaluated yet");
        }
        if (!release.get().getStatus().equals("True")) {
            return Optional.of(release.get().getMessage());
        }
        return Words.instant(slo.getStatus().lastEvaluation())
                .filter(at -> at.plus(Freshness.of(slo)).isBefore(now))
                .map("no operator has evaluated it since %s: see kubectl siaga doctor"::formatted);
    }
}
