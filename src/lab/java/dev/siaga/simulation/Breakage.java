package dev.siaga.simulation;

import dev.siaga.operator.Shard;
import dev.siaga.simulation.Postgres.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What each fault does to an estate, and how it is undone. */
final class Breakage {
    /** What heals by itself. */
    static final Runnable NOTHING = () -> {};

    private final SimEstate estate;
    private final World world;
    private final Human human;
    private final Leads leads;
    private final Restarts restarts;

    Breakage(SimEstate estate) {
        this.estate = estate;
        this.world = estate.world;
        this.human = new Human(estate);
        this.leads = new Leads(estate);
        this.restarts = new Restarts(estate);
    }

    private SimCity anyCity() {
        return world.oneOf(estate.cities);
    }

    /** The place of this city, or sometimes that of the witness if there is one. */
    private int orWitness(SimCity city) {
        return estate.places() > estate.cities.size() && world.chance(0.5) ? estate.cities.size() : city.index;
    }

    /** What undoes it; empty when it could not happen here and now. */
    Optional<Runnable> of(Fault fault, SimCity city) {
        Member member = world.oneOf(city.members);
        Operator operator = world.oneOf(city.operators);
        SimKube kube = city.kube;
        SimEtcd etcd = estate.etcd;
        return switch (fault) {
            case POWER_CUT -> city.powered ? powerCut(city) : Optional.empty();
            case CITY_CUT_OFF -> Optional.of(cut(city, true, true));
            case CITY_UNHEARD -> Optional.of(cut(city, true, false));
            case CITY_DEAF -> Optional.of(cut(city, false, true));
            case LINK_CUT -> Optional.of(linkCut(city.index, orWitness(anyCity())));
            case UNRELIABLE_NETWORK -> {
                estate.network.unreliable = true;
                yield Optional.of(() -> estate.network.unreliable = false);
            }
            case OPERATOR_CRASH -> {
                operator.restart(
                        estate.scenario.operatorsOnly() || world.chance(0.5)
                                ? world.between(300 * World.MS, 2 * World.S)
                                : world.between(World.S, 30 * World.S));
                yield Optional.of(NOTHING);
            }
            case SHARD_CHANGED -> {
                // Two shards renew one estate during a takeover, each with its own session.
                operator.shard = new Shard("other");
                operator.restart(world.between(300 * World.MS, 2 * World.S));
                yield Optional.of(() -> operator.shard = Shard.DEFAULT);
            }
            case LEASE_CHANGED -> human.does(fault, city);
            case OPERATOR_FREEZE -> {
                Process then = operator.process;
                then.freeze();
                yield Optional.of(then::thaw);
            }
            case OPERATOR_HELD_UP -> {
                operator.heldUp = true;
                yield Optional.of(() -> operator.heldUp = false);
            }
            case TWO_LEADING_REPLICAS -> {
                if (city.operators.size() < 2) {
                    yield Optional.empty();
                }
                city.operators.forEach(o -> o.leads = true);
                yield Optional.of(city::demoteOthers);
            }
            case PATRONI_FREEZE -> {
                member.freeze();
                yield Optional.of(member::thaw);
            }
            case POSTGRES_FREEZE -> {
                member.database.freeze();
                yield Optional.of(member.database::thaw);
            }
            case CONTAINER_CRASH -> {
                member.kill();
                yield Optional.of(NOTHING);
            }
            case NODE_DOWN -> {
                member.nodeDown();
                yield Optional.of(member::nodeUp);
            }
            case POD_VANISHED -> {
                if (member.vanished()) {
                    yield Optional.empty();
                }
                member.vanish();
                yield Optional.of(member::replace);
            }
            case POSTGRES_CRASH -> {
                member.database.crash();
                yield Optional.of(NOTHING);
            }
            case DISK_FULL -> {
                List<Member> full = world.chance(0.5) ? city.members : List.of(member);
                full.forEach(m -> {
                    m.database.diskFull = true;
                    if (m.database.state == State.PRIMARY && world.chance(0.5)) {
                        m.database.crash();
                    }
                });
                yield Optional.of(() -> full.forEach(m -> m.database.diskFull = false));
            }
            case STORAGE_STALL -> {
                member.database.stalledAt = Optional.of(world.now());
                yield Optional.of(() -> member.database.stalledAt = Optional.empty());
            }
            case REPLICATION_STALL -> {
                estate.replicationStalls = true;
                yield Optional.of(() -> estate.replicationStalls = false);
            }
            case WAL_REMOVED -> Optional.of(city.leftBehind.strike(estate, city));
            case REPLICATION_CUT -> {
                boolean[] starved = estate.starved;
                boolean all = world.chance(0.7);
                for (int i = 0; i < starved.length; i++) {
                    starved[i] |= all || i == city.index;
                }
                yield Optional.of(() -> java.util.Arrays.fill(starved, false));
            }
            case API_DOWN -> city.powered ? apiDown(city) : Optional.empty();
            case API_SLOW -> {
                kube.slow = true;
                yield Optional.of(() -> kube.slow = false);
            }
            case API_FREEZE -> {
                kube.freeze();
                yield Optional.of(kube::thaw);
            }
            case API_ANSWERS_LOST -> {
                kube.answersLost = true;
                yield Optional.of(() -> kube.answersLost = false);
            }
            case OPERATOR_WITHOUT_API -> {
                kube.operatorCuts++;
                yield Optional.of(() -> kube.operatorCuts--);
            }
            case PATRONI_WITHOUT_API -> {
                kube.patroniCuts++;
                yield Optional.of(() -> kube.patroniCuts--);
            }
            case OPERATOR_BLIND -> {
                city.blind++;
                yield Optional.of(() -> city.blind--);
            }
            case ADMISSION_LAG -> {
                kube.lagging = true;
                yield Optional.of(() -> kube.lagging = false);
            }
            case CLOCK_JUMP -> {
                if (world.chance(0.5)) {
                    operator.set(estate.skew());
                } else {
                    member.skew = estate.skew();
                    if (member.up()) {
                        member.process.skew = member.skew;
                    }
                }
                yield Optional.of(NOTHING);
            }
            case ETCD_LEADER_CHANGE -> {
                etcd.elect(etcd.leader());
                yield Optional.of(NOTHING);
            }
            case ETCD_MEMBER_DOWN -> Optional.of(etcdDown(List.of(orWitness(city))));
            case ETCD_FREEZE -> {
                int place = orWitness(city);
                if (etcd.frozen[place]) {
                    yield Optional.empty();
                }
                etcd.freeze(place);
                yield Optional.of(() -> etcd.thaw(place));
            }
            case ETCD_ANSWERS_LATE -> {
                etcd.slowAnswers = true;
                yield Optional.of(() -> etcd.slowAnswers = false);
            }
            case ETCD_FULL -> {
                etcd.space.fill();
                yield Optional.of(etcd.space::give);
            }
            case QUORUM_WIPED -> restored(Backups.Backup.EMPTY);
            case QUORUM_SET_BACK -> restored(etcd.backups.oldest());
            case ETCD_MAJORITY_DOWN -> {
                List<Integer> some = new ArrayList<>();
                for (int i = 0; i <= estate.places() / 2; i++) {
                    some.add((city.index + i) % estate.places());
                }
                yield Optional.of(etcdDown(some));
            }
            case STALE_LEADER -> leads.stale(city);
            // Machines may be slow for good, and the estate must come to rest on them.
            case SLOW_DATABASES -> {
                long given = estate.scenario.timing().databaseDownAfter().toNanos();
                estate.slowness = world.between(given / 2, given * 2);
                yield Optional.of(world.chance(0.5) ? NOTHING : () -> estate.slowness = 0);
            }
            case CLOUDNATIVEPG_OPERATOR_DOWN -> city.cloudNativePg.map(ClusterOperator::down);
            case AGENT_CRASH -> member.agent.map(SimAgent::crash);
            case LOG_SPOILT -> spoilt(member);
            case BALANCER_LATE -> Optional.of(city.balancer.leadsTo(member));
            case REPLAY_HELD -> Optional.of(leads.heldBack(city));
            case SLOW_REPLAY -> restarts.slowReplay(city);
            case OLDER_VOLUME -> restarts.olderVolume(city);
            case FENCE_BROKEN -> city.fence.breaks();
            case EMPTY_DATABASE -> restarts.emptyDatabase(city);
            case LOCAL_SWITCHOVER -> restarts.localSwitchover(city);
            case POD_DELETED -> restarts.podDeleted(city);
            case BALANCER_DOWN -> {
                city.balancer.down = true;
                yield Optional.of(() -> city.balancer.down = false);
            }
            case CITIES_CHANGED -> Optional.of(estate.cityLists.change());
            case SWITCHOVER,
                    STALE_MANIFEST,
                    POLICY_RESTRAINED,
                    PERMIT_DELETED,
                    SESSION_DELETED,
                    CONFIG_EDIT,
                    UNSOUND_EDIT,
                    UNDUE_PROMOTION,
                    SYNC_SWITCHED_OFF -> human.does(fault, city);
        };
    }

