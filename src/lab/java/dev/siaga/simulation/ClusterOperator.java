package dev.siaga.simulation;

import java.util.Comparator;
import java.util.Optional;

/**
 * The operator of CloudNativePG in one city, and the status of its Cluster. It fails over and switches over inside the
 * city, and demotes the Cluster. It restarts a primary after its promotion, as it does with an earlier agent. While it is
 * down, its webhook refuses every change of the spec.
 */
final class ClusterOperator {
    /** The Cluster as an instance manager reads it. */
    record View(
            Config config,
            SimKube.Lock lease,
            String target,
            String current,
            boolean demoting,
            boolean restartRequested,
            boolean cloning,
            boolean initialized,
            Optional<String> marker) {}

    private final SimCity city;
    private int downs;
    private long unhealthySince = -1;
    private long restartAt = Long.MAX_VALUE;
    private Optional<Member> cordoned = Optional.empty();
    private boolean evicts;

    String target;
    String current;
    boolean demoting;
    boolean demoted;
    boolean restartRequested;
    /** Siaga has switched reconciliation off, for one of two reasons. */
    boolean cloning;

    boolean promoting;
    Optional<String> marker = Optional.empty();

    ClusterOperator(SimCity city) {
        this.city = city;
    }

    private World world() {
        return city.estate.world;
    }

    /** In a replica cluster any instance may be the designated primary. */
    void start() {
        target = (city.kube.config.standby() ? world().oneOf(city.members) : city.members.getFirst()).name;
        current = target;
        tick();
    }

    Runnable down() {
        downs++;
        return () -> downs--;
    }

    boolean runs() {
        return downs == 0 && city.powered;
    }

    boolean involves(Member member) {
        return member.name.equals(target) || member.name.equals(current);
    }

    View view() {
        return new View(
                city.kube.config,
                city.kube.lock(),
                target,
                current,
                demoting,
                restartRequested,
                cloning,
                city.kube.initialized,
                marker);
    }

    /** The archive mode changes with the role, and that needs a restart. */
    void promoted() {
        promoting = true;
        restartAt = world().now() + world().between(5 * World.S, 25 * World.S);
    }

    void changed() {
        city.members.stream().filter(Member::up).forEach(member -> member.supervisor.wake());
    }

    void target(String name) {
        world().trace(() -> city.name + " targets " + name);
        target = name;
        unhealthySince = -1;
        changed();
    }

    /**
     * Cordons the Node of the instance that leads. A drain also evicts that instance once it has handed over, and its
     * volume binds it to that Node.
     */
    Optional<Runnable> cordon(boolean drain) {
        if (cordoned.isPresent()) {
            return Optional.empty();
        }
        cordoned = city.named(current);
        evicts = drain;
        return cordoned.map(member -> () -> {
            cordoned = Optional.empty();
            if (drain && member.vanished()) {
                member.replace();
            }
        });
    }

    /** It begins again each time that all instances are ready, and the one on the cordoned Node leads. */
    private boolean leavesCordonedNode() {
        Optional<Member> leader = cordoned.filter(member -> member.name.equals(current) && current.equals(target));
        Optional<Member> next = leader.filter(
                        _ -> !demoting && city.members.stream().allMatch(ClusterOperator::reports))
                .flatMap(old -> city.members.stream()
                        .filter(other -> city.estate.replication.receives(other.database, old.database))
                        .findFirst());
        next.ifPresent(member -> {
            target(member.name);
            if (leader.get().database.primaryData) {
                leader.get().database.stopCleanly();
            }
            afterShutdown(leader.get());
        });
        return next.isPresent();
    }

    private void afterShutdown(Member old) {
        if (old.database.state == Postgres.State.STOPPING) {
            world().after(50 * World.MS, () -> afterShutdown(old));
            return;
        }
        SimKube.Lock lease = city.kube.lock();
        if (lease.leader().equals(old.name)
                && old.database.state == Postgres.State.DOWN
                && city.kube.answersPatroni()) {
            city.kube.write(new SimKube.Lock("", lease.renewTime(), 0), lease.version());
        }
        if (evicts && cordoned.equals(Optional.of(old)) && !old.vanished()) {
            old.agent.ifPresent(SimAgent::stop);
            old.kill();
            old.vanish();
        }
    }

    private void tick() {
        if (runs() && !cloning && !promoting && city.kube.answersPatroni()) {
            reconcile();
        }
        world().after(World.S, this::tick);
    }

    private void reconcile() {
        if (city.members.stream().allMatch(member -> member.database.log == null)) {
            return;
        }
        boolean gone = city.named(target)
                .filter(member -> member.database.log != null && !member.vanished())
                .isEmpty();
        if (!current.equals(target) && !gone) {
            return; // it waits for the target, however long that takes
        }
        if (leavesCordonedNode()) {
            return;
        }
        if (!city.kube.config.standby()) {
            keepPrimary();
        } else if (demoted) {
            demoting = false;
            demoted = false;
            changed();
        } else if (!demoting
                && city.members.stream().anyMatch(member -> reports(member) && member.database.primaryData)) {
            demoting = true;
            changed();
        } else if (gone) {
            best().ifPresent(member -> target(member.name));
        }
    }

    private void keepPrimary() {
        Optional<Member> best = best().filter(member -> !member.name.equals(target));
        if (best.isEmpty()) {
            unhealthySince = -1;
            if (world().now() > restartAt
                    && city.named(current)
                            .filter(member -> member.database.accepting())
                            .isPresent()) {
                restartAt = Long.MAX_VALUE;
                restartRequested = true;
                changed();
            }
            return;
        }
        // A primary whose container runs fails its readiness probe only after a while.
        boolean seemsReady = city.named(current)
                .filter(member -> member.up() && member.database.primaryData)
                .isPresent();
        unhealthySince = unhealthySince < 0 ? world().now() : unhealthySince;
        if (!seemsReady || world().now() - unhealthySince > 20 * World.S) {
            target(best.get().name);
        }
    }

    /** A primary comes first, then the most WAL, then the earlier name. */
    private Optional<Member> best() {
        return city.members.stream()
                .filter(ClusterOperator::reports)
                .filter(member -> member.database.streaming
                        || member.database.fetched == null
                        || member.database.log.prefixOf(new Timeline.End(member.database.fetched, Long.MAX_VALUE)))
                .min(Comparator.comparing((Member member) -> !member.database.primaryData)
                        .thenComparing(member -> -member.database.log.lsn())
                        .thenComparing(member -> member.name));
    }

    private static boolean reports(Member member) {
        Postgres database = member.database;
        return member.answering()
                && !member.vanished()
                && !database.frozen
                && (database.state == Postgres.State.PRIMARY || database.state == Postgres.State.RECOVERY);
    }
}
