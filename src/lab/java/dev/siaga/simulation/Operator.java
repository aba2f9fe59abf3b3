package dev.siaga.simulation;

import dev.siaga.estate.EstateState;
import dev.siaga.estate.QuorumReading;
import dev.siaga.operator.Shard;
import dev.siaga.primacy.Replica;
import dev.siaga.rules.failover.FailoverDecider;
import dev.siaga.rules.failover.fencing.Fence;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.report.NextPrimary;
import dev.siaga.rules.words.City;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Objects;
import java.util.Optional;

/**
 * One replica of a city's operator: the product's classes, driven by loops with the product's periods. The order of a reconciliation and the
 * keeper's turn are those of FailoverPolicyReconciler and PrimacyLoops, which themselves need Quarkus.
 */
final class Operator {
    private static final long LOOK = 250 * World.MS;
    private static final long READ = 500 * World.MS;
    private static final long AGAIN = 500 * World.MS;
    private static final long SOON = 150 * World.MS;
    private static final long HELD_UP = 4 * World.S;
    private static final int STEPS = 4;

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
    private FailoverDecision last;
    /** Of the first one of a history nothing depends on how soon it renews. */
    private boolean looked = true;

    Operator(SimEstate estate, SimCity city, int number) {
        this.estate = estate;
        this.city = city;
        this.number = number;
        this.mutant = estate.mutant;
        start();
    }

    EstateState runtime() {
        return replica.runtime();
    }

    FailoverDecision last() {
        return last;
    }

    private void start() {
        process = new Process(estate.world, "operator-" + city.name + "-" + number);
        process.skew = skew;
        leads = false;
        last = null;
        InlineThreads threads = new InlineThreads(estate.world);
        PatroniPort patroni = new PatroniPort(city, threads);
        EtcdPort etcd = new EtcdPort(estate.etcd, estate.network, process, city.index, mutant);
        replica = new Replica(
                city.city,
                shard,
                estate.policyIn(city),
                process,
                etcd,
                patroni,
                new CityApi(estate, city),
                threads,
                estate.parsed,
                vanished -> city.cloudNativePg.map(_ -> ClusterPorts.engine(city, threads, vanished)));
        if (estate.cloudNativePg()) {
            process.every(World.S, replica::check);
        }

        replica.recall(
                city.kube.statusEpoch,
                Optional.ofNullable(city.kube.statusHolder).map(City::new),
                mutant.recalls(Optional.ofNullable(city.kube.statusQuorum)));
        process.every(LOOK, () -> !looked || replica.lookDue(), this::look);
        process.every(READ, replica::read);
        process.spawn(() -> process.repeat(LOOK, runtime().quorum()::wantsGlimpse, replica::glimpse));
        if (estate.scenario.commits().synchronous()) {
            process.every(LOOK, replica::measure);
        }
        long turn = runtime().estate().timing().renewEvery().toNanos();
        process.every(turn, this::renew);
        process.spawn(this::reconciling);
        process.spawn(() -> process.repeat(World.S, () -> leads, replica::recordHistory));
    }

    /** Ends as a crash does, and is started again. */
    void restart(long after) {
        if (process.alive()) {
            process.kill();
            leads = false;
            estate.world.after(after, () -> {
                if (powered && !process.alive()) {
                    looked = false;
                    start();
                }
            });
        }
    }

    void power(boolean on) {
        powered = on;
        process.kill();
        if (on) {
            looked = false;
            start();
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

    private void look() {
        if (replica.lookDue()) {
            replica.look();
        }
        if (!looked && replica.looked()) {
            looked = true;
            process.spawn(() -> process.once(this::renew));
        }
    }

    private void renew() {
        if (!runtime().estate().timing().equals(estate.policyIn(city).timing())) {
            replica.configure(estate.policyIn(city)); // every replica watches the policy
        }
        replica.renew(proof -> mutant.believes(proof, process));
    }

    private void reconciling() {
        while (true) {
            long again = AGAIN;
            if (leads) {
                try {
                    again = reconcile();
                } catch (io.fabric8.kubernetes.client.KubernetesClientException e) {
                    estate.world.trace(() -> process.name + " " + e.getMessage());
                    again = World.S;
                }
            }
            estate.world.running.sleep(again);
        }
    }

    private record Step(Snapshot seen, FailoverDecision decision, Optional<String> obstacle) {
        boolean awaitsAnother() {
            return NextPrimary.awaited(seen, decision);
        }
    }

    private long reconcile() {
        EstateState runtime = runtime();
        replica.configure(estate.policyIn(city));
        if (runtime.members().awaitsAnother()) {
            replica.refresh();
        }
        Optional<Step> first = step();
        if (first.isEmpty()) {
            return SOON;
        }
        Step step = first.get();
        boolean raced = false;
        for (int more = 0;
                more < STEPS && step.decision().goesOn(step.obstacle().isEmpty(), raced);
                more++) {
            raced = step.obstacle().isPresent();
            replica.refresh();
            step = step().orElse(step);
        }
        runtime.members().decided(step.decision(), step.seen().succeeds());
        runtime.members().awaitAnother(step.awaitsAnother());
        report(step);
        if (step.decision() instanceof FailoverDecision.AwaitFence await
                && await.remaining().toNanos() < AGAIN) {
            return await.remaining().toNanos() + World.MS;
        }
        return step.awaitsAnother() ? SOON : AGAIN;
    }

    private Optional<Step> step() {
        QuorumReading basis = runtime().reading();
        Snapshot seen = mutant.sees(city.leftBehind.shownIn(runtime().snapshot(process.now()), estate.world.now()));
        FailoverDecision decision = mutant.decides(seen, FailoverDecider.decide(seen));
        if (runtime().members().awaitsCloseLook(decision.settled())) {
            return Optional.empty();
        }
        if (heldUp && !(decision instanceof FailoverDecision.Hold)) {
            estate.world.running.sleep(estate.world.between(0, HELD_UP));
        }
        estate.witness.decided(city, decision);
        estate.snapshots.accept(process, seen);
        if (last == null || last.getClass() != decision.getClass() || last.reason() != decision.reason()) {
            estate.world.trace(() -> process.name + " " + decision);
        }
        last = decision;
        if (decision instanceof FailoverDecision.AwaitDiscard waiting && waiting.needsHuman()) {
            city.storage.asks(waiting.discard());
        }
        if (decision.reason() == Reason.FENCE_UNCONFIRMED
                && seen.quorum() instanceof Quorum.Reachable q
                && q.holder().isEmpty()) {
            q.epoch().ifPresent(city.fence::asks);
        }
        Optional<String> obstacle =
                replica.execute(mutant.actsOn(basis, runtime().reading()), decision);
        if (decision instanceof FailoverDecision.Follow && obstacle.isEmpty()) {
            estate.copies.followed(city);
        }
        return Optional.of(new Step(seen, decision, obstacle));
    }

    /** The highest epoch survives in the policy's status, and which quorum the city goes by. */
    private void report(Step step) {
        long highest = runtime().highestEpoch();
        String quorum =
                runtime().quorumID(Optional.ofNullable(city.kube.statusQuorum)).orElse(null);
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

    static boolean fenced(Snapshot s) {
        return Fence.closed(s.permit(), s.observation(), s.now(), s.estate().timing());
    }
}
