package dev.siaga.agent;

import dev.siaga.adapter.cloudnativepg.AgentStatus;
import dev.siaga.adapter.cloudnativepg.CloudNativePgTraits;
import dev.siaga.agent.StatusServer.Reply;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** The fencing agent's three jobs: it asks the API server, it enforces the answer, and it reports to the operator. */
public final class Agent {
    /** The argument that starts it instead of the operator. */
    public static final String COMMAND = "agent";
    /** Shorter than PostgreSQL needs to start or to be promoted. */
    private static final Duration ENFORCE_EVERY = Duration.ofMillis(25);
    /** While the instance may be primary, only the end of that matters, and the fence grace has time for it. */
    private static final Duration PERMITTED_EVERY = Duration.ofMillis(100);

    private static final Duration RECHECK_EVERY = Duration.ofMillis(50);
    private static final Duration RECHECK_WAIT = Duration.ofMillis(200);
    private static final Duration STUCK_AFTER = Duration.ofSeconds(2);
    private static final int BACKLOG = 1024;
    private static final int USAGE = 2;

    private final Permission permission;
    private final PermitCheck check;
    private final PrimaryFence fence;
    private final ShutdownWatch shutdown;
    private final StatusReport report;
    private final ChangeLog verdicts = new ChangeLog();
    private final Semaphore recheck = new Semaphore(0);
    private volatile long enforcedAt = System.nanoTime();

    private Agent(AgentSettings settings, PodProcesses processes) throws IOException {
        permission = new Permission(settings.retryTimeout());
        check = new PermitCheck(settings, permission);
        fence = new PrimaryFence(settings.data(), processes);
        shutdown = new ShutdownWatch(settings.data(), processes);
        report = new StatusReport(settings, processes, fence, permission);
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
        ask(); // an agent that has restarted must not kill a healthy primary before it has asked once
        Thread.ofPlatform().daemon().name("permit-check").start(this::askForEver);
        serve();
        while (true) {
            boolean permitted = permission.holdsAt(System.nanoTime());
            if (fence.enforce(permitted)) {
                new ChangeLog().say("This instance may not be primary: killed PostgreSQL and its instance manager.");
            }
            if (permitted && shutdown.endConsumers(System.nanoTime())) {
                new ChangeLog().say("Logical consumers held up PostgreSQL's shutdown: ended their walsenders.");
            }
            enforcedAt = System.nanoTime();
            Thread.sleep(permitted ? PERMITTED_EVERY : ENFORCE_EVERY);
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
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private void ask() {
        Optional<String> failure = check.ask();
        if (failure.isPresent()) {
            recheck.release();
        }
        verdicts.say(
                failure.map(why -> "The API server gave no verdict: " + why).orElseGet(this::verdict));
    }

    private String verdict() {
        if (!permission.armed()) {
            return "Siaga doesn't manage this Cluster, so the agent stops nothing.";
        }
        return permission.holdsAt(System.nanoTime())
                ? "This instance may be primary."
                : "This instance may not be primary.";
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

    private Reply reply(String target) throws InterruptedException {
        return switch (target) {
            case "/liveness" ->
                new Reply(
                        System.nanoTime() - enforcedAt < STUCK_AFTER.toNanos()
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

    private Reply status() throws InterruptedException {
        return new Reply(HttpURLConnection.HTTP_OK, report.now().toString());
    }

    /** The caller only makes the agent ask sooner. The verdict is still the API server's. */
    private void awaitPermission() throws InterruptedException {
        long end = System.nanoTime() + RECHECK_WAIT.toNanos();
        while (!(permission.armed() && permission.holdsAt(System.nanoTime())) && System.nanoTime() - end < 0) {
            recheck.release();
            Thread.sleep(ENFORCE_EVERY);
        }
    }
}
