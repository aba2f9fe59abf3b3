package dev.siaga.simulation;

import dev.siaga.adapter.agent.AgentStatus;
import dev.siaga.adapter.agent.AgentStatus.State;
import dev.siaga.adapter.agent.DatabaseStatus;
import dev.siaga.adapter.agent.FenceStatus;
import dev.siaga.cloudnativepg.Instances;
import dev.siaga.rules.failover.model.CommitSettings;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.TimelineHistory;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.ContainerStateBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A model of the fencing agent of one instance, and of the launcher that enforces its deadline. */
final class SimAgent {
    private static final long NOTICED_WITHIN = 40 * World.MS;
    private static final long ENFORCED_WITHIN = 100 * World.MS;

    private static final long UNLIMITED = Long.MAX_VALUE;

    private final Member member;
    private final Duration retryTimeout;
    private Process process;

    /** How much longer the launcher needs to stop PostgreSQL on starved processors. */
    long starvedFor;

    private boolean serving;
    /** The launcher's file, which outlives the agent. */
    private long deadline;

    private long watchedAt = -60 * World.S;
    private Optional<DatabaseStatus> lastAnswer = Optional.empty();
    private Process.Answer<Boolean> sleeping = new Process.Answer<>();
    /** The marker of the last disconnect that PostgreSQL has loaded. */
    Optional<String> marker = Optional.empty();

    final SimRewind rewind;

    SimAgent(Member member) {
        this.member = member;
        this.rewind = new SimRewind(member);
        this.retryTimeout = member.estate.scenario.timing().lock().retryTimeout();
    }

    private World world() {
        return member.estate.world;
    }

    void start() {
        if (process == null || !process.alive()) {
            process = new Process(world(), "agent-" + member.name);
            lastAnswer = Optional.empty();
            process.spawn(this::askForEver);
        }
    }

    void stop() {
        serving = false;
        if (process != null) {
            process.kill();
        }
    }

    /** The kubelet starts it again, at once or after a back-off. */
    Runnable crash() {
        if (serving) {
            stop();
            world().after(world().between(100 * World.MS, world().chance(0.5) ? World.S : 30 * World.S), () -> {
                if (member.up()) {
                    start();
                }
            });
        }
        return Breakage.NOTHING;
    }

    /** The kubelet starts the database's container only when the agent answers. */
    boolean serving() {
        return serving;
    }

    private void askForEver() {
        while (true) {
            boolean answered = ask();
            serving = true;
            var waits = new Process.Answer<Boolean>();
            sleeping = waits;
            world().after(answered ? pause() : 200 * World.MS, () -> waits.give(false));
            world().running.await(waits);
        }
    }

    private long pause() {
        if (deadline == UNLIMITED || !permitted()) {
            return 4 * World.S;
        }
        return deadline - world().now() < 2 * World.S ? 200 * World.MS : World.S;
    }

    private boolean ask() {
        if (!member.estate.cloudNativePg()) {
            return askFarAhead(UNLIMITED);
        }
        SimKube kube = member.city.kube;
        if (kube.patronis(kube::lock, timeout()).isEmpty()) {
            return false;
        }
        long latest = world().now() + retryTimeout.toNanos();
        var lease = new SimKube.Lock(member.name, clock(), 0);
        Optional<Boolean> verdict =
                kube.patronis(() -> kube.verdict(lease), timeout()).flatMap(answer -> answer);
        if (verdict.equals(Optional.of(false))) {
            setDeadline(0);
            return true;
        }
        return verdict.isPresent() && askFarAhead(latest);
    }

    private boolean askFarAhead(long latest) {
        SimKube kube = member.city.kube;
        record Verdict(boolean bound, Optional<Instant> permitEnd) {}
        var never = new SimKube.Lock(member.name, Instant.MAX, 0);
        Optional<Verdict> verdict = kube.patronis(
                        () -> kube.verdict(never).map(_ -> new Verdict(kube.bound, kube.permitEnd())), timeout())
                .flatMap(answer -> answer);
        verdict.ifPresent(told -> setDeadline(
                told.bound()
                        ? told.permitEnd().map(end -> deadline(end, latest)).orElse(0L)
                        : UNLIMITED));
        return verdict.isPresent();
    }

    private long deadline(Instant permitEnd, long latest) {
        long end = world().now() + Duration.between(clock(), permitEnd).toNanos();
        return switch (member.estate.mutant) {
            case AGENT_WITHOUT_TIMEOUT -> world().now() + Duration.ofDays(1).toNanos();
            case DEADLINE_OUTLIVES_PERMIT ->
                world().now() < end
                        ? world().now()
                                + member.estate.scenario.timing().permit().toNanos()
                        : 0;
            default -> Math.min(end, latest);
        };
    }

    private Instant clock() {
        return World.BEGAN.plusNanos(world().now() + member.skew);
    }

    private long timeout() {
        return permitted() ? Math.clamp((deadline - world().now()) / 2, World.S, 5 * World.S) : 5 * World.S;
    }

    /** The launcher waits for a deadline, and has the agent ask. Here Patroni tries again instead. */
    boolean refusesPromotion() {
        if (permitted() || member.city.fence.launcherIsOut()) {
            return false;
        }
        sleeping.give(true);
        world().after(50 * World.MS, member.supervisor::wake);
        return true;
    }

    private void setDeadline(long next) {
        deadline = next;
        if (next != UNLIMITED) {
            world().after(
                            Math.max(0, next - world().now()) + starvedFor + world().between(0, ENFORCED_WITHIN),
                            this::enforce);
        }
    }

