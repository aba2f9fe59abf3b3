package dev.siaga.lab.scale;

import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.cli.Plugin;
import dev.siaga.incident.OperatorProcess;
import dev.siaga.lab.City;
import dev.siaga.lab.Distance;
import dev.siaga.lab.Patience;
import dev.siaga.lab.Program;
import dev.siaga.lab.Progress;
import dev.siaga.lab.Tools;
import dev.siaga.lab.estate.Verdict;
import dev.siaga.lab.slo.Usage;
import io.fabric8.kubernetes.api.model.Config;
import io.fabric8.kubernetes.api.model.NamedContext;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * {@code make bench-commands}: how long users wait for the status page and for {@code kubectl siaga}. The plugin runs in another city than the API
 * server, which answers for the contexts of all three. Arguments: the run folder, and how many estates, lost transactions and SLOs.
 */
public final class CommandsBenchMain {
    private static final Path KUBECTL = Tools.installed().kubectl();
    private static final String NAMESPACE = "estate-0001";
    private static final Duration ROUND_TRIP = Duration.ofMillis(15);
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final Duration AIM = Duration.ofSeconds(3);

    /** After this time lost-transactions.py ends its list. */
    private static final Duration AIM_OF_GUARD = Duration.ofSeconds(120);

    private static final String SLO = """
            - name: level-%1$d
              objective: 99.9
              sli:
                events:
                  error_query: sum(rate(requests_total{route="/%1$d",code=~"5.."}[{{.window}}]))
                  total_query: sum(rate(requests_total{route="/%1$d"}[{{.window}}]))
              alerting: {name: Level%1$d}
            """;

    private final ScaleCity city;
    private final Progress progress;
    private final Path folder;
    private final Path cache;
    private final List<Verdict> verdicts = new ArrayList<>();

    private CommandsBenchMain(ScaleCity city, Progress progress) {
        this.city = city;
        this.progress = progress;
        this.folder = city.folder();
        this.cache = folder.resolveSibling("plugin-cache");
    }

    /** Exits with 1 when an output was wrong, or nothing could be measured. */
    public static void main(String[] args) {
        Program.end(() -> {
            var progress = Progress.printing();
            progress.say("load average of the machine: " + Usage.load());
            List<ScaleEstate> estates = ScaleEstate.many(Integer.parseInt(args[1]), 0, "Asynchronous");
            try (var city = ScaleCity.start(Path.of(args[0]), estates, 1, progress)) {
                return new CommandsBenchMain(city, progress)
                        .measure(Integer.parseInt(args[2]), Integer.parseInt(args[3]));
            }
        });
    }

    private boolean measure(int transactions, int levels) throws Exception {
        // As the image runs it.
        city.operators()
                .start(Stream.concat(OperatorProcess.AS_IN_THE_LAB.stream(), Stream.of("-XX:TieredStopAtLevel=1"))
                        .toList());
        Patience.until("the adoption of all estates", PATIENCE, () -> writable() == city.size());
        page();
        // They don't run on a user's machine.
        city.stopWriters();
        writeKubeconfig();
        try (var _ = Distance.between(City.ALL, ROUND_TRIP)) {
            commands();
            if (city.size() > 1) {
                ofOneEstate();
            }
            lost(transactions);
            imports(levels);
        } finally {
            verdicts.forEach(verdict -> verdict.print("met"));
        }
        return verdicts.stream().allMatch(Verdict::sound);
    }

    /** The first view of a user with one namespace costs an access review for each of the others. */
    private void page() throws Exception {
        city.jakarta()
                .kubectl()
                .require("create", "clusterrole", "reader", "--verb=get", "--resource=failoverpolicies.siaga.dev");
        String all = reader("all", "clusterrolebinding");
        String one = reader("one", "rolebinding");
        try (var http = HttpClient.newHttpClient()) {
            note("page-first", city.size(), view(http, all), city.size(), AIM);
            note("page", city.size(), view(http, all), city.size(), AIM);
            note("page-one-namespace", city.size(), view(http, one), 1, AIM);
        }
    }

    private void commands() throws Exception {
        int size = city.size();
        int all = City.ALL.size() * size;
        String estate = "^estate-\\d+/orders .* epoch 1 +permit (for|ended)";
        if (Files.notExists(cache)) {
            command("status-first", size, "status --contexts", estate, 3);
            Patience.until("the launcher's archive", PATIENCE, () -> Files.notExists(cache.resolve("siaga/recording")));
        }
        command("status", size, "status --contexts", estate, 3);
        command("status-all", size, "status -A --contexts", estate, all);
        command("status-json", size, "status -A --contexts -o json", "\"preferredPrimary\":\"jakarta\"", all);
        command("doctor", size, "doctor --contexts", "may do all that config/rbac grants", 3);
        command("incident-list", size, "incident list -A --contexts", "\\A(no incident is open|none in the)", 1);
        String uninstall = "uninstall --dry-run --city jakarta=jakarta,bandung=bandung,surabaya=surabaya";
        command("uninstall", size, uninstall, "delete the FailoverPolicy", all);
    }

