package dev.siaga.simulation;

import dev.siaga.primacy.Replica;
import dev.siaga.rules.failover.fencing.Fence;
import dev.siaga.rules.failover.model.Permit;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * One city's Kubernetes API: the permit, the session's record, Patroni's lock and configuration, each with a resource version that writes
 * compare; and the admission rule, which judges by a permit that it may have cached a little while ago.
 */
final class SimKube {
    static final long OPERATORS_PATIENCE = 4 * World.S;
    private static final Permit UNBOUND = new Permit.Absent();

    /** Patroni's lock: who leads, since when renewed by the leader's clock, and the version of the object. */
    record Lock(String leader, Instant renewTime, long version) {}

    record View(Lock lock, Config config, boolean initialized) {}

    enum Written {
        DONE,
        CONFLICT,
        DENIED
    }

    private record Judged(Permit permit, long visibleAt) {}

    boolean down;
    boolean slow;
    boolean lagging;
    int operatorCuts;
    int patroniCuts;
    boolean answersLost;
    boolean bound;
    /** A standby leader of Patroni has the lock. A designated primary of CloudNativePG has no Lease. */
    boolean standbyHoldsLock;

    private boolean frozen;
    private final List<Runnable> held = new ArrayList<>();
    long statusEpoch;
    String statusHolder;
    String statusQuorum;
    Config config;
    boolean initialized = true;
    /** Who was named to lead, until somebody does. */
    String candidate = "";

    private final World world;
    private final Mutant mutant;
    private final Runnable changed;
    private final Map<String, ConfigMap> sessions = new HashMap<>();
    private final List<Judged> history = new ArrayList<>();
    private int judging = -1;
    private Lease permit;
    private Permit parsed = new Permit.Absent();
    private Permit deleted = new Permit.Absent();
    private long deletedAt;
    private Lock lock = new Lock("", World.BEGAN, 1);
    private long versions = 1;

    SimKube(World world, Mutant mutant, Config config, Runnable changed) {
        this.world = world;
        this.mutant = mutant;
        this.config = config;
        this.changed = changed;
    }

    Permit permit() {
        return parsed;
    }

    /** The permit by which a member has its lock: one that was deleted meanwhile is felt only at the next renewal. */
    Permit permitFelt(long within) {
        return parsed instanceof Permit.Absent && world.now() - deletedAt < within ? deleted : parsed;
    }

    Lock lock() {
        return lock;
    }

    /** The API server stands still: what it is sent waits, and is done in any order when it goes on. */
    void freeze() {
        frozen = true;
    }

    void thaw() {
        frozen = false;
        List<Runnable> waiting = List.copyOf(held);
        held.clear();
        waiting.forEach(request -> world.after(world.between(0, 500 * World.MS), request));
    }

    private boolean holds(Runnable request) {
        return frozen && held.add(request);
    }

    /** Somebody deletes the permit; what remains denies every renewal. */
    void deletePermit() {
        permit = null;
        deleted = parsed instanceof Permit.Absent ? deleted : parsed;
        deletedAt = world.now();
        parsed = UNBOUND;
        history.add(new Judged(parsed, world.now() + world.between(0, 20 * World.MS)));
        world.trace(() -> "permit deleted");
    }

    /** Somebody deletes what the city's operators know of their sessions. */
    void deleteSessions() {
        sessions.clear();
    }

    /** A call of the operator's client: its exception when there is no answer in time, or the one that the effect threw. */
    <T> T operators(Supplier<T> effect) {
        record Result<T>(T value, KubernetesClientException thrown) {}
        if (down && operatorCuts == 0) {
            world.running.sleep(5 * World.MS);
            throw new KubernetesClientException("connection refused");
        }
        Optional<Result<T>> result = Rpc.call(
                world,
                latency(),
                latency(),
                OPERATORS_PATIENCE,
                this::holds,
                () -> !down && operatorCuts == 0,
                () -> operatorCuts == 0 && !answersLost,
                () -> {
                    try {
                        return new Result<>(effect.get(), null);
                    } catch (KubernetesClientException e) {
                        return new Result<>(null, e);
                    }
                });
        Result<T> r = result.orElseThrow(() -> new KubernetesClientException("timeout"));
        if (r.thrown() != null) {
            throw r.thrown();
        }
        return r.value();
    }

    /** A call of Patroni's client; empty when there is no answer in time. */
    <T> Optional<T> patronis(Supplier<T> effect, long within) {
        return Rpc.call(
                world,
                latency(),
                latency(),
                within,
                this::holds,
                () -> !down && patroniCuts == 0,
                () -> patroniCuts == 0 && !answersLost,
                effect);
    }

