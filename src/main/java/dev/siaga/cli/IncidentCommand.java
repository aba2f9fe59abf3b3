package dev.siaga.cli;

import dev.siaga.api.v1alpha1.CityCluster;
import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.api.v1alpha1.Incident;
import dev.siaga.api.v1alpha1.IncidentSpec;
import dev.siaga.cli.Connection.Answer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "incident",
        aliases = {"inc", "incidents"},
        description = "Declare an incident and follow it to its end.",
        subcommands = {
            IncidentCommand.ListAll.class,
            IncidentCommand.Report.class,
            IncidentCommand.Declare.class,
            IncidentSteps.Acknowledge.class,
            IncidentSteps.TakeRole.class,
            IncidentWriting.Can.class,
            IncidentSteps.Update.class,
            IncidentSteps.Mitigate.class,
            IncidentSteps.Resolve.class,
            IncidentWriting.WritePostmortem.class,
            IncidentSteps.Close.class
        })
final class IncidentCommand {

    @Command(
            name = "list",
            aliases = {"get", "ls"},
            description =
                    "The open incidents of the namespace, also those of other cities; all of the contexts' with --all.")
    static final class ListAll extends ListCommand<Incident> {
        @Option(names = "--all", description = "Those that have ended as well.")
        private boolean all;

        ListAll() {
            super(Incident.class);
        }

        @Override
        boolean listed(Incident incident) {
            return all || StatusText.isOpen(incident);
        }

        @Override
        List<String> headings(boolean wide) {
            var usual = Stream.of("NAME", "SEVERITY", "PHASE", "OPENED", "COMMANDER", "TITLE");
            return (wide ? Stream.concat(usual, Stream.of("TOUCHES", "DECLARED BY")) : usual).toList();
        }

        @Override
        List<String> row(Incident incident, boolean wide) {
            IncidentSpec spec = incident.getSpec();
            var usual = Stream.of(
                    incident.getMetadata().getName(),
                    Words.severity(IncidentText.severity(incident)),
                    StatusText.phase(incident),
                    StatusText.opened(incident, Instant.now()),
                    Words.plain(commander(incident)),
                    Words.plain(spec.title()));
            return (wide
                            ? Stream.concat(
                                    usual,
                                    Stream.of(
                                            spec.affected() == null
                                                    ? Words.NOTHING
                                                    : IncidentText.affected(spec.affected()),
                                            Words.plain(spec.declared().by())))
                            : usual)
                    .toList();
        }

        @Override
        List<String> beyond(List<String> contexts, boolean allNamespaces) {
            Instant now = Instant.now();
            List<Answer<List<OtherCities.Report>>> answers =
                    connection().each(contexts, cluster -> reports(cluster, allNamespaces, now));
            Optional<String> trouble = answers.stream()
                    .filter(answer -> answer.result().isEmpty())
                    .map(Answer::trouble)
                    .findFirst();
            if (trouble.isPresent()) {
                return List.of(OtherCities.UNKNOWN.lines(now).getFirst() + ": " + Words.plain(trouble.get()));
            }
            // Of one estate alone the namespaces may be called differently in each city.
            Map<String, List<OtherCities.Report>> estates = Connection.results(answers).stream()
                    .flatMap(List::stream)
                    .collect(Collectors.groupingBy(
                            report -> allNamespaces
                                    ? report.policy().getMetadata().getNamespace()
                                    : "",
                            TreeMap::new,
                            Collectors.toList()));
            List<String> lines = new ArrayList<>();
            estates.forEach((namespace, reports) -> {
                List<String> others = OtherCities.of(reports).lines(now);
                if (allNamespaces && !others.isEmpty()) {
                    lines.add("@|bold namespace %s|@".formatted(namespace));
                }
                lines.addAll(others);
            });
            return lines;
        }

        private static List<OtherCities.Report> reports(Cluster cluster, boolean allNamespaces, Instant now) {
            List<FailoverPolicy> policies = cluster.all(FailoverPolicy.class, allNamespaces, null);
            Function<String, List<CityCluster>> cities = allNamespaces && !policies.isEmpty()
                    ? cluster.byNamespace(CityCluster.class)
                    : _ -> cluster.all(CityCluster.class);
            return Concurrently.map(
                    policies,
                    policy -> new OtherCities.Report(
                            policy, Sight.outdated(cities, policy, now).isPresent()));
        }

        @Override
        String none() {
            return all ? "there was never an incident here" : "no incident is open";
        }

        private static String commander(Incident incident) {
            return Optional.ofNullable(incident.getSpec().roles()).stream()
                    .flatMap(List::stream)
                    .filter(role -> role.role().equals("IncidentCommander"))
                    .map(IncidentSpec.Role::person)
                    .findFirst()
                    .orElse(Words.NOTHING);
        }
    }

    @Command(
            name = "report",
            aliases = {"describe", "show"},
            description = "What is known of an incident, from the first sign to now.")
    static final class Report extends ClusterCommand implements Runnable {
        @Parameters(paramLabel = "INCIDENT", description = "Its name.")
        private String name;

        @Override
        public void run() {
            Incident incident = connection().here(cluster -> cluster.named(Incident.class, name));
            output().print(List.of(incident), () -> IncidentText.of(incident));
        }
    }

    @Command(name = "declare", description = "Declare an incident. Its contacts are notified at once.")
    static final class Declare extends ClusterCommand implements Runnable {
        @Mixin
        private Who who;

        @Parameters(paramLabel = "TITLE", description = "What is wrong, in one line.")
        private String title;

        @Option(
                names = "--severity",
                required = true,
                paramLabel = "SEV1|SEV2|SEV3|SEV4",
                description = "How bad it is.")
        private String severity;

        @Option(names = "--summary", paramLabel = "TEXT", description = "What is known.")
        private String summary;

        @Option(names = "--city", split = ",", paramLabel = "CITY", description = "The cities it touches.")
        private List<String> cities = List.of();

        @Option(names = "--service", split = ",", paramLabel = "SERVICE", description = "The services it touches.")
        private List<String> services = List.of();

        @Override
        public void run() {
            String told = connection().here(this::declare);
            output().lines(List.of(told));
        }

        private String declare(Cluster cluster) {
            Incident made = new IncidentDraft(title, severity)
                    .summary(summary)
                    .affecting(cities, services, List.of())
                    .declare(cluster, who);
            return "%s declared: acknowledge it with kubectl siaga incident ack %s"
                    .formatted(made.getMetadata().getName(), made.getMetadata().getName());
        }
    }
}