    /** Their requests are the same with any number of estates. */
    private void ofOneEstate() throws Exception {
        int size = city.size();
        command("version", size, "version", "^kubectl siaga", 1);
        command("completion", size, "__complete sta", "^status$", 1);
        command("explain", size, "explain", "^estate-0001/orders", 1);
        command("history", size, "history", "Adopted", 1);
        command("cost", size, "cost", "^no city says what it costs", 1);
        command("discard", size, "discard --contexts", "nothing waits", 3);
        command("slo-list", size, "slo list -A --contexts", "^there is no ServiceSLO", 1);
        command("slo-gate", size, "slo gate", "allows a release", 1);
        command("incident-declare", size, "incident declare Slow --severity SEV4", "declared: acknowledge", 1);
        command("switchover", size, "switchover --to bandung --no-wait --contexts", "^asked for bandung", 1);
        command("pause", size, "pause --contexts", "paused in", 3);
    }

    private void lost(int transactions) throws Exception {
        var wal = LostWal.write(city.jakarta(), NAMESPACE, transactions);
        note("keep-wal", transactions, wal.keep(folder.resolve("keep-wal.out")), 1, AIM_OF_GUARD);
        wal.report();
        // The last lines show that the whole list was printed.
        command("lost", transactions, "lost", "had committed %d transactions|^The WAL of".formatted(transactions), 2);
        command("lost-json", transactions, "lost -o json", "\"count\":%d,|]}$".formatted(transactions), 2);
    }

    private void imports(int levels) throws Exception {
        Files.writeString(
                folder.resolve("sloth.yaml"),
                IntStream.range(0, levels)
                        .mapToObj(SLO::formatted)
                        .collect(Collectors.joining("", "version: prometheus/v1\nservice: shop\nslos:\n", "")));
        command("slo-import", levels, "slo import sloth.yaml", "^kind: ServiceSLO", levels);
    }

    private String reader(String account, String binding) {
        var kubectl = city.jakarta().kubectl();
        kubectl.require("-n", NAMESPACE, "create", "serviceaccount", account);
        kubectl.require(
                "-n",
                NAMESPACE,
                "create",
                binding,
                account,
                "--clusterrole=reader",
                "--serviceaccount=" + NAMESPACE + ":" + account);
        return city.jakarta().serviceAccountToken(NAMESPACE, account);
    }

    private Timed view(HttpClient http, String token) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:8080/"))
                .header("Authorization", "Bearer " + token)
                .build();
        long began = System.nanoTime();
        String page = http.send(request, HttpResponse.BodyHandlers.ofString()).body();
        Duration took = Duration.ofNanos(System.nanoTime() - began);
        return new Timed(took, city.operators().usage().peakMebibytes(), Timed.count(page, "class=\"estate\""));
    }

    private void command(String name, int size, String words, String wanted, long expected) throws Exception {
        note(name, size, Timed.of(kubectl(words), folder.resolve(name + ".out"), wanted), expected, AIM);
    }

    /** @param expected how often the output must have what was looked for */
    private void note(String name, int size, Timed timed, long expected, Duration aim) {
        String seconds = Seconds.seconds(timed.took());
        progress.say("%s with %d: %s s".formatted(name, size, seconds));
        verdicts.add(new Verdict("commands-" + name)
                .tell("size of the input", "size", size)
                .aim(
                        "took, s",
                        "took_s",
                        seconds,
                        "at most " + aim.toSeconds(),
                        timed.took().compareTo(aim) <= 0)
                .tell("resident at most, MiB", "peak_mib", timed.mebibytes())
                .expect(
                        "found in the output",
                        "found",
                        timed.found(),
                        Long.toString(expected),
                        timed.found() == expected));
    }

    private ProcessBuilder kubectl(String words) {
        var kubectl = new ProcessBuilder(
                "nsenter", "--net=/run/netns/" + City.BANDUNG.routerNamespace(), KUBECTL.toString(), "siaga");
        kubectl.command().addAll(List.of(words.split(" ")));
        kubectl.environment().put("PATH", Plugin.folder() + ":" + System.getenv("PATH"));
        kubectl.environment()
                .put("KUBECONFIG", folder.resolve("user.kubeconfig").toString());
        kubectl.environment().put("XDG_CACHE_HOME", cache.toString());
        return kubectl.directory(folder.toFile());
    }

    private void writeKubeconfig() throws IOException {
        Config config = Serialization.unmarshal(Files.readString(city.jakarta().kubeconfig()), Config.class);
        var context = config.getContexts().getFirst().getContext();
        context.setNamespace(NAMESPACE);
        config.setContexts(City.ALL.stream()
                .map(each -> new NamedContext(context, each.name()))
                .toList());
        config.setCurrentContext(City.JAKARTA.name());
        Files.writeString(folder.resolve("user.kubeconfig"), Serialization.asYaml(config));
    }

    private long writable() {
        return city.admin().resources(FailoverPolicy.class).inAnyNamespace().list().getItems().stream()
                .flatMap(policy -> Stream.ofNullable(policy.getStatus()))
                .filter(status -> status.summary() != null && status.summary().writer() != null)
                .count();
    }
}
