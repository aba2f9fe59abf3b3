package dev.siaga.primacy;

import dev.siaga.adapter.agent.AgentClient;
import dev.siaga.adapter.cloudnativepg.CloudNativePgTraits;
import dev.siaga.adapter.etcd.Etcd;
import dev.siaga.adapter.patroni.PatroniClient;
import dev.siaga.adapter.postgres.Listening;
import dev.siaga.city.NoNodes;
import dev.siaga.city.VanishedPods;
import dev.siaga.city.WayWatcher;
import dev.siaga.engine.Engine;
import dev.siaga.engine.Engines;
import dev.siaga.engine.Order;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateMapping;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.LocalCity;
import dev.siaga.estate.QuorumReading;
import dev.siaga.estate.TrafficPlan;
import dev.siaga.fence.Permits;
import dev.siaga.operator.OperatorClock;
import dev.siaga.operator.Scheduler;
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
import dev.siaga.rules.failover.RuleResult;
import dev.siaga.rules.failover.model.Discard;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.model.Storage;
import dev.siaga.rules.traffic.NamePlan;
import dev.siaga.rules.traffic.RouteSight;
import dev.siaga.rules.words.City;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** One replica of a city's operator, made of the product's own classes; only what they ask is the caller's. */
public final class Replica {
    public static final EstateKey KEY = new EstateKey("orders", "orders");
    private static final Duration POLL_INTERVAL = defaultPollInterval();
    private static final MeterRegistry METERS = new SimpleMeterRegistry();
    private static final PrimacyMetrics GAUGES = new PrimacyMetrics(METERS);
    private static final RenewalMetrics METRICS = new RenewalMetrics(METERS);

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

        /** The fencing agents in the Pods of the members. */
        AgentClient agents();

        /** Whether Patroni's configuration makes this city a standby cluster. */
        boolean standsBy();
    }

    /** The process that the replica runs in. It watches what the product does, and a mutant changes it here. */
    public interface Host {
        OperatorClock clock();

        Scheduler scheduler();

        /** Runs each task in a thread of its own. */
        Executor ownThreads();

        boolean leads();

        /** The product asks for a reconciliation. */
        void wakeUp();

        RuleResult decide(Snapshot seen);

        /** @param product executes the decision on this reading of the quorum */
        Outcome execute(FailoverLoop.Decided decided, Function<QuorumReading, Outcome> product);

        void ordered(Order order);

        Sessions.Proof believed(Sessions.Proof proof);

        /** The product has caught this, and will try again. */
        void caught(Throwable failure);
    }

    private final EstateState runtime;
    private final VanishedPods vanished;
    private final FailoverLoop loop;
    private final FailoverTasks tasks;

    public Replica(
            City self,
            Shard shard,
            Estate estate,
            Host host,
            Etcd etcd,
            PatroniClient patroni,
            Api api,
            Parsed parsed,
            Function<VanishedPods, Optional<Engine>> insteadOfPatroni) {
        OperatorClock clock = host.clock();
        Scheduler scheduler = host.scheduler();
        runtime = new EstateState(KEY, self, manifests(estate), clock);
        vanished = new VanishedPods(clock::nanoTime);
        var members = new StandIns.Members(api, vanished);
        var estates = new StandIns.Only(members, clock, runtime);
        var refusals = new StandIns.Reported(METERS, host);
        var guard = new StandIns.Bound(api);
        var permits = new StandIns.StoredPermits(api);
        var sessions = new StandIns.StoredSessions(etcd, api, host, shard);
        var reader = new QuorumReader(estates, etcd, clock, _ -> parsed.parser);
        var renewer = new PermitRenewer(etcd, sessions, permits, reader, METRICS);
        var moves = new Moves(etcd, sessions);
        Engines engine = StandIns.watched(
                insteadOfPatroni.apply(vanished).orElseGet(() -> patroni(patroni, members, api, moves, scheduler)),
                host);
        var gate = new GatedExecutor(
                new DecisionExecutor(
                        new EpochTransactions(etcd, sessions, permits, guard),
                        new StandingBy(permits, guard, engine),
                        engine,
                        moves,
                        (_, _) -> {}), // the simulated cities have no poolers
                engine);
        loop = new FailoverLoop(
                host::decide,
                (state, decided) -> host.execute(decided, basis -> gate.execute(state, basis, decided.decision())),
                reader,
                new HistoryRecorder(moves, engine),
                scheduler,
                refusals);
        var trigger = new ReconcileTrigger(loop, new StandIns.Elected(host), GAUGES);
        trigger.events().setEventHandler(_ -> host.wakeUp());
        trigger.events().start();
        tasks = new FailoverTasks(
                estates,
                engine,
                guard,
                new WayWatcher(api::roundTrip, host.ownThreads(), host::leads),
                reader,
                new RenewalRounds(sessions, renewer, refusals, host.ownThreads(), host.ownThreads()),
                renewer,
                trigger,
                scheduler,
                refusals,
                POLL_INTERVAL);
    }

    private static Duration defaultPollInterval() {
        return Stream.of(FailoverTasks.class.getDeclaredConstructors()[0].getParameters())
                .flatMap(parameter -> Stream.ofNullable(parameter.getAnnotation(ConfigProperty.class)))
                .map(setting -> Duration.parse("PT" + setting.defaultValue()))
                .findFirst()
                .orElseThrow();
    }

    private static Engine patroni(
            PatroniClient client, PatroniMembers members, Api api, Moves moves, Scheduler scheduler) {
        var parts = new PatroniParts();
        parts.client = client;
        parts.members = members;
        parts.notes = new StandIns.Noted(api);
        parts.resources = new OperatorResource(null, null, members);
        parts.poller =
                new PatroniPoller(client, members, parts.notes, new NoNodes(), api::listens, scheduler.threads());
        parts.recloning = new StandIns.ByCaller(members, api);
        parts.inspector = new StandIns.Inspected(members, api);
        parts.moves = moves;
        parts.agents = api.agents();
        parts.threads = scheduler.threads();
        return parts.engine();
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

    public void startTasks() {
        tasks.schedule();
    }

    /** Clients aren't routed through Services here. */
    public FailoverLoop.Run reconcile() {
        return loop.run(runtime, () -> {});
    }

    public void podDeleted(Pod last) {
        vanished.onDelete(last, false);
    }

    public void configure(Estate estate) {
        runtime.configure(manifests(estate));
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
                Optional.of("siaga"),
                Set.of("siaga"),
                List.of("pgdata"),
                new LocalCity.Placing("kubernetes.io/hostname", 1, false),
                Optional.empty(),
                Optional.empty());
    }
}