    /** Whether a question of a member would be answered soon. */
    boolean answersPatroni() {
        return !down && !frozen && !answersLost && patroniCuts == 0;
    }

    private long latency() {
        if (slow && world.chance(0.5)) {
            return world.between(World.MS, world.chance(0.2) ? 12 * World.S : 3 * World.S);
        }
        return world.between(World.MS, 4 * World.MS);
    }

    View view() {
        return new View(lock, config, initialized);
    }

    /** The lock is written over the version that was read; the admission rule comes first, as it does in the API server. */
    Written write(Lock next, long expected) {
        if (!next.leader().isEmpty() && !admits(next)) {
            return Written.DENIED;
        }
        if (lock.version() != expected) {
            return Written.CONFLICT;
        }
        boolean passes = !lock.leader().equals(next.leader());
        lock = new Lock(next.leader(), next.renewTime(), ++versions);
        if (passes) {
            candidate = next.leader().isEmpty() ? candidate : "";
            world.trace(() -> "lock -> '" + next.leader() + "'");
            changed.run();
        }
        return Written.DONE;
    }

    /** Patroni's own read, merge and write of the configuration. */
    Written configure(Config next) {
        boolean undue =
                next.standby() ? !config.standby() && mayLeaveStandby() : !mayLeaveStandby() && config.standby();
        if (undue && !mutant.is(Mutant.NO_GUARD) && bound) {
            return Written.DENIED;
        }
        config = next;
        changed.run();
        return Written.DONE;
    }

    boolean admits(Lock next) {
        if (!bound || mutant.is(Mutant.NO_GUARD)) {
            return true;
        }
        return switch (judgedBy()) {
            case Permit.Primary p ->
                !p.closed()
                        && next.renewTime().isBefore(p.until())
                        && (mutant.is(Mutant.ANY_MEMBER_LEADS)
                                || p.member()
                                        .filter(only -> !only.equals(next.leader()))
                                        .isEmpty());
            case Permit.Standby ignored -> standbyHoldsLock;
            case Permit.Recloning ignored -> false;
            case Permit.Absent ignored -> false;
        };
    }

    /** Without a permit the API server refuses in words of its own, which an agent takes for no verdict. */
    Optional<Boolean> verdict(Lock next) {
        return Optional.of(admits(next)).filter(admitted -> admitted || !(judgedBy() instanceof Permit.Absent));
    }

    /** The end that the admission policy names when it refuses a renewal far ahead. */
    Optional<Instant> permitEnd() {
        return judgedBy() instanceof Permit.Primary p && !p.closed() ? Optional.of(p.until()) : Optional.empty();
    }

    private boolean mayLeaveStandby() {
        return judgedBy() instanceof Permit.Primary p
                && !p.closed()
                && p.handing().isEmpty();
    }

    private Permit judgedBy() {
        while (judging + 1 < history.size() && history.get(judging + 1).visibleAt() <= world.now()) {
            judging++;
        }
        return judging < 0 ? UNBOUND : history.get(judging).permit();
    }

    Lease storedPermit() {
        return permit;
    }

    void storePermit(Lease next, boolean first) {
        boolean current = permit == null
                ? first
                : next.getMetadata().getResourceVersion() != null
                        && next.getMetadata()
                                .getResourceVersion()
                                .equals(permit.getMetadata().getResourceVersion());
        if (!current && !mutant.is(Mutant.NO_PERMIT_COMPARE)) {
            throw conflict();
        }
        next.getMetadata().setResourceVersion(Long.toString(++versions));
        permit = next;
        parsed = Replica.permitOf(permit);
        long lag = lagging ? world.between(0, Fence.ADMISSION_LAG.toNanos()) : world.between(0, 20 * World.MS);
        history.add(new Judged(parsed, world.now() + lag));
        world.trace(() -> "permit " + parsed);
    }

    ConfigMap session(String name) {
        return sessions.get(name);
    }

    void storeSession(ConfigMap record, boolean first) {
        String name = record.getMetadata().getName();
        ConfigMap old = sessions.get(name);
        boolean current = old == null
                ? first
                : old.getMetadata()
                        .getResourceVersion()
                        .equals(record.getMetadata().getResourceVersion());
        if (!current) {
            throw conflict();
        }
        record.getMetadata().setResourceVersion(Long.toString(++versions));
        sessions.put(name, record);
    }

    private static KubernetesClientException conflict() {
        return new KubernetesClientException("conflict", 409, null);
    }
}
