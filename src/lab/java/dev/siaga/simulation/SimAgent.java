package dev.siaga.simulation;

import dev.siaga.adapter.cloudnativepg.AgentStatus;
import dev.siaga.adapter.cloudnativepg.AgentStatus.State;
import dev.siaga.adapter.cloudnativepg.DatabaseStatus;
import dev.siaga.agent.Permission;
import dev.siaga.cloudnativepg.Instances;
import dev.siaga.rules.failover.model.CommitSettings;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.TimelineHistory;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.ContainerStateBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The fencing agent of one instance: the product's {@link Permission}, around a model of its requests and its kills. */
final class SimAgent {
    private static final long NOTICED_WITHIN = 25 * World.MS;
    private static final long ENFORCED_WITHIN = 100 * World.MS;

    private final Member member;
    private final Duration retryTimeout;
    private Process process;
    private Permission permission;
    private boolean serving;
    /** The file that outlives a restart of the agent. */
    private boolean disarmed;
    /** The instance manager that has run a primary. */
    private Process ranPrimary;

    private Optional<DatabaseStatus> lastAnswer = Optional.empty();
    private Process.Answer<Boolean> sleeping = new Process.Answer<>();
    /** The marker of the last disconnect that PostgreSQL has loaded. */
    Optional<String> marker = Optional.empty();

    SimAgent(Member member) {
        this.member = member;
        this.retryTimeout = member.estate.scenario.timing().lock().retryTimeout();
    }

    private World world() {
        return member.estate.world;
    }

    void start() {
        if (process == null || !process.alive()) {
            process = new Process(world(), "agent-" + member.name);
            permission = new Permission(
                    member.estate.mutant.is(Mutant.AGENT_WITHOUT_TIMEOUT) ? Duration.ofDays(1) : retryTimeout);
            permission.armed(!disarmed);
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

    /** The kubelet starts it again at once. */
    Runnable crash() {
        if (serving) {
            stop();
            world().after(world().between(100 * World.MS, World.S), () -> {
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
            world().after(world().between(0, ENFORCED_WITHIN), this::enforce);
            var waits = new Process.Answer<Boolean>();
            sleeping = waits;
            world().after(answered ? World.S : 50 * World.MS, () -> waits.give(false));
            world().running.await(waits);
        }
    }

    private boolean ask() {
        SimKube kube = member.city.kube;
        long timeout = retryTimeout.toNanos() / 2;
        if (kube.patronis(kube::lock, timeout).isEmpty()) {
            return false;
        }
        long sent = process.nanoTime();
        var lease = new SimKube.Lock(member.name, World.BEGAN.plusNanos(world().now() + member.skew), 0);
        world().after(retryTimeout.toNanos() + ENFORCED_WITHIN, this::enforce);
        Optional<Boolean> verdict =
                kube.patronis(() -> kube.verdict(lease), timeout).flatMap(answer -> answer);
        verdict.ifPresent(admitted -> permission.answered(sent, admitted));
        if (verdict.equals(Optional.of(false))) {
            arm(true);
        } else if (verdict.isPresent() && disarmed == kube.bound) {
            // The second request of the product. It is left out where its answer would change nothing.
            Optional<Boolean> bound = kube.patronis(() -> kube.bound, timeout);
            bound.ifPresent(this::arm);
            return bound.isPresent();
        }
        return verdict.isPresent();
    }

    private void arm(boolean managed) {
        disarmed = !managed;
        permission.armed(managed);
    }

    /** PostgreSQL has been started, or told to promote. */
    void notice() {
        world().after(world().between(0, NOTICED_WITHIN), this::enforce);
    }

    private boolean permitted() {
        return permission.holdsAt(process.nanoTime());
    }

    private void enforce() {
        Postgres database = member.database;
        if (!serving || !member.up()) {
            return;
        }
        if (database.state != Postgres.State.DOWN && (database.primaryData || database.promoting)) {
            ranPrimary = member.process;
        } else if (!database.primaryData) {
            ranPrimary = null;
        }
        if (ranPrimary == member.process
                && !permitted()
                && !member.estate.mutant.is(Mutant.NO_AGENT)
                && !member.city.fence.inEffect()) {
            world().trace(() -> member.name + " is killed by its agent");
            member.kill();
        }
    }

    /** What its Pod shows beside what Patroni's does. */
    void showIn(Pod pod) {
        pod.getMetadata().setLabels(Instances.selector(ClusterPorts.CITY));
        pod.getSpec()
                .setInitContainers(
                        member.city.fence.shown
                                ? List.of()
                                : List.of(new ContainerBuilder()
                                        .withName(AgentStatus.CONTAINER)
                                        .build()));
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
    AgentStatus status(String podUid, boolean recheck) {
        if (recheck && (disarmed || !permitted())) {
            sleeping.give(true);
        }
        Postgres database = member.database;
        State state = state(database);
        if (state == State.RUNNING) {
            lastAnswer = Optional.of(answer(database));
        }
        lastAnswer = lastAnswer.filter(_ -> database.log != null);
        return new AgentStatus(
                podUid,
                state,
                !database.primaryData && database.log != null,
                database.promoting,
                permitted(),
                !permission.armed(),
                retryTimeout,
                World.BEGAN.plusNanos(world().now() + member.skew),
                lastAnswer);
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
                        .filter(_ -> recovery));
    }
}
