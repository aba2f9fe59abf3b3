package dev.siaga.lab.estate;

import static org.awaitility.Awaitility.await;

import dev.siaga.lab.City;
import dev.siaga.lab.Lab;
import dev.siaga.lab.Layout;
import dev.siaga.lab.Part;
import dev.siaga.lab.Patience;
import dev.siaga.lab.Progress;
import dev.siaga.lab.client.Journal;
import dev.siaga.lab.maker.Maker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Everything a scenario needs, up and settled: the cities, Patroni, Siaga, a write probe and a writer in each city. */
public record RunningEstate(Lab lab, Estate estate, Policies policies, Judges judges) implements AutoCloseable {
    /** Enough to see an outage to a tenth of a second. Each row costs all six databases processor time. */
    private static final int ROWS_PER_SECOND = 10;

    private static final int READS_PER_SECOND = 5;
    private static final int REQUESTS_PER_SECOND = 10;
    /** For each city: one that returns may have to be cloned anew on a busy machine. */
    private static final Duration TO_SETTLE = Duration.ofSeconds(50);

    private static final Duration BETWEEN_POLLS = Duration.ofSeconds(1);

    /** Brings three cities up; Jakarta is primary. */
    public static RunningEstate start(Path runFolder, Progress progress) throws IOException {
        return start(runFolder, Layout.THREE, progress);
    }

    /** The same, with databases that somebody's operator makes. */
    static RunningEstate start(Path runFolder, Layout layout, Maker maker, Progress progress) throws IOException {
        return start(runFolder, layout, maker, _ -> {}, false, progress);
    }

    /** The same, whose write probes see the adoption too. The operators then take longer to start. */
    static RunningEstate startWithProbesFirst(Path runFolder, Layout layout, Maker maker, Progress progress)
            throws IOException {
        return start(runFolder, layout, maker, _ -> {}, true, progress);
    }

    /** The same, with the cities of a layout. */
    static RunningEstate start(Path runFolder, Layout layout, Progress progress) throws IOException {
        return start(runFolder, layout, _ -> {}, progress);
    }

    static RunningEstate start(Path runFolder, Layout layout, Consumer<Lab> more, Progress progress)
            throws IOException {
        return start(runFolder, layout, Maker.MANIFESTS, more, false, progress);
    }

    private static RunningEstate start(
            Path runFolder, Layout layout, Maker maker, Consumer<Lab> more, boolean probesFirst, Progress progress)
            throws IOException {
        var run = runFolder.toAbsolutePath();
        var lab = Lab.start(run, LabImages.withSiaga(maker, layout.release()), layout, progress);
        Optional<Judges> judges = Optional.empty();
        try {
            var estate = Estate.deploy(lab, maker, progress);
            more.accept(lab);
            if (probesFirst) {
                judges = Optional.of(Judges.start(estate, run));
            }
            if (layout.byPlugin()) {
                new PluginInstall(lab, progress).deploy();
            } else {
                OperatorInstall.deploy(estate, progress);
            }
            judges = probesFirst ? judges : Optional.of(Judges.start(estate, run));
            var running = new RunningEstate(lab, estate, new Policies(lab), judges.get());
            running.startWriters(ROWS_PER_SECOND);
            progress.say("a write probe and a writer of " + ROWS_PER_SECOND + " rows/s run in each city");
            return running;
        } catch (IOException | RuntimeException | AssertionError e) {
            progress.say("it didn't come up; logs are in " + lab.logs());
            judges.ifPresent(Judges::close);
            lab.close();
            throw e;
        }
    }

    /** The same estate with judges and writers of its own, whose logs are in another folder. */
    RunningEstate underLoad(Path folder) throws IOException {
        return underLoad(folder, ROWS_PER_SECOND);
    }

    /** The same, whose writers write so many rows a second. */
    RunningEstate underLoad(Path folder, int rowsPerSecond) throws IOException {
        return withClients(estate, folder, rowsPerSecond);
    }

    /** For an estate in which the caller has installed Siaga. */
    static RunningEstate withClients(Estate estate, Path folder) throws IOException {
        return withClients(estate, folder, ROWS_PER_SECOND);
    }

