package dev.siaga.cli;

import dev.siaga.cli.Connection.Answer;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Exit code 0 when the estate is Normal in every context that was asked and all agree, 1 otherwise. */
@Command(
        name = "status",
        description = {
            "Show the primary city, whether a failover is possible, the replication lag, current problems and the error budgets.",
            "Exit code 0: Normal, writes have not stopped, and all contexts that were asked agree. 1: not."
        })
final class StatusCommand extends EstateCommand implements Callable<Integer> {
    private static final Duration EVERY = Duration.ofSeconds(2);

    @Option(
            names = {"-w", "--watch"},
            description = "Show it again every two seconds until interrupted.")
    private boolean watch;

    @Option(
            names = {"-A", "--all-namespaces"},
            description = "All estates of all namespaces.")
    private boolean everywhere;

    @Override
    public Integer call() throws InterruptedException {
        if (everywhere && estate().isPresent()) {
            throw new Problem("an estate is of one namespace: leave out -A, or its name");
        }
        boolean well = show();
        while (watch) {
            Thread.sleep(EVERY);
            output().clear();
            well = show();
        }
        return well ? 0 : 1;
    }

    private boolean show() {
        List<Answer<List<Sight>>> answers = connection()
                .everywhere(cluster -> everywhere ? Sight.everywhere(cluster) : List.of(Sight.in(cluster, estate())));
        List<Sight> sights =
                Connection.results(answers).stream().flatMap(List::stream).toList();
        Map<String, List<HasMetadata>> objects = new LinkedHashMap<>();
        answers.forEach(answer -> objects.put(
                answer.context(),
                answer.result().stream()
                        .flatMap(List::stream)
                        .flatMap(sight -> sight.objects().stream())
                        .distinct()
                        .toList()));
        Instant now = Instant.now();
        output().print(objects, () -> lines(answers, sights, now));
        return answers.stream().allMatch(answer -> answer.result().isPresent())
                && sights.stream()
                        .allMatch(sight -> sight.normal()
                                && !sight.writesStopped()
                                && sight.outdated(now).isEmpty())
                && estates(sights).values().stream()
                        .allMatch(same -> Sight.disagreement(same).isEmpty());
    }

    /** What is said of the same estate. Of one alone the namespaces may be called differently in each city. */
    private Map<String, List<Sight>> estates(List<Sight> sights) {
        return sights.stream()
                .collect(Collectors.groupingBy(
                        sight -> everywhere ? sight.name() + ": " : "", LinkedHashMap::new, Collectors.toList()));
    }

    private List<String> lines(List<Answer<List<Sight>>> answers, List<Sight> sights, Instant now) {
        List<String> lines = new ArrayList<>();
        for (Answer<List<Sight>> answer : answers) {
            if (answers.size() > 1) {
                lines.add("@|bold,underline as %s sees it|@".formatted(answer.context()));
            }
            List<Sight> seen = answer.result().orElse(List.of());
            for (Sight sight : seen) {
                lines.addAll(StatusText.of(sight, output().wide(), now));
                if (sight != seen.getLast()) {
                    lines.add("");
                }
            }
            if (answer.result().isEmpty()) {
                lines.add(Words.bad("not to be asked: " + Words.plain(answer.trouble())));
            }
            if (answers.size() > 1) {
                lines.add("");
            }
        }
        estates(sights).forEach((estate, same) -> lines.addAll(agreement(estate, same)));
        return lines;
    }

    private static List<String> agreement(String estate, List<Sight> sights) {
        Map<String, String> views = Sight.disagreement(sights);
        if (views.isEmpty()) {
            boolean writes = sights.stream()
                    .flatMap(sight -> sight.availability().stream())
                    .allMatch(now -> now.writer().isPresent());
            return sights.size() < 2
                    ? List.of()
                    : List.of("%sall %d that answered agree: %s%s"
                            .formatted(
                                    estate,
                                    sights.size(),
                                    sights.getFirst().view(),
                                    writes ? "" : ", but not all of them see a primary that accepts writes"));
        }
        List<String> lines = new ArrayList<>();
        lines.add(Words.bad(estate + "the cities don't agree who is primary:"));
        views.forEach((context, view) -> lines.add("  " + context + ": " + view));
        return lines;
    }
}
