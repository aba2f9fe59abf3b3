package dev.siaga.agent;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.siaga.adapter.agent.AgentContainer;
import dev.siaga.adapter.agent.AgentStatus;
import dev.siaga.adapter.cloudnativepg.CloudNativePgTraits;
import dev.siaga.agent.StatusServer.Reply;
import dev.siaga.rules.failover.slots.SlotSettings;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The fencing agent. It extends the {@link Deadline} to the end of the city's permit, and reports to the operator.
 */
public final class Agent {
    /** The argument that starts it instead of the operator. */
    public static final String COMMAND = "agent";

    private static final Duration TICK = Duration.ofMillis(40);
    private static final Duration SHUTDOWN_POLL = Duration.ofMillis(100);
    private static final Duration RECHECK_WAIT = Duration.ofMillis(200);
    private static final Duration STUCK_AFTER = Duration.ofSeconds(5);

    /** After a request without a verdict, and shortly before the deadline, the agent asks this often. */
    private static final Duration HURRIED = Duration.ofMillis(200);

    /** Nothing has to be extended then, and the launcher has the agent ask at once when it needs a deadline. */
    private static final Duration WITHOUT_DEADLINE = Duration.ofSeconds(4);

    private static final Duration HURRY_BEFORE = Duration.ofSeconds(2);
    private static final String SET_SLOTS = "POST /slot-settings/";
    private static final String REWIND = "POST /rewind/";
    private static final String ALLOW_REWIND = "POST /allow-rewind/";
    private static final String LOST = "GET /lost/";
    private static final int BACKLOG = 1024;
    private static final int USAGE = 2;

    private final String podUid;
    private final Launcher launcher;
    private final Deadline deadline;
    private final PermitCheck check;
    private final OperatorCheck operator;
    private final LocalDatabase postgres;
    private final LocalSlots slots;
    private final Inspection inspection;

    /** Patroni reports the state of its PostgreSQL and rewinds it itself, so these three are only for CloudNativePG. */
    private final Optional<ShutdownWatch> shutdown;

    private final Optional<LocalRewind> rewind;
    private final Optional<StatusReport> report;

    private final ChangeLog verdicts = new ChangeLog();
    private final AtomicBoolean recheck = new AtomicBoolean();
    private volatile long aliveAt = System.nanoTime();

    private Agent(AgentSettings settings) throws IOException {
        podUid = settings.podUid();
        launcher = new Launcher(settings.programs());
        deadline = new Deadline(launcher.state());
        var api = new ApiServer(settings);
        check = new PermitCheck(settings, api, deadline);
        operator = new OperatorCheck(api, settings.operatorNamespace());
        if (settings.engine() instanceof AgentSettings.CloudNativePg engine) {
            var processes = new PodProcesses();
            if (!processes.shared()) {
                throw new IllegalArgumentException(
                        "the agent can't see PostgreSQL's processes: set shareProcessNamespace in the Pod");
            }
            launcher.installForCloudNativePg();
            shutdown = Optional.of(new ShutdownWatch(engine.data(), processes));
            postgres = new LocalDatabase(engine.socket());
            slots = new LocalSlots(engine.socket());
            inspection = new Inspection(engine.socket(), AgentContainer.LAUNCHER_PATH);
            rewind = Optional.of(
                    new LocalRewind(engine.data(), engine.socket(), launcher, AgentContainer.LAUNCHER_PATH));
            report = Optional.of(new StatusReport(engine, processes, launcher, deadline, postgres, rewind.get()));
        } else {
            launcher.installForPatroni();
            postgres = new LocalDatabase(launcher.socket());
            slots = new LocalSlots(launcher.socket());
            inspection = new Inspection(launcher.socket(), AgentContainer.LAUNCHER_PATH);
            shutdown = Optional.empty();
            rewind = Optional.empty();
            report = Optional.empty();
        }
    }

    /** Returns only with the exit code of a failure. */
    public static int run(List<String> arguments) {
        var log = new ChangeLog();
        try {
            AgentSettings settings = AgentSettings.of(arguments, System.getenv());
            if (!Files.isWritable(settings.volume())) {
                throw new IllegalArgumentException(
                        "the Pod has no volume for the launcher at %s: repeat kubectl siaga init --cluster-patch"
                                .formatted(settings.volume()));
            }
            // An agent that has lost a thread must end, so that the kubelet starts it again.
            Thread.setDefaultUncaughtExceptionHandler((_, failure) -> {
                log.say("error: " + failure);
                Runtime.getRuntime().halt(1);
            });
            new Agent(settings).work();
        } catch (IllegalArgumentException e) {
            log.say("error: " + e.getMessage());
            return USAGE;
        } catch (IOException | InterruptedException e) {
            log.say("error: " + e);
        }
        return 1;
    }

    private void work() throws IOException, InterruptedException {
        // The database's container starts when this agent answers, and a primary needs a deadline then.
        Duration pause = ask();
        Thread.ofPlatform().daemon().name("permit-check").start(() -> askForEver(pause));
        serve();
        while (true) {
            if (shutdown.filter(watch -> watch.endConsumers(System.nanoTime())).isPresent()) {
                new ChangeLog().say("Logical consumers held up PostgreSQL's shutdown: ended their walsenders.");
            }
            aliveAt = System.nanoTime();
            Thread.sleep(shutdown.isPresent() ? SHUTDOWN_POLL : STUCK_AFTER.dividedBy(2));
        }
    }