    /** PostgreSQL has been started, or told to promote. The launcher has the agent ask, and gives that a moment. */
    void notice() {
        if (!permitted()) {
            sleeping.give(true);
        }
        world().after(NOTICED_WITHIN, this::enforce);
    }

    private boolean permitted() {
        return world().now() < deadline;
    }

    private void enforce() {
        Postgres database = member.database;
        if (member.up()
                && database.state != Postgres.State.DOWN
                && (database.primaryData || database.promoting)
                && !permitted()
                && !member.estate.mutant.is(Mutant.NO_AGENT)
                && !member.city.fence.launcherIsOut()) {
            world().trace(() -> member.name + " is stopped by its launcher");
            if (member.estate.cloudNativePg()) {
                member.kill();
            } else {
                database.crash();
            }
        }
    }

    /** What its Pod shows beside what Patroni's does. */
    void showIn(Pod pod) {
        pod.getSpec()
                .setInitContainers(
                        member.estate.cloudNativePg() && member.city.fence.shown && !member.city.fence.withoutLauncher
                                ? List.of()
                                : List.of(new ContainerBuilder()
                                        .withName(AgentStatus.CONTAINER)
                                        .build()));
        if (!member.estate.cloudNativePg()) {
            return;
        }
        pod.getMetadata().setLabels(Instances.selector(ClusterPorts.CITY));
        if (!member.up() && (member.database.spoilt || member.database.diskFull)) {
            pod.getStatus()
                    .getContainerStatuses()
                    .getFirst()
                    .setState(new ContainerStateBuilder()
                            .withNewWaiting()
                            .withReason("CrashLoopBackOff")
                            .endWaiting()
                            .build());
        }
    }

    /** An answer to a recheck comes with the next request: here the agent only asks sooner. */
    AgentStatus status(boolean recheck) {
        if (recheck && (deadline == UNLIMITED || !permitted())) {
            sleeping.give(true);
        }
        Postgres database = member.database;
        State state = rewind.pending() && database.state == Postgres.State.DOWN ? State.STARTING : state(database);
        if (state == State.RUNNING) {
            lastAnswer = Optional.of(answer(database));
        }
        lastAnswer = lastAnswer.filter(_ -> database.log != null);
        return new AgentStatus(
                fence(),
                state,
                !database.primaryData && database.log != null,
                database.promoting,
                permitted(),
                member.city.fence.shown && member.city.fence.withoutLauncher && database.state != Postgres.State.DOWN,
                retryTimeout,
                clock(),
                lastAnswer,
                Optional.of(rewind.status())
                        .filter(_ -> member.estate.scenario.discarding().agentsRewind()));
    }

    FenceStatus fence() {
        boolean launched = !(member.city.fence.shown && member.city.fence.withoutLauncher);
        // A standby's watcher looks for standby.signal, and waits if the disk does.
        boolean waits = member.database.stalledAt.isPresent() && !member.database.primaryData;
        if (launched && !waits && member.database.state != Postgres.State.DOWN) {
            watchedAt = world().now();
        }
        return new FenceStatus(
                deadline == UNLIMITED,
                launched && world().now() - watchedAt < 5 * World.S,
                launched && watchedAt >= 0,
                Optional.of(deadline)
                        .filter(end -> end != UNLIMITED)
                        .map(end -> Duration.ofNanos(Math.max(0, end - world().now()))));
    }

    Optional<DatabaseStatus> database() {
        return Optional.of(member.database)
                .filter(database -> state(database) == State.RUNNING)
                .map(this::answer);
    }

    private static State state(Postgres database) {
        return database.log == null
                ? State.NO_DATA
                : switch (database.state) {
                    case DOWN -> State.STOPPED;
                    case STARTING -> State.STARTING;
                    case STOPPING -> State.STOPPING;
                    case RECOVERY, PRIMARY ->
                        database.frozen || database.refusesSessions() ? State.UNRESPONSIVE : State.RUNNING;
                };
    }

    private DatabaseStatus answer(Postgres database) {
        boolean recovery = database.state == Postgres.State.RECOVERY;
        Timeline own = database.log.timeline();
        Timeline newest =
                recovery && database.fetched != null && database.fetched.number > own.number ? database.fetched : own;
        List<TimelineHistory.Beginning> history = new ArrayList<>();
        for (Timeline at = newest; at.parent != null; at = at.parent) {
            history.addFirst(new TimelineHistory.Beginning(at.number, at.parent.number, new Lsn(at.begunAt)));
        }
        Lsn position = recovery ? database.replay.replayed() : new Lsn(database.log.lsn());
        return new DatabaseStatus(
                Member.SYSTEM,
                Integer.toString(database.postmasters),
                own.number,
                position,
                history,
                Optional.empty(),
                new CommitSettings.Read("on", database.commits.inEffect()),
                DatabaseStatus.followers(database.commits.followers().stream()
                        .map(one -> new DatabaseStatus.Sender(
                                one.applicationName(), true, !one.syncState().equals("async")))
                        .toList()),
                Optional.of(new DatabaseStatus.Standby(
                                position,
                                !database.replay.underWay(),
                                false,
                                database.streaming,
                                database.streaming,
                                marker.filter(_ -> database.source.equals(Postgres.NOWHERE)),
                                Optional.empty()))
                        .filter(_ -> recovery),
                database.stalledAt
                        .filter(_ -> !recovery)
                        .map(at -> new DatabaseStatus.Stall(
                                "its WAL isn't written",
                                Duration.ofNanos(world().now() - Math.max(at, database.stateSince)))));
    }
}