    private static RunningEstate withClients(Estate estate, Path folder, int rowsPerSecond) throws IOException {
        var lab = estate.lab();
        var running = new RunningEstate(lab, estate, new Policies(lab), Judges.start(estate, folder));
        running.startWriters(rowsPerSecond);
        return running;
    }

    private void startWriters(int rowsPerSecond) throws IOException {
        for (City city : lab.everyCity()) {
            judges.startWriter(city, found("orders-rw", city, estate::writeAddress), rowsPerSecond);
            // One at a time: JVMs that start together take the CPU time that renewals need.
            awaitWrites(List.of(city), Duration.ofSeconds(30));
        }
    }

    /** In each city a reader that reads through the city's own Service. */
    public void startReaders() throws IOException {
        for (City city : lab.everyCity()) {
            judges.startReader(city, found("orders-ro", city, estate::readAddress), READS_PER_SECOND);
        }
    }

    /** In each city customers who use the city's own Service. */
    public void startCustomers() throws IOException {
        for (City city : lab.everyCity()) {
            judges.startCustomers(city, found("orders-api", city, estate::serviceUrl), REQUESTS_PER_SECOND);
        }
    }

    /** A city's busiest time: more customers, until they are told to go. */
    Process startPeak(City city, int requestsPerSecond) {
        try {
            return judges.startCustomers(city, found("orders-api", city, estate::serviceUrl), requestsPerSecond);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Where a city's Service is, once it is there. */
    private String found(String service, City city, Function<City, Optional<String>> address) {
        return untilFound("the Service " + service + " in " + city, Duration.ofSeconds(30), () -> address.apply(city));
    }

    /** Fails when the estate doesn't heal by itself, or when two cities ever accepted writes: that is judged in either case. */
    void verifyHealed(Duration patience) {
        try {
            settle();
            awaitWrites(lab.everyCity(), patience);
        } finally {
            judges().verify();
        }
    }

    /** From now on commits wait for other cities, or don't; returns once a failover counts on that. */
    public void commitsWait(boolean wanted) {
        policies.change("{\"spec\": {\"replication\": \"%s\"}}".formatted(wanted ? "Synchronous" : "Asynchronous"));
        judges.commitsWait(wanted);
        until(
                wanted ? "every city to receive each commit" : "commits to wait for no other city",
                TO_SETTLE.multipliedBy(2),
                () -> policies.commitsWait(wanted));
    }

    /**
     * A planned move, unless this city is primary already: an estate that others had before may have its primary
     * anywhere.
     */
    void bringPrimary(City home, Duration atMost) {
        if (!settle().equals(home)) {
            policies.askToMove(home, "home");
            awaitWhole(home, atMost);
        }
    }

    /** Undoes every fault and waits until the estate is whole again, with no help to Siaga. Returns the city that is primary. */
    public City settle() {
        undoFaults();
        return awaitSettled();
    }

    /** The same when faults are undone already. */
    City awaitSettled() {
        awaitAgreedPrimary();
        // Only now: Siaga must heal beside a quorum that still suffers, but the next fault must not meet one.
        lab.quorum().makeWhole();
        // That may have ended connections of the quorum, and so have cost an election.
        return awaitAgreedPrimary();
    }

    private City awaitAgreedPrimary() {
        return untilFound(
                "one primary that every city agrees on, everything else streaming",
                TO_SETTLE.multipliedBy(lab.everyCity().size()),
                this::settledOrPause);
    }

    /** Each question costs a Patroni CPU time that it needs to heal. */
    private Optional<City> settledOrPause() throws InterruptedException {
        var primary = settled();
        if (primary.isEmpty()) {
            Thread.sleep(BETWEEN_POLLS);
        }
        return primary;
    }

    /** Every road is open, every city has power and its operators are back. */
    public void undoFaults() {
        lab.restoreAll();
        lab.everyCity().forEach(city -> lab.operator(city.name()).restore());
    }

    /** Whatever died in a city starts again, on the data it had. */
    public void endOutages(City city) {
        Stream.of(Part.values()).forEach(part -> lab.outage(city, part).end());
    }

    /** The primary city when it is whole, every other city with power streams from it and all agree on it. */
    public Optional<City> settled() {
        // The whole look takes some twenty requests. Four times a second, they would slow the city that heals.
        if (estate.hasIdleMember()) {
            return Optional.empty();
        }
        return estate.primary()
                .filter(primary -> policies.isSettled(primary.city())
                        && agentsAreVerified(primary.city())
                        && estate.isStreaming(primary.city())
                        && UnusedSlots.at(lab, primary).isEmpty())
                .map(DatabaseMember::city);
    }

    /** Waits until a city is primary, all the others stream from it and every city knows. */
    void awaitWhole(City expected, Duration atMost) {
        until(
                expected + " to be primary and the estate whole",
                atMost,
                () -> settledOrPause().filter(expected::equals).isPresent());
    }

    /** Waits until the writer of a city, having felt a fault, is told a commit again; returns how long after the fault that was, which is a promise on any machine. */
    public Duration awaitRecovery(Instant fault, City writer, Duration atMost) {
        until(
                "recovery as seen from " + writer,
                atMost,
                () -> judges.journal(writer).recoveryAfter(fault).isPresent());
        var recovery = judges.journal(writer).recoveryAfter(fault).orElseThrow();
        if (recovery.compareTo(atMost) > 0) {
            throw new AssertionError(
                    "recovery as seen from " + writer + " took " + recovery + ", at most " + atMost + standing());
        }
        return recovery;
    }

    /** Waits until the writers of cities are told commits of writes sent from now on. */
    public void awaitWrites(List<City> writers, Duration atMost) {
        var now = Instant.now();
        writers.forEach(city ->
                until("writes from " + city, atMost, () -> judges.journal(city).acceptedSince(now)));
    }

    /** The other cities of three. */
    public static List<City> except(City... cities) {
        return City.ALL.stream().filter(city -> !List.of(cities).contains(city)).toList();
    }

    /** Waits for a condition; what the machine kept waiting isn't counted. When it doesn't come, the failure says how things stood. */
    public void until(String what, Duration atMost, Callable<Boolean> condition) {
        Patience.until(what, atMost, condition, this::standing);
    }

    /** The same for something that is looked for. */
    <T> T untilFound(String what, Duration atMost, Callable<Optional<T>> search) {
        return Patience.untilFound(what, atMost, search, this::standing);
    }

    /** Every member of every city has all rows that were written before. */
    void awaitSameRows(Duration atMost) {
        var before = Instant.now();
        until(
                "the same rows on every member",
                atMost,
                () -> digests(before).stream().distinct().count() == 1);
        System.out.println("RESULT name=same-rows members=" + digests(before).size() + " digest=\""
                + digests(before).getFirst() + "\"");
    }

    private List<String> digests(Instant before) {
        return lab.everyCity().stream()
                .flatMap(city -> estate.members(city).stream())
                .map(member -> digest(member, before))
                .toList();
    }

    private static String digest(DatabaseMember member, Instant before) {
        try {
            return Journal.digest(member.address(), Estate.USER, Estate.PASSWORD, before);
        } catch (SQLException e) {
            return member.pod() + ": " + e.getMessage();
        }
    }

    private String standing() {
        var unused =
                estate.primary().map(primary -> UnusedSlots.at(lab, primary)).orElse(List.of());
        return "\n  " + estate.roles() + "\n  " + estate.states() + "\n  " + policies.summary() + "\n  unused slots: "
                + unused + "\n  logs: " + lab.logs();
    }

    /** Lets a fault last. */
    static void last(Duration duration) {
        await("the fault to last")
                .pollDelay(duration)
                .atMost(duration.plusSeconds(10))
                .until(() -> true);
    }

    @Override
    public void close() {
        judges.close();
        estate.close();
        lab.close();
    }

    /** The agents get their deadlines a moment after the adoption. Until then a failover would wait for a human. */
    private boolean agentsAreVerified(City primary) {
        return estate.maker().equals(Maker.WITHOUT_AGENTS)
                || policies.condition(primary, "Fenced")
                        .filter(fenced -> fenced.getReason().equals("AgentUnverified"))
                        .isEmpty();
    }
}
