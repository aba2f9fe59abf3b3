package dev.siaga.simulation;

import dev.siaga.simulation.Postgres.Source;
import dev.siaga.simulation.Postgres.State;
import dev.siaga.simulation.SimKube.Lock;
import dev.siaga.simulation.SimKube.View;
import dev.siaga.simulation.SimKube.Written;
import java.util.Optional;

/**
 * Patroni's loop, as far as a failover depends on it: it reads the cluster, renews or takes the lock, and makes its database what that and
 * the configuration say. Reads and renewals are tried again for {@code retry_timeout}; without an answer, or with a refusal, a primary stops.
 */
final class Patroni implements Supervisor {
    private final Member member;
    private final Process process;
    private final Postgres database;
    private final LeaderRace race;
    private Config known;
    private Process.Answer<Boolean> sleeping;
    private long observedVersion = -1;
    private long observedAt;
    boolean holds;
    /** As which it last set its database up: what it says of itself, also while no API answers. */
    boolean standbyLeader;

    /** So long it answers that it has the lock, also while no API server does: only a primary gives that up at once. */
    private long leaderUntil;

    /** Its Pod says that the member was told to become primary: written at the end of every loop. */
    boolean saysPromoted;

    /** With the lock of a standby cluster it takes its database for that one's leader, also when a promotion is under way in it. */
    private boolean renamed;

    /** It stops its primary for another member, and then does this. */
    Optional<Runnable> afterHandOver = Optional.empty();

    boolean noticedCrash;

    private Config told;

    Patroni(Member member, Process process) {
        this.member = member;
        this.process = process;
        this.database = member.database;
        this.race = new LeaderRace(member);
        this.known = member.city.kube.config;
        this.told = known;
        database.commits.await(awaited());
        process.spawn(this::loop);
    }

    private World world() {
        return process.world;
    }

    /** The loop's sleep is over early: something changed. */
    @Override
    public void wake() {
        Process.Answer<Boolean> waits = sleeping;
        if (waits != null && !waits.given()) {
            world().after(world().between(5 * World.MS, 60 * World.MS), () -> waits.give(true));
        }
    }

    /** For whom commits wait, as PostgreSQL reads it when it starts. */
    @Override
    public Optional<String> awaited() {
        return known.awaited();
    }

    /** With each change of the configuration. A database that is starting goes without until the next one. */
    private void tellForWhomCommitsWait() {
        if (!known.equals(told)) {
            told = known;
            if (!running(State.STARTING)) {
                database.commits.await(awaited());
            }
        }
    }

    private void loop() {
        while (true) {
            long began = world().now();
            if (cycle()) {
                tellRole();
                tellForWhomCommitsWait();
            }
            long rest = began + known.loopWait().toNanos() - world().now();
            var waits = new Process.Answer<Boolean>();
            sleeping = waits;
            world().after(Math.max(0, rest), () -> waits.give(false));
            world().running.await(waits);
        }
    }

    private <T> Optional<T> retrying(java.util.function.Supplier<T> request) {
        long deadline = world().now() + known.retryTimeout().toNanos();
        long attempt = Math.max(World.S, known.retryTimeout().toNanos() / 2);
        while (true) {
            long left = deadline - world().now();
            if (left <= 0) {
                return Optional.empty();
            }
            Optional<T> answer = member.city.kube.patronis(request, Math.min(left, attempt));
            if (answer.isPresent()) {
                return answer;
            }
            world().running.sleep(Math.min(50 * World.MS, Math.max(0, deadline - world().now())));
        }
    }

    @Override
    public boolean leads() {
        return holds;
    }

    boolean saysLeader() {
        return leaderUntil > world().now();
    }

    private void tellRole() {
        boolean promoted = database.promoting && !renamed;
        renamed = database.promoting && (renamed || holds && known.standby());
        if (promoted != saysPromoted && member.city.kube.answersPatroni()) {
            world().after(member.estate.lateness, () -> {
                saysPromoted = promoted;
                member.changed();
            });
        }
    }

    /** False when no API server answered. */
    private boolean cycle() {
        Optional<View> seen = retrying(member.city.kube::view);
        if (seen.isEmpty()) {
            offline();
            return false;
        }
        View view = seen.get();
        known = view.config();
        if (view.lock().version() != observedVersion) {
            observedVersion = view.lock().version();
            observedAt = world().now();
        }
        boolean unlocked = view.lock().leader().isEmpty()
                || world().now() - observedAt > known.ttl().toNanos();
        if (database.log == null) {
            leads(false);
            bootstrap(view);
        } else if (!unlocked && view.lock().leader().equals(member.name) && !race.resigns(view)) {
            lead(view);
        } else {
            leads(false);
            if (unlocked) {
                contend(view);
            } else {
                obey(view);
            }
        }
        return true;
    }

