package dev.siaga.lab.estate;

import static dev.siaga.lab.estate.Verdict.seconds;

import dev.siaga.lab.City;
import dev.siaga.lab.LabMain;
import dev.siaga.lab.Layout;
import dev.siaga.lab.Program;
import dev.siaga.lab.Progress;
import dev.siaga.lab.maker.CloudNativePg;
import dev.siaga.lab.maker.Maker;
import dev.siaga.operator.DurationText;
import dev.siaga.rules.words.Longer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;

/**
 * {@code make demo}: Jakarta loses power under load, another city takes over, Jakarta comes back and follows it. Told as it happens, then
 * judged. Arguments: the run folder; {@code keep} to leave the cities running afterwards; 2 or 3 for the number of cities; {@code standard} for that profile instead of the fast one; the name of a {@link Maker} whose databases it shall be.
 */
public final class DemoMain {
    private static final String KEEP = "keep";
    static final String STANDARD = "standard";
    static final String UNPLANNED_OUTAGE = "no writes, apart from the failover, s";

    private static final Duration RPO = Duration.ofSeconds(10);
    /** The policy's RTO is what is promised; the aim is what the timing adds up to on an idle machine. */
    private static final double RTO_SECONDS = 60;

    private static final double AIM_SECONDS = 9;

    /** Each member has a JVM for its agent, and Percona's operator adds a pgBackRest repository to each city. */
    private static final long MEMORY_MEBIBYTES = 8 * 1024;

    private static final Duration PATIENCE = Duration.ofSeconds(120);

    private final RunningEstate running;
    private final Progress progress;

    /** The primary's city: Jakarta, unless an outage that the demo didn't cause has moved the primary. */
    private final City lost;

    /** Where the clients live whose outage is told: the cities that keep their power. */
    private final List<City> clients;

    private long memory;
    private Duration lease = Duration.ZERO;
    private Duration fenceGrace = Duration.ZERO;

    private DemoMain(RunningEstate running, Progress progress) {
        this.running = running;
        this.progress = progress;
        running.until(
                "some load",
                PATIENCE,
                () -> running.judges().journal(City.BANDUNG).acknowledged() > 250);
        this.lost = running.estate().awaitPrimary().city();
        this.clients = running.lab().others(lost);
    }

    /** Exits with 1 when something was not as expected. */
    public static void main(String[] args) {
        Program.end(() -> play(args).met());
    }

    static Verdict play(String[] args) throws Exception {
        var progress = Progress.printing();
        var words = List.of(args).subList(1, args.length);
        var maker = words.stream()
                .filter(word -> !Set.of(KEEP, STANDARD, "fast", "2", "3").contains(word))
                .findFirst()
                .map(Maker::named)
                .map(named -> named instanceof CloudNativePg ? CloudNativePg.withArchive() : named)
                .orElse(Maker.MANIFESTS);
        var layout = showsRewind(maker) ? layout(words).withRoomForCopies() : layout(words);
        try (var running = RunningEstate.startWithProbesFirst(Path.of(args[0]), layout, maker, progress)) {
            Verdict verdict;
            try (var _ = new Narrator(running, progress)) {
                verdict = new DemoMain(running, progress).powerCut(!words.contains(STANDARD));
            }
            if (words.contains(KEEP)) {
                keep(running);
            }
            return verdict;
        }
    }

    /** One operator in each city: six JVMs beside three clusters starve two processors, so that permits expire. */
    private static Layout layout(List<String> words) {
        return (words.contains("2") ? Layout.TWO : Layout.THREE)
                .withOperators(1)
                .withDefaultPolicy()
                .installedByPlugin();
    }

    /** Only for the failover: while whole cities start on one machine, a short permit would expire by itself. */
    private void usePolicyOfInit() throws IOException {
        var spec = InitPolicy.apply(running.lab());
        lease = DurationText.parse("lease", spec.at("/lease/duration").asText());
        progress.say(
                "the policy is now what kubectl siaga init writes, with a lease of %d s".formatted(lease.toSeconds()));
    }

