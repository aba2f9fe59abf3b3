package dev.siaga.primacy;

import dev.siaga.adapter.cloudnativepg.CloudNativePgTraits;
import dev.siaga.adapter.etcd.Etcd;
import dev.siaga.adapter.patroni.PatroniClient;
import dev.siaga.adapter.postgres.Listening;
import dev.siaga.city.NoNodes;
import dev.siaga.city.VanishedPods;
import dev.siaga.city.WayWatcher;
import dev.siaga.engine.Engine;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateMapping;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.LocalCity;
import dev.siaga.estate.QuorumReading;
import dev.siaga.estate.TrafficPlan;
import dev.siaga.fence.Guard;
import dev.siaga.fence.Permits;
import dev.siaga.operator.OperatorClock;
import dev.siaga.operator.Shard;
import dev.siaga.patroni.LocalSwitchover;
import dev.siaga.patroni.OperatorResource;
import dev.siaga.patroni.PatroniMembers;
import dev.siaga.patroni.PatroniParts;
import dev.siaga.patroni.PatroniPoller;
import dev.siaga.quorum.Moves;
import dev.siaga.quorum.QuorumDocuments;
import dev.siaga.quorum.QuorumDocuments.EpochDocument;
import dev.siaga.quorum.QuorumDocuments.HolderDocument;
import dev.siaga.quorum.QuorumParser;
import dev.siaga.quorum.QuorumReader;
import dev.siaga.quorum.Sessions;
import dev.siaga.rules.failover.model.Discard;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Storage;
import dev.siaga.rules.traffic.NamePlan;
import dev.siaga.rules.traffic.RouteSight;
import dev.siaga.rules.words.City;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** One replica of a city's operator, made of the product's own classes; only what they ask is the caller's. */
public final class Replica {
    public static final EstateKey KEY = new EstateKey("orders", "orders");
    private static final Duration LOOK_EVERY = Duration.ofMillis(900);
    private static final RenewalMetrics METRICS = new RenewalMetrics(new SimpleMeterRegistry());

    /** What the replicas of one quorum have parsed: each document is parsed once, not by every replica. */
    public static final class Parsed {
        private final QuorumParser parser = new QuorumParser(KEY);
    }

    /** What the city's Kubernetes API does for the operator. Calls take time and may throw, as the product's client does. */
    public interface Api {
        Lease permit();

        void permit(Lease next, boolean first);

        /** What a broken protocol answers instead of sealing a permit; empty where the product seals. */
        Optional<Boolean> sealed(boolean ended);

        ConfigMap session(String name);

        void session(ConfigMap next, boolean first);

        List<Pod> pods();

        boolean expel(List<String> names, Instant startedBefore);

        void bindGuard();

        Optional<String> deleteOld(Instant olderThan);

        void replace(String member);

        Storage.Inspection inspect(Discard discard, boolean make);

        void forgetCluster();

        /** How long the way to another city's database and back takes; empty when nobody answers within this time. */
        Optional<Duration> roundTrip(Estate.Upstream address, Duration patience);

        /** Whether a database listens at the address of one of this city's members. */
        Listening listens(String host, int port);

        /** Another value after each renewal of Patroni's lock. */
        Object lock();

        /** Whether Patroni's lock has been free for so long. */
        boolean unlocked(Duration ttl, Duration since, Instant now);

        /** Takes Patroni's lock from whoever has it, but for this member. */
        boolean unlockFor(String member);

        /** What Patroni was asked for, and hasn't finished. */
        Optional<LocalSwitchover> switchover();

        /** Whether Patroni's configuration makes this city a standby cluster. */
        boolean standsBy();
    }

    private final EstateState runtime;
    private final Guard guard;
    private final QuorumReader reader;
    private final Sessions sessions;
    private final PermitRenewer keeper;
    private final EpochTransactions primacy;
    private final StandingBy standingBy;
    private final WayWatcher ways;
    private final Moves moves;
    private final VanishedPods vanished;
    private final PatroniMembers members;
    private final Engine engine;
    private final GatedExecutor acts;
    private final HistoryRecorder history;
    private boolean renewing;