    /** A move leaves a standby with a log on which it doesn't start. */
    private Optional<Runnable> spoilt(Member member) {
        // Where commits wait, Siaga rightly waits for good for a member that may have acknowledged writes alone.
        boolean awaited = estate.scenario.commits().synchronous()
                && (member.city.kube.lock().leader().equals(member.name)
                        || estate.witness.accepting().isEmpty());
        boolean moved = estate.witness.wins.values().stream()
                .anyMatch(win -> win.epoch() > 1 && world.now() - win.at() < 30 * World.S);
        // CloudNativePG keeps a designated primary that doesn't start. That needs a human.
        boolean designated =
                member.city.cloudNativePg.filter(own -> own.involves(member)).isPresent();
        if (awaited || designated || !moved || member.database.state != State.RECOVERY) {
            return Optional.empty();
        }
        member.database.spoilt = true;
        member.database.crash();
        return Optional.of(NOTHING);
    }

    private Optional<Runnable> powerCut(SimCity city) {
        city.power(false);
        return Optional.of(() -> city.power(true));
    }

    private Optional<Runnable> apiDown(SimCity city) {
        city.kube.down = true;
        return Optional.of(() -> city.kube.down = !city.powered);
    }

    private Runnable cut(SimCity city, boolean out, boolean in) {
        apply(city, out, in, true);
        return () -> apply(city, out, in, false);
    }