    private void askForEver(Duration firstPause) {
        try {
            for (Duration pause = firstPause; ; pause = ask()) {
                long due = System.nanoTime() + pause.toNanos();
                do {
                    Thread.sleep(TICK);
                } while (System.nanoTime() - due < 0 && !recheck.getAndSet(false) && !launcher.wantsDeadline());
            }
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the pause until the next request. */
    private Duration ask() throws IOException, InterruptedException {
        Optional<String> failure = check.ask();
        Optional<Duration> remaining = deadline.remaining();
        verdicts.say(
                failure.map(why -> "The API server gave no verdict: " + why).orElseGet(() -> verdict(remaining)));
        if (failure.isPresent()) {
            return HURRIED;
        }
        return remaining
                .filter(Duration::isPositive)
                .map(left -> left.compareTo(HURRY_BEFORE) < 0 ? HURRIED : CloudNativePgTraits.CHECK_EVERY)
                .orElse(WITHOUT_DEADLINE);
    }

    private static String verdict(Optional<Duration> remaining) {
        return remaining
                .map(left -> AgentStatus.MANAGED + (left.isPositive() ? " be primary." : " not be primary."))
                .orElse(AgentStatus.UNMANAGED);
    }

    private void serve() throws IOException {
        var server = new StatusServer(new ServerSocket(AgentStatus.PORT, BACKLOG), this::reply);
        Thread.ofPlatform().daemon().name("accept").start(() -> {
            try {
                server.serve();
            } catch (IOException | InterruptedException e) {
                throw new IllegalStateException(e);
            }
        });
    }

    private Reply reply(StatusServer.Request request) throws InterruptedException {
        if (request.line().equals("GET /liveness")) {
            boolean alive = System.nanoTime() - aliveAt < STUCK_AFTER.toNanos();
            return new Reply(alive ? HttpURLConnection.HTTP_OK : HttpURLConnection.HTTP_UNAVAILABLE, "{}");
        }
        if (!operator.accepts(request.token())) {
            return new Reply(HttpURLConnection.HTTP_UNAUTHORIZED, "{}");
        }
        ObjectNode answer = JsonNodeFactory.instance.objectNode().put("podUid", podUid);
        try {
            switch (request.line()) {
                case "GET /status" -> putStatus(answer);
                case "GET /status?recheck" -> {
                    awaitPermission();
                    putStatus(answer);
                }
                case "GET /database" -> answer.set("database", postgres.statusOrStall());
                case "POST /checkpoint" -> postgres.checkpoint();
                case "POST /end-consumers" -> postgres.endConsumers();
                case "POST /free-connections" -> postgres.freeConnections();
                case "GET /slots" -> answer.set("slots", slots.report());
                case "GET /inspection" -> answer.set("facts", inspection.report());
                case "POST /drop-copied-slots" -> slots.dropInherited(true);
                case "POST /drop-stale-slots" -> slots.dropInherited(false);
                case String line
                when line.startsWith(SET_SLOTS) -> slots.set(SlotSettings.parse(line.substring(SET_SLOTS.length())));
                case String line
                when line.startsWith(REWIND) && rewind.isPresent() ->
                    rewind.get().begin(Long.parseLong(line.substring(REWIND.length())), postgres);
                case String line
                when line.startsWith(ALLOW_REWIND) && rewind.isPresent() ->
                    rewind.get().allow(line.substring(ALLOW_REWIND.length()));
                case String line
                when line.startsWith(LOST) && rewind.isPresent() ->
                    answer.set("list", rewind.get().list(line.substring(LOST.length())));
                default -> {
                    return new Reply(HttpURLConnection.HTTP_NOT_FOUND, "{}");
                }
            }
        } catch (IllegalArgumentException _) {
            return new Reply(HttpURLConnection.HTTP_BAD_REQUEST, "{}");
        } catch (IOException e) {
            answer.put("failure", Objects.toString(e.getMessage(), "PostgreSQL has closed the session"));
        }
        return new Reply(HttpURLConnection.HTTP_OK, answer.toString());
    }

    /** Writes what {@code FenceStatus} reads. */
    private void putStatus(ObjectNode status) throws IOException, InterruptedException {
        if (report.isPresent()) {
            status.setAll(report.get().now());
        }
        Optional<Duration> remaining = deadline.remaining();
        status.put("disarmed", remaining.isEmpty())
                .put("watched", launcher.watched().isPresent())
                .put("launched", launcher.launched());
        remaining.ifPresent(left -> status.put("remainingMillis", left.toMillis()));
    }

    /** The caller only makes the agent ask sooner. The verdict is still the API server's. */
    private void awaitPermission() throws IOException, InterruptedException {
        long end = System.nanoTime() + RECHECK_WAIT.toNanos();
        while (deadline.remaining().filter(Duration::isPositive).isEmpty() && System.nanoTime() - end < 0) {
            recheck.set(true);
            Thread.sleep(TICK);
        }
    }
}