    private void leads(boolean lock) {
        leaderUntil = lock ? world().now() + known.ttl().toNanos() : 0;
        holds = lock;
        standbyLeader = lock && known.standby();
    }

    /** Without an answer of the API a primary stops; in recovery it goes on. */
    private void offline() {
        holds = false;
        if (running(State.PRIMARY) && !outlivesItsLock()) {
            leaderUntil = 0;
            database.stopAtOnce();
        } else if (running(State.STARTING) && database.startsAsPrimary) {
            database.stopAtOnce();
        }
    }

    private boolean paused() {
        return known.paused() && heedsConfiguration();
    }

    private boolean outlivesItsLock() {
        return (known.failsafe() || known.paused()) && heedsConfiguration();
    }

    private boolean heedsConfiguration() {
        return member.city.fence.inEffect() || !running(State.PRIMARY) && !member.city.fence.pending();
    }

    private boolean running(State state) {
        return database.known() == state;
    }

    private void lead(View view) {
        Lock next = new Lock(member.name, process.now(), 0);
        Optional<Written> written = retrying(() -> member.city.kube.write(
                next,
                member.city.kube.lock().leader().equals(member.name)
                        ? member.city.kube.lock().version()
                        : -1));
        if (written.isEmpty()) {
            offline();
        } else if (written.get() == Written.DONE) {
            leads(true);
            observedAt = world().now();
            leading(view);
        } else if (!paused()) {
            lost();
        }
    }

    /** The lock is another's, or refused: whoever was primary stops at once. */
    private void lost() {
        leads(false);
        if (running(State.PRIMARY) || running(State.STARTING) && database.startsAsPrimary) {
            database.stopAtOnce();
        } else {
            recover(known.source());
        }
    }

    private void leading(View view) {
        if (view.config().standby()) {
            if (running(State.PRIMARY)) {
                database.stopCleanly();
            } else {
                recover(view.config().source());
            }
        } else if (running(State.DOWN)) {
            crash(true);
        } else if (running(State.RECOVERY) && !paused() && !database.rewinding) {
            database.promote();
        }
    }

    private void crash(boolean asPrimary) {
        if (database.rewinding || database.lingers()) {
            return;
        }
        noticedCrash = true;
        boolean primary = asPrimary && database.resumes;
        database.source = primary ? Postgres.NOWHERE : database.source;
        database.start(primary);
    }

    private void recover(Source source) {
        if (database.rewinding) {
            return;
        }
        if (running(State.DOWN)) {
            database.follow(source);
            crash(false);
        } else if (running(State.RECOVERY)) {
            database.follow(source);
        }
    }

    /** Nobody leads: the member that is ahead takes the lock, which the API server may refuse. */
    private void contend(View view) {
        if (running(State.STOPPING) || running(State.STARTING)) {
            return;
        }
        if (running(State.DOWN)) {
            recover(known.source());
            return;
        }
        if (!race.won(view)) {
            if (running(State.PRIMARY) && !paused()) {
                database.stopAtOnce();
            } else {
                recover(known.source());
            }
            return;
        }
        Lock next = new Lock(member.name, process.now(), 0);
        long expected = view.lock().version();
        Optional<Written> written = member.city.kube.patronis(
                () -> member.city.kube.write(next, expected),
                known.retryTimeout().toNanos());
        if (written.isEmpty()) {
            offline();
        } else if (written.get() == Written.DONE) {
            leads(true);
            leading(view);
        } else if (!paused()) {
            lost();
        }
    }

    private void obey(View view) {
        if (paused()) {
            return;
        }
        if (running(State.PRIMARY) || running(State.STARTING) && database.startsAsPrimary) {
            database.stopAtOnce();
            return;
        }
        member.city.named(view.lock().leader()).ifPresent(leader -> recover(new Source.Local(leader)));
    }

    /** A member without data clones the leader; the first of a city that knows of no cluster yet clones the city it follows. */
    private void bootstrap(View view) {
        Optional<Member> leader = member.city.named(view.lock().leader()).filter(l -> l != member);
        if (leader.isPresent()) {
            member.estate.replication.clone(database, new Source.Local(leader.get()));
        } else if (view.config().standby() && !view.initialized()) {
            if (retrying(() -> member.city.kube.initialized = true).isPresent()
                    && !member.estate.replication.clone(database, view.config().source())) {
                retrying(() -> member.city.kube.initialized = false);
            }
        }
    }
}