    private Verdict powerCut(boolean fast) throws Exception {
        var standard = new HashMap<>(running.policies().specs());
        lease = running.policies().record(lost).orElseThrow().lease();
        if (fast) {
            usePolicyOfInit();
        }
        new FenceWatch(running).awaitGuarded(lost, lease);
        fenceGrace = running.policies().record(lost).orElseThrow().fenceGrace();
        var old = running.estate().awaitPrimary();
        memory = Footprint.mebibytes();
        var oldData = Divergence.dataFolder(running, old);
        var made = made(oldData);
        progress.say("POWER CUT: every process of " + lost + " dies now, under load");
        var fault = Blow.by(this::cutPower);

        var recovered = recovery(fault.begun());
        progress.say("writes are accepted again, %.1f s after the power cut".formatted(seconds(recovered.getFirst())));
        var primary = running.untilFound("one primary", PATIENCE, running.estate()::primary);
        var diverged = Divergence.bytes(oldData, primary);

        standard.remove(lost);
        running.policies().restore(standard);
        progress.say("POWER RETURNS in " + lost + ": it must follow " + primary.city() + " now");
        var returned = Instant.now();
        running.lab().healAll();
        running.lab().restore(lost.name());
        running.policies().restore(Map.of(lost, standard.get(primary.city())));
        var settled = running.settle();
        progress.say(lost + " is back: " + running.estate().roles());
        var took = Duration.between(returned, Instant.now());
        var data = Divergence.dataFolder(running, old);
        var how = !made(data).equals(made) ? "clone" : Divergence.rewound(data) ? "rewind" : "follow";
        return judge(fault, recovered, diverged, settled, new Rejoin(how, took));
    }

    private record Rejoin(String how, Duration took) {}

    /** Only a clone writes this file again. */
    private static FileTime made(Path data) throws IOException {
        return Files.getLastModifiedTime(data.resolve("PG_VERSION"));
    }

    /** The lab's links are so fast that a plain power cut seldom leaves anything to rewind. */
    private void cutPower() {
        if (showsRewind(running.estate().maker())) {
            progress.say("its links fail a second earlier, so it has commits that no other city has");
            running.lab().cutOff(lost.name());
            RunningEstate.last(Duration.ofSeconds(1));
        }
        running.lab().powerCut(lost.name());
    }

    /** Patroni rewinds by itself. With CloudNativePG that is Siaga's work. */
    private static boolean showsRewind(Maker maker) {
        return maker instanceof CloudNativePg;
    }

    /** When each client was first told a commit again, soonest first. */
    private List<Duration> recovery(Instant fault) {
        return clients.stream()
                .map(city -> running.awaitRecovery(fault, city, PATIENCE))
                .sorted()
                .toList();
    }

    /**
     * The most that one client couldn't write, from its first commit until now, apart from the outage that the power cut
     * began. The client in the city without power counts only until then. The write probes cover the time before the clients.
     */
    private Duration unplannedOutage(Instant cut) {
        var end = Instant.now();
        var probed = running.judges().probe().accepted();
        var most = Duration.ZERO;
        for (City city : running.lab().everyCity()) {
            var journal = running.judges().journal(city);
            var first = journal.commits().getFirst();
            var outage = journal.outage(first, cut);
            var recovery = journal.recoveryAfter(cut).filter(_ -> clients.contains(city));
            if (recovery.isPresent()) {
                outage = outage.plus(journal.outage(cut.plus(recovery.get()), end));
            }
            most = Longer.of(most, outage.plus(probed.outage(probed.commits().getFirst(), first)));
        }
        return most;
    }

