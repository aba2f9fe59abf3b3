package dev.siaga.primacy;

import dev.siaga.api.v1alpha1.FailoverPolicyStatus.Replication;
import dev.siaga.estate.EstateView;
import dev.siaga.operator.Conditions;
import dev.siaga.operator.DurationText;
import dev.siaga.rules.failover.model.EngineTraits;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.model.SyncStandbySet;
import dev.siaga.rules.failover.sync.SyncReplicationStatus;
import dev.siaga.rules.watch.CityFindings;
import dev.siaga.rules.watch.Ways;
import dev.siaga.rules.words.City;
import dev.siaga.rules.words.Counts;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a policy's status says of commits that wait for other cities.
 *
 * @param counts whether a failover may count on what those have
 * @param receiving the other cities that receive the primary's log
 * @param standing how far the estate is with what the policy asks for; empty where that is nothing
 * @param way to the last city that a commit needs, and back
 * @param unverified why the primary's city can't read the effective synchronous_commit
 */
record ReplicationStatus(
        boolean counts,
        int needed,
        List<City> receiving,
        Optional<SyncReplicationStatus> standing,
        Optional<Duration> way,
        Optional<String> unverified) {
    static final String TYPE = "Synchronous";

    /**
     * A way is told anew when it has changed by more than this share: it never takes quite as long as the last time.
     */
    private static final double NOISE = 0.25;

    /** Empty while nobody knows who is primary. */
    static Optional<ReplicationStatus> of(EstateView estate, Snapshot s) {
        return s.quorum() instanceof Quorum.Reachable q
                ? q.epoch().map(record -> of(estate, s, q, record.city(), record.syncStandbys()))
                : Optional.empty();
    }

    private static ReplicationStatus of(
            EstateView estate, Snapshot s, Quorum.Reachable q, City primary, SyncStandbySet syncStandbys) {
        Estate policy = s.estate();
        Map<City, CityFindings> findings = new HashMap<>(estate.reading().findings());
        findings.put(s.self(), estate.findings());
        List<City> receiving = policy.cities().stream()
                .filter(city -> !city.equals(primary) && q.heartbeats().containsKey(city))
                .filter(city -> findings.getOrDefault(city, CityFindings.NONE)
                        .streaming()
                        .orElse(false))
                .toList();
        int needed = SyncStandbySet.needed(policy.cities().size());
        return new ReplicationStatus(
                syncStandbys.waits(),
                needed,
                receiving,
                policy.commits().synchronous()
                        ? syncStandbys
                                .notWaiting()
                                .<SyncReplicationStatus>map(SyncReplicationStatus.NotWaiting::new)
                                .or(() -> Optional.of(SyncReplicationStatus.of(
                                        policy.cities(),
                                        policy.commits(),
                                        syncStandbys.waits(),
                                        new SyncReplicationStatus.Streaming(
                                                Set.copyOf(receiving),
                                                leaders(q),
                                                SyncReplicationStatus.duplicateName(s, q),
                                                SyncReplicationStatus.shared(s, syncStandbys),
                                                undoing(policy.engine(), findings),
                                                overwritten(s)))))
                        : Optional.empty(),
                way(findings, primary, policy.cities(), needed),
                primary.equals(s.self()) ? estate.commitPollFailure() : Optional.empty());
    }

    private static Optional<Duration> way(
            Map<City, CityFindings> findings, City primary, List<City> cities, int needed) {
        Map<City, Ways> ways = new HashMap<>();
        findings.forEach((city, found) -> ways.put(city, found.ways()));
        return Ways.toNearest(ways, primary, cities, needed);
    }

    private static Map<City, String> leaders(Quorum.Reachable q) {
        Map<City, String> leaders = new HashMap<>();
        for (Heartbeat heartbeat : q.heartbeats().values()) {
            heartbeat.leader().ifPresent(name -> leaders.put(heartbeat.city(), name));
        }
        return leaders;
    }

    private static Map<City, String> undoing(EngineTraits engine, Map<City, CityFindings> findings) {
        Map<City, String> undoing = new HashMap<>();
        findings.forEach((city, found) ->
                found.maker().filter(engine::overwritesSyncStandbyNames).ifPresent(maker -> undoing.put(city, maker)));
        return undoing;
    }

    private static boolean overwritten(Snapshot s) {
        return s.observation()
                .settings()
                .map(Observation.Settings::awaited)
                .filter(Observation.SyncStandbyNames::overwritten)
                .isPresent();
    }

    /** Whether each commit waits, and not for a city that doesn't receive. */
    Optional<Duration> commitWait() {
        boolean waits = standing.map(now -> now instanceof SyncReplicationStatus.InSync
                        || now instanceof SyncReplicationStatus.CatchingUp
                        || now instanceof SyncReplicationStatus.Shared)
                .orElse(counts && receiving.size() >= needed);
        return waits ? way : Optional.empty();
    }

    Replication told(Optional<Replication> before) {
        return new Replication(
                counts ? "Synchronous" : "Asynchronous",
                counts || standing.isPresent()
                        ? receiving.stream().map(City::name).toList()
                        : null,
                commitWait()
                        .map(now -> before.map(Replication::commitWait)
                                .filter(last -> alike(DurationText.parse("commitWait", last), now))
                                .orElseGet(() -> DurationText.ofMoment(now)))
                        .orElse(null));
    }

    private static boolean alike(Duration before, Duration now) {
        return Math.abs(before.toNanos() - now.toNanos()) <= NOISE * before.toNanos();
    }

    /** Nothing where the policy has commits wait for nobody. */
    static Optional<Condition> condition(Conditions conditions, Optional<ReplicationStatus> known, Snapshot s) {
        if (!s.estate().commits().synchronous()) {
            return Optional.empty();
        }
        return known.isPresent()
                ? known.get().condition(conditions, s.estate().engine())
                : Optional.of(
                        s.quorum() instanceof Quorum.Unreachable silent
                                ? conditions.steady(
                                        conditions.unknown(TYPE, silent.reason().word(), silent.why()), Counts::alike)
                                : conditions.unknown(
                                        TYPE,
                                        "NotGuarded",
                                        "replication becomes synchronous when Siaga adopts the estate"));
    }

    private Optional<Condition> condition(Conditions conditions, EngineTraits engine) {
        return standing.map(now -> switch (now) {
            case SyncReplicationStatus.InSync _ ->
                conditions.of(
                        TYPE,
                        true,
                        "InStep",
                        "each commit waits until %s: no failover loses an acknowledged write".formatted(have())
                                + unverified
                                        .map(why ->
                                                ", if synchronous_commit is on. Siaga can't read that setting; " + why)
                                        .orElse(""));
            case SyncReplicationStatus.NotWaiting(String why) ->
                conditions.of(
                        TYPE,
                        false,
                        Reason.COMMITS_NOT_WAITING.word(),
                        "commits don't wait for other cities, so a failover may lose the last writes; " + why);
            case SyncReplicationStatus.CatchingUp _ ->
                conditions.of(
                        TYPE,
                        false,
                        "ComingInStep",
                        "commits begin to wait for other cities: until each of these certainly has all that was written before, a failover may lose the last writes");
            case SyncReplicationStatus.TooFew _ ->
                conditions.of(
                        TYPE,
                        false,
                        "TooFewCities",
                        "%s: commits wait until %s. Bring other cities back, or set onReplicasLost to Degrade"
                                .formatted(receive(), have()));
            case SyncReplicationStatus.Degraded _ ->
                conditions.of(
                        TYPE,
                        false,
                        "Degraded",
                        "%s: replication is asynchronous until enough do, and a failover may lose the last writes"
                                .formatted(receive()));
            case SyncReplicationStatus.DuplicateNames(String member) ->
                conditions.of(
                        TYPE,
                        false,
                        "MembersAlike",
                        "two cities have a member %s, and PostgreSQL tells standbys apart by their names: give the members of each city other names"
                                .formatted(member));
            case SyncReplicationStatus.Shared(String member) ->
                conditions.of(
                        TYPE,
                        false,
                        "MembersAlike",
                        "two standbys have streamed under the name %s, and PostgreSQL accepts the confirmations of either: give them other names, and bring back each city that is away"
                                .formatted(member));
            case SyncReplicationStatus.Undone(City city, String maker) ->
                conditions.of(
                        TYPE,
                        false,
                        "MakerUndoes",
                        "the operator of %s in %s overwrites Patroni's configuration, and removes synchronous_standby_names: replication stays asynchronous"
                                .formatted(maker, city));
            case SyncReplicationStatus.EngineManaged _ ->
                conditions.of(TYPE, false, "PatronisMode", engine.ownSyncReplication());
        });
    }

    private String have() {
        return needed == 1 ? "another city has it" : needed + " other cities have it";
    }

    private String receive() {
        return receiving.isEmpty()
                ? "no other city receives the primary's WAL"
                : "only %s receives the primary's WAL"
                        .formatted(receiving.stream().map(City::name).collect(Collectors.joining(" and ")));
    }
}