    public Replica(
            City self,
            Shard shard,
            Estate estate,
            OperatorClock clock,
            Etcd etcd,
            PatroniClient patroni,
            Api api,
            ExecutorService threads,
            Parsed parsed,
            Function<VanishedPods, Optional<Engine>> insteadOfPatroni) {
        runtime = new EstateState(KEY, self, manifests(estate), clock);
        vanished = new VanishedPods(clock::nanoTime);
        members = new StandIns.Members(api, vanished);

        guard = new StandIns.Bound(api);
        Permits permits = new StandIns.StoredPermits(api);
        sessions = new StandIns.StoredSessions(etcd, api, clock, shard);
        reader = new QuorumReader(new StandIns.Only(members, clock, runtime), etcd, clock, key -> parsed.parser);
        keeper = new PermitRenewer(etcd, sessions, permits, reader, METRICS);
        primacy = new EpochTransactions(etcd, sessions, permits, guard);
        ways = new WayWatcher(api::roundTrip, threads, () -> true);
        moves = new Moves(etcd, sessions);
        var parts = new PatroniParts();
        parts.client = patroni;
        parts.members = members;
        parts.notes = new StandIns.Noted(api);
        parts.resources = new OperatorResource(null, null, members);
        parts.poller = new PatroniPoller(patroni, members, parts.notes, new NoNodes(), api::listens, threads);
        parts.recloning = new StandIns.ByCaller(members, api);
        parts.inspector = new StandIns.Inspected(members, api);
        parts.moves = moves;
        engine = insteadOfPatroni.apply(vanished).orElseGet(parts::engine);
        standingBy = new StandingBy(permits, guard, engine);
        acts = new GatedExecutor(new DecisionExecutor(primacy, standingBy, engine, moves), engine);
        history = new HistoryRecorder(moves, engine);
    }

    public EstateState runtime() {
        return runtime;
    }

    /** Takes over what the policy's status knows, before the first look at the quorum. */
    public void recall(long epoch, Optional<City> holder, Optional<String> quorum) {
        if (epoch > 0) {
            runtime.remember(epoch, holder);
        }
        quorum.ifPresent(runtime.quorum()::remember);
    }

    public EpochTransactions primacy() {
        return primacy;
    }

    public StandingBy standingBy() {
        return standingBy;
    }

    public Moves moves() {
        return moves;
    }

    public PatroniMembers members() {
        return members;
    }

    public void podDeleted(Pod last) {
        vanished.onDelete(last, false);
    }

    public boolean lookDue() {
        return runtime.members().lookDue(LOOK_EVERY);
    }

    /** Asks whom it is time to ask for the ways between the cities. */
    public void measure() {
        ways.look(runtime);
    }

    public void look() {
        keeper.learn(runtime);
        engine.poll(runtime);
        guard.check(runtime);
    }

    /** Runs the engine's own checks that are due. */
    public void check() {
        engine.checks().stream()
                .filter(check -> check.due().test(runtime))
                .forEach(check -> check.run().accept(runtime));
    }

    /** Whether there is anything that could be renewed. */
    public boolean looked() {
        return runtime.reading().holder().isPresent()
                && runtime.members().polledWithin(runtime.estate().timing().permit());
    }

    public Optional<String> execute(QuorumReading basis, FailoverDecision decision) {
        return acts.perform(runtime, basis, decision);
    }

    public void recordHistory() {
        history.record(runtime);
    }

    public void read() {
        reader.readAll();
    }

    public void glimpse() {
        reader.glimpse();
    }

    public void refresh() {
        reader.refresh(runtime);
    }

    public void configure(Estate estate) {
        runtime.configure(manifests(estate));
    }

    /** As the keeper's loop does: the session, and only with a fresh proof of it beacon and permit. */
    public void renew(UnaryOperator<Sessions.Proof> believed) {
        PermitRequest.session(sessions, runtime.estate().timing(), List.of(runtime))
                .map(believed)
                .filter(_ -> !renewing)
                .ifPresent(this::renewBy);
    }

    private void renewBy(Sessions.Proof proof) {
        renewing = true;
        try {
            keeper.renew(runtime, proof);
        } finally {
            renewing = false;
        }
    }

    public static Permit permitOf(Lease lease) {
        return Permits.parse(lease);
    }

    public static Optional<Quorum.Holder> holderOf(String document) {
        return QuorumDocuments.read(document, HolderDocument.class).map(HolderDocument::parse);
    }

    public static Optional<EpochRecord> epochOf(String document) {
        return QuorumDocuments.read(document, EpochDocument.class).map(EpochDocument::parse);
    }

    /** Users and their services are not simulated. */
    private static EstateMapping.Mapped.Usable manifests(Estate estate) {
        Duration soon = estate.timing().databaseDownAfter();
        return new EstateMapping.Mapped.Usable(
                estate,
                estate.engine() == CloudNativePgTraits.TRAITS
                        ? LocalCity.ofCloudNativePg("orders", "orders-db", local().placing(), Optional.empty())
                        : local(),
                new TrafficPlan(List.of(), List.of(), new RouteSight.Patience(soon, soon, soon), NamePlan.NONE));
    }

    private static LocalCity local() {
        return new LocalCity(
                "orders",
                "cluster-name",
                "orders-db",
                "http",
                8008,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of("siaga"),
                Set.of("siaga"),
                List.of("pgdata"),
                new LocalCity.Placing("kubernetes.io/hostname", 1, false),
                Optional.empty(),
                Optional.empty());
    }
}