    private void apply(SimCity city, boolean out, boolean in, boolean cuts) {
        for (int other = 0; other < estate.places(); other++) {
            if (other != city.index && out) {
                change(city.index, other, cuts);
            }
            if (other != city.index && in) {
                change(other, city.index, cuts);
            }
        }
    }

    private void change(int from, int to, boolean cuts) {
        if (cuts) {
            estate.network.cut(from, to);
        } else {
            estate.network.mend(from, to);
        }
    }

    private Runnable linkCut(int one, int other) {
        boolean back = world.chance(0.6);
        if (one == other) {
            return NOTHING;
        }
        change(one, other, true);
        if (back) {
            change(other, one, true);
        }
        return () -> {
            change(one, other, false);
            if (back) {
                change(other, one, false);
            }
        };
    }

    private Runnable etcdDown(List<Integer> which) {
        which.forEach(i -> estate.etcd.down[i] = true);
        return () ->
                which.forEach(i -> estate.etcd.down[i] = i < estate.cities.size() && !estate.cities.get(i).powered);
    }

    /** A human restores a backup of the quorum, or begins it anew: its members are down meanwhile. */
    private Optional<Runnable> restored(Backups.Backup backup) {
        List<Integer> all =
                java.util.stream.IntStream.range(0, estate.places()).boxed().toList();
        Runnable up = etcdDown(all);
        return Optional.of(() -> {
            up.run();
            if (!restarts.emptyDatabaseCounts(backup)) {
                estate.etcd.restore(backup);
            }
        });
    }
}
