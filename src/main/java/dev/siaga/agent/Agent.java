package dev.siaga.agent;

import dev.siaga.adapter.cloudnativepg.AgentStatus;
import dev.siaga.adapter.cloudnativepg.CloudNativePgTraits;
import dev.siaga.agent.StatusServer.Reply;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * The fencing agent. It extends the {@link Deadline} while the API server admits this instance as primary, and reports
 * to the operator.
 */
public final class Agent {
    /** The argument that starts it instead of the operator. */
    public static final String COMMAND = "agent";

    private static final Duration VERDICT_POLL = Duration.ofMillis(25);
    private static final Duration SHUTDOWN_POLL = Duration.ofMillis(100);

    private static final Duration RECHECK_EVERY = Duration.ofMillis(50);
    private static final Duration RECHECK_WAIT = Duration.ofMillis(200);
    private static final Duration STUCK_AFTER = Duration.ofSeconds(2);
    private static final int BACKLOG = 1024;
    private static final int USAGE = 2;

    private final Deadline deadline;
    private final PermitCheck check;

    private final ShutdownWatch shutdown;
    private final StatusReport report;
    private final ChangeLog verdicts = new ChangeLog();
    private final Semaphore recheck = new Semaphore(0);
    private volatile long aliveAt = System.nanoTime();

    private Agent(AgentSettings settings, PodProcesses processes) throws IOException {
        var launcher = new Launcher(settings.state());
        launcher.install();
        deadline = new Deadline(settings.state());
        check = new PermitCheck(settings, deadline);
        shutdown = new ShutdownWatch(settings.data(), processes);
        report = new StatusReport(settings, processes, launcher, deadline);
    }

    /** Returns only with the exit code of a failure. */
    public static int run(List<String> arguments) {
        var log = new ChangeLog();
        try {
            var processes = new PodProcesses();
            AgentSettings settings = AgentSettings.of(arguments, System.getenv());
            if (!processes.shared()) {
                throw new IllegalArgumentException(
                        "the agent can't see PostgreSQL's processes: set shareProcessNamespace in the Pod");
            }
            if (!Files.isWritable(settings.state())) {
                throw new IllegalArgumentException(
                        "the Pod has no volume for the launcher at %s: repeat kubectl siaga init --cluster-patch"
                                .formatted(settings.state()));
            }
            // An agent that has lost a thread must end, so that the kubelet starts it again.
            Thread.setDefaultUncaughtExceptionHandler((_, failure) -> {
                log.say("error: " + failure);
                Runtime.getRuntime().halt(1);
            });
            new Agent(settings, processes).work();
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
        ask();
        Thread.ofPlatform().daemon().name("permit-check").start(this::askForEver);
        serve();
        while (true) {
            if (shutdown.endConsumers(System.nanoTime())) {
                new ChangeLog().say("Logical consumers held up PostgreSQL's shutdown: ended their walsenders.");
            }
            aliveAt = System.nanoTime();
            Thread.sleep(SHUTDOWN_POLL);
        }
    }

    private void askForEver() {
        try {
            while (true) {
                Thread.sleep(RECHECK_EVERY);
                if (recheck.tryAcquire(
                        CloudNativePgTraits.CHECK_EVERY.minus(RECHECK_EVERY).toMillis(), TimeUnit.MILLISECONDS)) {
                    recheck.drainPermits();
                }
                ask();
            }
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private void ask() throws IOException {
        Optional<String> failure = check.ask();
        if (failure.isPresent()) {
            recheck.release();
        }
        verdicts.say(failure.isPresent() ? "The API server gave no verdict: " + failure.get() : verdict());
    }

    private String verdict() throws IOException {
        if (deadline.isLifted()) {
            return "Siaga doesn't manage this Cluster, so its primary has no deadline.";
        }
        return deadline.holdsAt(Deadline.now()) ? "This instance may be primary." : "This instance may not be primary.";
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

    private Reply reply(String target) throws IOException, InterruptedException {
        return switch (target) {
            case "/liveness" ->
                new Reply(
                        System.nanoTime() - aliveAt < STUCK_AFTER.toNanos()
                                ? HttpURLConnection.HTTP_OK
                                : HttpURLConnection.HTTP_UNAVAILABLE,
                        "{}");
            case "/status" -> status();
            case "/status?recheck" -> {
                awaitPermission();
                yield status();
            }
            default -> new Reply(HttpURLConnection.HTTP_NOT_FOUND, "{}");
        };
    }

    private Reply status() throws IOException, InterruptedException {
        return new Reply(HttpURLConnection.HTTP_OK, report.now().toString());
    }

    /** The caller only makes the agent ask sooner. The verdict is still the API server's. */
    private void awaitPermission() throws IOException, InterruptedException {
        long end = System.nanoTime() + RECHECK_WAIT.toNanos();
        while ((deadline.isLifted() || !deadline.holdsAt(Deadline.now())) && System.nanoTime() - end < 0) {
            recheck.release();
            Thread.sleep(VERDICT_POLL);
        }
    }
}
