package dev.siaga.cli;

import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.api.v1alpha1.FailoverPolicyStatus;
import dev.siaga.estate.EstateMapping;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "discard",
        description = {
            "Show the data that Siaga would rewind or delete, and the copies that it has kept.",
            "With --approve, let it destroy exactly that data, once."
        })
final class DiscardCommand extends EstateCommand implements Runnable {
    @Option(
            names = "--approve",
            paramLabel = "ID",
            description = "The ID that this command, the condition DiscardPending or the Incident names.")
    private Optional<String> approve = Optional.empty();

    private record InCity(String context, FailoverPolicy policy) {
        Optional<FailoverPolicyStatus> status() {
            return Optional.ofNullable(policy.getStatus());
        }
    }

    @Override
    public void run() {
        if (approve.isPresent()) {
            approve(approve.get());
            return;
        }
        List<Connection.Answer<InCity>> answers = connection().everywhere(this::read);
        List<InCity> cities = Connection.results(answers);
        output().print(
                        cities.stream().map(InCity::policy).toList(),
                        () -> cities.stream()
                                .flatMap(city -> lines(city).stream())
                                .toList());
        Connection.requireAll(answers);
    }

    private InCity read(Cluster cluster) {
        return new InCity(cluster.context(), cluster.meant(FailoverPolicy.class, estate()));
    }

    /** Only the city that asks has this ID, so another one may be down. */
    private void approve(String id) {
        List<Connection.Answer<Optional<String>>> answers = connection().everywhere(cluster -> approveIn(cluster, id));
        List<String> approved =
                Connection.results(answers).stream().flatMap(Optional::stream).toList();
        if (approved.isEmpty()) {
            Connection.requireAll(answers);
            throw new Problem(
                    "--approve: nothing waits under the ID %s; kubectl siaga discard --contexts shows what waits now"
                            .formatted(id));
        }
        output().lines(approved);
    }

    private Optional<String> approveIn(Cluster cluster, String id) {
        InCity city = read(cluster);
        return city.status()
                .map(FailoverPolicyStatus::discard)
                .filter(pending -> id.equals(pending.id()))
                .map(pending -> {
                    cluster.annotate(city.policy(), EstateMapping.APPROVED, id);
                    return "approved in %s: the data of %s may go"
                            .formatted(city.context(), Words.plain(String.join(", ", pending.members())));
                });
    }

    private static List<String> lines(InCity city) {
        List<String> lines = new ArrayList<>();
        lines.add("%s: %s"
                .formatted(
                        city.context(),
                        city.status()
                                .map(FailoverPolicyStatus::discard)
                                .map(pending -> Words.plain(pending.message()))
                                .orElse("nothing waits")));
        var table = new Columns("KIND", "COPY", "MEMBER", "EPOCH", "MADE", "EXPIRES");
        city.status()
                .map(FailoverPolicyStatus::copies)
                .orElse(List.of())
                .forEach(copy -> table.row(
                        Words.or(copy.kind()),
                        Words.or(copy.name()),
                        Words.or(copy.member()),
                        Words.or(copy.epoch()),
                        Words.or(copy.createdAt()),
                        copy.expiresAt() == null ? "never" : Words.or(copy.expiresAt())));
        table.lines().forEach(line -> lines.add("  " + line));
        return lines;
    }
}