    private Verdict judge(Blow fault, List<Duration> recovered, long diverged, City primary, Rejoin rejoin)
            throws Exception {
        var unplanned = unplannedOutage(fault.begun());
        var ledger = Ledger.close(running);
        var told = ToldLoss.of(running.policies(), lost);
        var dual = running.judges().probe().dualWriterMillis();
        var first = seconds(recovered.getFirst());
        var maker = running.estate().maker();
        var verdict = new Verdict("power-cut");
        if (!maker.name().equals(Maker.MANIFESTS.name())) {
            verdict.tell("who made the databases", "maker", maker.name());
        }
        verdict.tell(
                        "cities with a database",
                        "cities",
                        running.lab().everyCity().size())
                .tell("Nodes", "nodes", running.lab().city(primary.name()).nodeKind())
                .tell(
                        "PostgreSQL",
                        "postgres",
                        Superuser.ask(running.estate().awaitPrimary(), "SHOW server_version")
                                .replaceFirst(" .*", ""));
        verdict.tell(
                        "what stops the old primary",
                        "fence",
                        fenceGrace.equals(FenceWatch.STOP_MARGIN) ? "agent" : "timeouts")
                .tell("lease, s", "lease_s", lease.toSeconds());
        verdict.expect(
                        "power cut to first accepted write, s",
                        "first_write_s",
                        first,
                        "at most %.0f, the aim is %.0f".formatted(RTO_SECONDS, AIM_SECONDS),
                        first <= RTO_SECONDS)
                .tell("until every surviving client writes, s", "all_write_s", seconds(recovered.getLast()));
        verdict.expect(
                        UNPLANNED_OUTAGE,
                        "unplanned_outage_s",
                        unplanned.isZero() ? "0" : seconds(unplanned),
                        "never",
                        unplanned.isZero())
                .tell("rows acknowledged", "acknowledged", ledger.acknowledged())
                .expect(
                        "acknowledged rows lost",
                        "lost_rows",
                        ledger.lost().size(),
                        "all from the last 10 s before the cut (RPO)",
                        ledger.lostOutside(RPO, fault).isEmpty())
                .tell("bytes of log that only the old primary had", "diverged_bytes", diverged)
                .expect(
                        "what Siaga says was lost, bytes",
                        "told_lost",
                        told,
                        "what was on the disk, to within a record" + (maker.tellsLogEnd() ? "" : ", or unknown"),
                        maker.tellsLogEnd()
                                ? told.agrees(diverged, ledger.lost().size())
                                : told.agreesOrIsUnknown(diverged, ledger.lost().size()))
                .expect("two cities accepting writes at once, ms", "dual_writer_ms", dual, "never", dual == 0)
                .expect(
                        "how the old primary returned",
                        "rejoin",
                        rejoin.how(),
                        showsRewind(maker) ? "rewind" : "in any way",
                        !showsRewind(maker) || rejoin.how().equals("rewind"))
                .expect(
                        "return of power to streaming standby, s",
                        "rejoin_s",
                        seconds(rejoin.took()),
                        "it streams",
                        running.estate().isStreaming(primary))
                .expect(
                        "memory of all cities, MiB",
                        "memory_mib",
                        memory,
                        "at most " + MEMORY_MEBIBYTES,
                        memory <= MEMORY_MEBIBYTES)
                .expect("primary", "primary", primary, "not " + lost, !primary.equals(lost));
        if (showsRewind(maker)) {
            var listed = ListedLoss.of(running.lab(), lost);
            verdict.expect(
                    "transactions that kubectl siaga lost lists",
                    "listed",
                    listed.orders(),
                    "those of the lost rows",
                    listed.agrees(ledger.lost().size(), City.ALL.size()));
        }
        running.lab()
                .everyCity()
                .forEach(city ->
                        verdict.tell(city + " is", city.name(), running.estate().role(city)));
        verdict.print();
        running.judges().verify();
        return verdict;
    }

    static void keep(RunningEstate running) throws InterruptedException {
        System.out.println("The cities stay up until Ctrl-C. Kubeconfigs, for use inside `make lab-shell RUN="
                + running.lab().runFolder() + "`:");
        running.lab().cities().forEach(city -> System.out.println("  export KUBECONFIG=" + city.kubeconfig()));
        System.out.println(
                "Faults, from any shell: make lab RUN=" + running.lab().runFolder() + " VERB=\"…\"");
        System.out.println(LabMain.verbs().indent(2));
        var interrupted = new CountDownLatch(1);
        Runtime.getRuntime().addShutdownHook(new Thread(interrupted::countDown));
        interrupted.await();
    }
}
