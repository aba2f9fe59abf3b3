package dev.siaga.simulation;

import dev.siaga.simulation.ClusterOperator.View;
import dev.siaga.simulation.Postgres.Source;
import dev.siaga.simulation.Postgres.State;
import java.time.Instant;
import java.util.Optional;

/**
 * The instance manager of CloudNativePG, as far as a failover depends on it. It needs the Lease once, to start a primary
 * or to promote. It doesn't stop when a renewal is refused, and it ends when its PostgreSQL does.
 */
final class SimInstance implements Supervisor {
    private static final long RETRY_PERIOD = 2 * World.S;
    private static final long LEASE_DURATION = 15 * World.S;
    private static final long RENEW_DEADLINE = 10 * World.S;

    private final Member member;
    private final Process process;
    private final Postgres database;
    private final SimKube kube;
    private final ClusterOperator operator;
    private Optional<String> awaited = Optional.empty();
    private Process.Answer<Boolean> sleeping = new Process.Answer<>();
    private boolean again;
    private boolean started;
    /** It has stopped PostgreSQL itself, and will start it again. */
    private boolean stopped;

    private boolean held;
    private boolean promotionRequested;
    private long observedVersion = -1;
    private long observedAt;

    SimInstance(Member member, Process process) {
        this.member = member;
        this.process = process;
        this.database = member.database;
        this.kube = member.city.kube;
        this.operator = member.city.cloudNativePg.orElseThrow();
        process.spawn(this::loop);
    }

    private World world() {
        return process.world;
    }

    @Override
    public void wake() {
        again = true;
        Process.Answer<Boolean> waits = sleeping;
        world().after(world().between(5 * World.MS, 60 * World.MS), () -> waits.give(true));
    }

    @Override
    public boolean leads() {
        return member.name.equals(operator.current);
    }

    @Override
    public Optional<String> awaited() {
        return awaited;
    }

    private void loop() {
        while (true) {
            again = false;
            if (started && !stopped && database.state == State.DOWN) {
                exit();
            }
            if (member.agent.orElseThrow().serving() || started) {
                kube.patronis(operator::view, RETRY_PERIOD).ifPresent(this::reconcile);
            }
            var waits = new Process.Answer<Boolean>();
            sleeping = waits;
            world().after(again ? 20 * World.MS : started ? RETRY_PERIOD : World.S / 2, () -> waits.give(false));
            world().running.await(waits);
        }
    }

    private void exit() {
        member.kill();
        world().running.sleep(World.S); // it is never resumed
    }

    private void reconcile(View view) {
        awaited = view.config().awaited();
        boolean target = view.target().equals(member.name);
        if (database.log == null) {
            bootstrap(view, target);
        } else if (started || initialize(view, target)) {
            keepLease(view, target);
            if (target && view.config().standby() && !view.current().equals(member.name) && !database.primaryData) {
                report(() -> operator.current = member.name);
            }
            if (view.demoting()) {
                demote(view);
            } else if (!started || stopped && database.state == State.DOWN) {
                start(view, target);
            } else if (database.state == State.PRIMARY || database.state == State.RECOVERY) {
                run(view, target);
            }
        }
    }

    /** Whether PostgreSQL may start. */
    private boolean initialize(View view, boolean target) {
        if (!database.primaryData) {
            return true;
        }
        if (view.config().standby()) {
            database.primaryData = false;
            return true;
        }
        if (target) {
            return acquire(view);
        }
        Optional<Postgres> primary =
                member.city.named(view.target()).map(other -> other.database).filter(Postgres::accepting);
        primary.ifPresent(source -> {
            world().trace(() -> member.name + " at " + database.log + " is rewound to " + source.log);
            member.estate.copies.rewinds(member);
            database.log = database.log.commonWith(source.log);
            database.primaryData = false;
        });
        return primary.isPresent();
    }

    private void start(View view, boolean target) {
        configure(view, target);
        if (!member.agent.orElseThrow().rewind.letsStart()) {
            return;
        }
        started = true;
        stopped = false;
        database.start(database.primaryData);
    }

