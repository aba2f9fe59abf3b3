package dev.siaga.simulation;

import dev.siaga.engine.Order;
import dev.siaga.estate.QuorumReading;
import dev.siaga.operator.OperatorClock;
import dev.siaga.operator.Scheduler;
import dev.siaga.operator.Shard;
import dev.siaga.operator.WorkQueue.Priority;
import dev.siaga.primacy.FailoverLoop;
import dev.siaga.primacy.Outcome;
import dev.siaga.primacy.Replica;
import dev.siaga.quorum.Sessions;
import dev.siaga.rules.failover.FailoverDecider;
import dev.siaga.rules.failover.RuleResult;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.words.City;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * One replica of a city's operator. It runs the product's control loop and tasks, and stands in for the Operator SDK: it
 * reconciles when the loop's time has come, when the product asks for it, and when the policy changes.
 */
final class Operator implements Replica.Host {
    private static final long WATCH_DELAY = 250 * World.MS;
    private static final long HELD_UP = 4 * World.S;

    private final SimEstate estate;
    private final SimCity city;
    private final int number;
    private final Mutant mutant;
    Process process;
    boolean leads;
    long skew;
    /** Its deciding thread gets no processor between a decision and the act, while its other threads go on. */
    boolean heldUp;

    /** From its next start on. */
    Shard shard = Shard.DEFAULT;

    private boolean powered = true;
    private Replica replica;
    private SimScheduler scheduler;
    private FailoverDecision last;
    /** Is given when the next reconciliation is due. */
    private Process.Answer<Boolean> due;

    Operator(SimEstate estate, SimCity city, int number) {
        this.estate = estate;
        this.city = city;
        this.number = number;
        this.mutant = estate.mutant;
        // So that the cities don't renew in step.
        start(estate.world.between(0, 2 * World.S));
    }

    private void start(long delay) {
        process = new Process(estate.world, "operator-" + city.name + "-" + number);
        process.skew = skew;
        leads = false;
        last = null;
        due = new Process.Answer<>();
        scheduler = new SimScheduler(process);
        replica = new Replica(
                city.city,
                shard,
                estate.policyIn(city),
                this,
                new EtcdPort(estate.etcd, estate.network, process, city.index, mutant),
                new PatroniPort(city, scheduler.threads()),
                new CityApi(estate, city),
                estate.parsed,
                vanished -> city.cloudNativePg.map(_ -> ClusterPorts.engine(city, scheduler.threads(), vanished)));
        replica.recall(
                city.kube.statusEpoch,
                Optional.ofNullable(city.kube.statusHolder).map(City::new),
                mutant.recalls(Optional.ofNullable(city.kube.statusQuorum)));
        process.spawn(() -> {
            estate.world.running.sleep(delay);
            replica.startTasks();
            process.every(WATCH_DELAY, this::policyChanged, this::watchPolicy);
            reconciling();
        });
    }

    /** Ends as a crash does, and is started again. */
    void restart(long after) {
        if (process.alive()) {
            process.kill();
            leads = false;
            estate.world.after(after, () -> {
                if (powered && !process.alive()) {
                    start(0);
                }
            });
        }
    }

    void power(boolean on) {
        powered = on;
        process.kill();
        if (on) {
            start(0);
        }
    }

    /** Its watch tells it of a Pod that is deleted. */
    void podDeleted(Pod last) {
        if (process.alive()) {
            replica.podDeleted(last);
        }
    }

    void set(long newSkew) {
        skew = newSkew;
        process.skew = newSkew;
    }

    private boolean policyChanged() {
        return !replica.runtime().estate().equals(estate.policyIn(city));
    }

    private void watchPolicy() {
        if (policyChanged()) {
            replica.configure(estate.policyIn(city));
            due.give(true);
        }
    }

    private void reconciling() {
        while (true) {
            var next = new Process.Answer<Boolean>();
            due = next;
            estate.world.after(leads ? reconcile() : WATCH_DELAY, () -> next.give(true));
            watchRest(next);
            estate.world.running.await(next);
            estate.world.running.sleep(World.MS);
        }
    }

    private long reconcile() {
        FailoverLoop.Run run = replica.reconcile();
        if (!run.steps().isEmpty()) {
            scheduler.submit(
                    Priority.BACKGROUND,
                    this,
                    "status",
                    () -> report(run.steps().getLast()));
        }
        return run.again().toNanos();
    }

    /** A loop may rest only while it would decide the same. This check doesn't rely on the product's own trigger. */
    private void watchRest(Process.Answer<Boolean> next) {
        Process resting = process;
        estate.world.after(
                3 * World.S / 2,
                () -> undecided(resting, next).ifPresent(first -> watchUndecided(resting, next, first, 4)));
    }