    private void configure(View view, boolean target) {
        Source local = member.city
                .named(view.current())
                .filter(other -> other != member)
                .<Source>map(Source.Local::new)
                .orElse(Postgres.NOWHERE);
        database.follow(
                database.primaryData ? Postgres.NOWHERE : target ? view.config().source() : local);
        member.agent.orElseThrow().marker = view.marker();
    }

    private void run(View view, boolean target) {
        if (database.primaryData && !target) {
            exit(); // an old primary
        }
        if (database.frozen) {
            return;
        }
        if (target && !view.config().standby()) {
            if (!acquire(view) || !bePrimary(view)) {
                return;
            }
        }
        configure(view, target);
        database.commits.await(awaited);
    }

    /** Answers whether it is primary. It loads no configuration before. */
    private boolean bePrimary(View view) {
        if (database.state == State.RECOVERY) {
            if (!database.promoting && write(kube.lock().renewTime(), true) && database.state == State.RECOVERY) {
                promotionRequested = true;
                database.promote();
            }
            return false;
        }
        if (!view.current().equals(member.name)) {
            report(() -> operator.current = operator.target.equals(member.name) ? member.name : operator.current);
        } else if (view.restartRequested()
                && report(() -> operator.restartRequested = false)
                && database.state == State.PRIMARY) {
            stop();
            return false;
        }
        return database.state == State.PRIMARY;
    }

    private void demote(View view) {
        started = true;
        if (database.state == State.PRIMARY || database.state == State.RECOVERY) {
            stop();
        } else if (database.state == State.DOWN) {
            stopped = true;
            if (view.current().equals(member.name)) {
                database.primaryData = false;
                report(() -> operator.demoted = operator.demoting);
            }
        }
    }

    private void stop() {
        stopped = true;
        database.stopCleanly();
    }

    private void keepLease(View view, boolean target) {
        if ((!target || view.config().standby()) && !database.primaryData && !promotionRequested) {
            held = false;
        } else if (held && !view.lease().leader().equals(member.name)) {
            exit(); // another one has taken it
        } else if (held) {
            write(process.now(), true);
        }
    }

    private boolean acquire(View view) {
        if (view.lease().version() != observedVersion) {
            observedVersion = view.lease().version();
            observedAt = world().now();
        }
        boolean free = view.lease().leader().isEmpty()
                || view.lease().leader().equals(member.name)
                || world().now() - observedAt > LEASE_DURATION;
        held = held || free && write(process.now(), false);
        return held;
    }

    /** @param own whether the Lease must name this instance already */
    private boolean write(Instant renewTime, boolean own) {
        long read = observedVersion;
        return kube.patronis(
                        () -> kube.write(
                                new SimKube.Lock(member.name, renewTime, 0),
                                own && kube.lock().leader().equals(member.name)
                                        ? kube.lock().version()
                                        : own ? -1 : read),
                        RENEW_DEADLINE)
                .filter(SimKube.Written.DONE::equals)
                .isPresent();
    }

    private boolean report(Runnable change) {
        return kube.patronis(
                        () -> {
                            change.run();
                            operator.changed();
                            return true;
                        },
                        RETRY_PERIOD)
                .isPresent();
    }

    /** The first instance clones the source, and the others join it. Only a living operator makes their Pods. */
    private void bootstrap(View view, boolean target) {
        if (view.cloning() || !operator.runs()) {
            return;
        }
        boolean first = member.city.members.stream().allMatch(other -> other.database.log == null);
        if (!first) {
            started = member.city
                    .named(view.current())
                    .filter(leader -> leader != member)
                    .filter(leader ->
                            member.estate.replication.clone(database, new Source.Local(leader.database.member)))
                    .isPresent();
        } else if (target && !view.initialized() && view.config().standby()) {
            started = member.estate.replication.clone(database, view.config().source());
            kube.initialized |= started;
        }
    }
}