    /** It looks four times in that second, because a decision can come and go between two checks of the trigger. */
    private void watchUndecided(Process resting, Process.Answer<Boolean> next, String first, int looks) {
        if (looks == 0) {
            estate.witness.violated("I7: %s has not woken up for a second to decide %s".formatted(resting.name, first));
            return;
        }
        long thaws = resting.thaws;
        estate.world.after(World.S / 4, () -> {
            if (resting.thaws == thaws && undecided(resting, next).equals(Optional.of(first))) {
                watchUndecided(resting, next, first, looks - 1);
            }
        });
    }

    private Optional<String> undecided(Process resting, Process.Answer<Boolean> next) {
        return next.given() || !resting.runs() || !leads
                ? Optional.empty()
                : Optional.of(name(decide(replica.runtime().snapshot(process.now()))
                                .decision()))
                        .filter(now -> !now.equals(name(last)));
    }

    private static String name(FailoverDecision decision) {
        return decision.action() + "/" + decision.reason();
    }

    @Override
    public OperatorClock clock() {
        return process;
    }

    @Override
    public Scheduler scheduler() {
        return scheduler;
    }

    @Override
    public Executor ownThreads() {
        return process::spawn;
    }

    @Override
    public boolean leads() {
        return leads;
    }

    @Override
    public void wakeUp() {
        if (!mutant.is(Mutant.FORGET_WAKE_UP)) {
            due.give(true);
        }
    }

    @Override
    public RuleResult decide(Snapshot observed) {
        Snapshot seen = mutant.sees(city.leftBehind.shownIn(observed, estate.world.now()));
        RuleResult result = FailoverDecider.evaluate(seen);
        return new RuleResult(result.state(), result.rule(), mutant.decides(seen, result.decision()));
    }

    @Override
    public Outcome execute(FailoverLoop.Decided decided, Function<QuorumReading, Outcome> product) {
        FailoverDecision decision = decided.decision();
        if (heldUp && !(decision instanceof FailoverDecision.Hold)) {
            estate.world.running.sleep(estate.world.between(0, HELD_UP));
        }
        estate.witness.decided(city, decision);
        estate.snapshots.accept(process, decided.seen());
        if (last == null || last.getClass() != decision.getClass() || last.reason() != decision.reason()) {
            estate.world.trace(() -> process.name + " " + decision);
        }
        last = decision;
        askHuman(decided);
        Outcome outcome =
                product.apply(mutant.actsOn(decided.basis(), replica.runtime().reading()));
        if (decision instanceof FailoverDecision.Follow && outcome.isDone()) {
            estate.copies.followed(city);
        }
        return outcome;
    }

    private void askHuman(FailoverLoop.Decided decided) {
        if (decided.decision() instanceof FailoverDecision.AwaitDiscard waiting && waiting.needsHuman()) {
            city.storage.asks(waiting.discard());
        }
        if (decided.decision().reason() == Reason.FENCE_UNCONFIRMED
                && decided.seen().quorum() instanceof Quorum.Reachable q
                && q.holder().isEmpty()) {
            q.epoch().ifPresent(city.fence::asks);
        }
    }

    @Override
    public void ordered(Order order) {
        estate.witness.ordered(city, order);
    }

    @Override
    public Sessions.Proof believed(Sessions.Proof proof) {
        return mutant.believes(proof, process);
    }

    /** Only a request to the API server may throw. */
    @Override
    public void caught(Throwable failure) {
        if (failure instanceof KubernetesClientException) {
            estate.world.trace(() -> process.name + " " + failure.getMessage());
        } else {
            estate.world.fail(failure);
        }
    }

    /** The highest epoch survives in the policy's status, and which quorum the city goes by. */
    private void report(FailoverLoop.Step step) {
        long highest = replica.runtime().highestEpoch();
        String quorum = replica.runtime()
                .quorumID(Optional.ofNullable(city.kube.statusQuorum))
                .orElse(null);
        boolean grown = highest > city.kube.statusEpoch;
        if (grown || !Objects.equals(quorum, city.kube.statusQuorum)) {
            String holder = step.seen().lastHolder().map(City::name).orElse(null);
            city.kube.operators(() -> {
                if (grown) {
                    city.kube.statusEpoch = Math.max(highest, city.kube.statusEpoch);
                    city.kube.statusHolder = holder;
                }
                city.kube.statusQuorum = quorum;
                return true;
            });
        }
    }
}
