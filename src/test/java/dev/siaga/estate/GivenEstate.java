package dev.siaga.estate;

import dev.siaga.adapter.agent.FenceStatus;
import dev.siaga.adapter.etcd.KeyValue;
import dev.siaga.adapter.etcd.Revision;
import dev.siaga.adapter.patroni.PatroniFence;
import dev.siaga.api.v1alpha1.CityCluster;
import dev.siaga.api.v1alpha1.CityClusterSpec;
import dev.siaga.api.v1alpha1.CityService;
import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.api.v1alpha1.FailoverPolicySpec;
import dev.siaga.api.v1alpha1.PolicyFence;
import dev.siaga.operator.OperatorClock;
import dev.siaga.quorum.QuorumParser;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.FailoverConditions;
import dev.siaga.rules.failover.model.Followers;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.SyncStandbySet;
import dev.siaga.rules.failover.model.TimelineHistory;
import dev.siaga.rules.words.City;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The sample estate in Java, and a runtime of it in Jakarta that heard what a test says. */
public final class GivenEstate {
    public static final EstateKey KEY = new EstateKey("orders", "orders");
    public static final City JAKARTA = new City("jakarta");
    public static final City BANDUNG = new City("bandung");
    public static final City SURABAYA = new City("surabaya");

    private GivenEstate() {}

    public static FailoverPolicy policy() {
        return policy("3m", List.of("jakarta", "bandung", "surabaya"));
    }

    static FailoverPolicy policy(String rto, List<String> cities) {
        return policy(rto, cities, null, null);
    }

    static FailoverPolicy policy(String rto, List<String> cities, String replication, String onReplicasLost) {
        var policy = new FailoverPolicy();
        policy.getMetadata().setName(KEY.policy());
        policy.getMetadata().setNamespace(KEY.namespace());
        policy.getMetadata().setGeneration(3L);
        policy.setSpec(new FailoverPolicySpec(
                cities,
                null,
                cities.getFirst(),
                rto,
                "10s",
                null,
                "Hold",
                replication,
                onReplicasLost,
                new FailoverPolicySpec.Lease("8s", "2s", "2s"),
                new FailoverPolicySpec.PatroniTiming("20s", "2s", "3s"),
                null,
                new PolicyFence(false, "2s", false),
                "30s",
                new FailoverPolicySpec.Placement("kubernetes.io/hostname", 1, "Evict"),
                "3m",
                "1m",
                "ReadOnly",
                false,
                null,
                "Manual",
                "10m",
                false,
                null,
                "Keep"));
        return policy;
    }

    public static CityCluster city(City city, String... nearest) {
        return cluster(city, null, nearest);
    }

    private static CityCluster cluster(City city, String credentialsSecret, String... nearest) {
        var cluster = new CityCluster();
        cluster.getMetadata().setName(city.name());
        cluster.getMetadata().setNamespace(KEY.namespace());
        cluster.getMetadata().setGeneration(2L);
        cluster.setSpec(new CityClusterSpec(
                new CityClusterSpec.Patroni("orders-db", null, null, null, credentialsSecret, null, null, null, null),
                null,
                new CityClusterSpec.Streaming("10.0.0.1", null, null, null, null),
                List.of(nearest),
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null));
        return cluster;
    }

    static List<CityCluster> cities() {
        return Stream.of(JAKARTA, BANDUNG, SURABAYA).map(GivenEstate::city).toList();
    }

    /** Of an epoch that Jakarta has won. */
    static EpochRecord record(long epoch, long position) {
        return new EpochRecord(
                epoch,
                JAKARTA,
                "7",
                1,
                new Lsn(position),
                new Lsn(position),
                Duration.ofSeconds(10),
                Duration.ofSeconds(6),
                Optional.empty(),
                Instant.EPOCH,
                false,
                TimelineHistory.UNKNOWN,
                Duration.ZERO,
                0,
                SyncStandbySet.NONE,
                FailoverConditions.NONE);
    }

    /** Of a quorum that was never rebuilt. */
    public static Revision revision(long number) {
        return new Revision("quorum", number);
    }

    /** A runtime whose quorum answered with these documents, by their keys below the estate's prefix. */
    public static EstateState heard(Map<String, String> documents) {
        var runtime = runtime(cities(), OperatorClock.SYSTEM);
        runtime.quorumSaid(System.nanoTime(), revision(1), reading(documents));
        return runtime;
    }

    /** The quorum answers with these documents now. */
    public static void hears(EstateState estate, Map<String, String> documents) {
        estate.quorumSaid(estate.clock().nanoTime(), revision(1), reading(documents));
    }

    /** The sample estate on a clock of the test's. */
    public static EstateState at(OperatorClock clock) {
        return runtime(cities(), clock);
    }

    /** Its Jakarta has the service shop, with main instances and a backup that count as working when their Pods are ready. */
    public static EstateState serving() {
        var shop = new CityService(
                "shop",
                80,
                null,
                new CityService.Instances(Map.of("app", "shop"), 8080),
                new CityService.Instances(Map.of("app", "shop-backup"), 8080),
                null,
                null);
        var cities = cities();
        var bare = cities.getFirst().getSpec();
        cities.getFirst()
                .setSpec(new CityClusterSpec(
                        bare.patroni(),
                        null,
                        bare.streaming(),
                        bare.nearest(),
                        List.of(shop),
                        null,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null));
        return runtime(cities, OperatorClock.SYSTEM);
    }

    /** Each of its cities has the service api and a gateway; the quorum answered with these documents. */
    public static EstateState withServices(Map<String, String> documents) {
        var api = new CityService(
                "api", 80, null, new CityService.Instances(Map.of("app", "api"), 8080), null, null, null);
        var cities = cities();
        cities.forEach(city -> city.setSpec(new CityClusterSpec(
                city.getSpec().patroni(),
                null,
                city.getSpec().streaming(),
                null,
                List.of(api),
                new CityClusterSpec.Gateway("10.0.0.20"),
                null,
                null,
                null,
                null,
                null,
                null)));
        var runtime = runtime(cities, OperatorClock.SYSTEM);
        runtime.quorumSaid(System.nanoTime(), revision(1), reading(documents));
        return runtime;
    }

    /** Its Jakarta's Patroni asks for what a Secret holds, if one is named. */
    public static EstateState locked(String credentialsSecret, OperatorClock clock) {
        return runtime(List.of(cluster(JAKARTA, credentialsSecret), city(BANDUNG), city(SURABAYA)), clock);
    }

    private static EstateState runtime(List<CityCluster> cities, OperatorClock clock) {
        var mapped = (EstateMapping.Mapped.Usable) EstateMapping.map(policy(), cities, JAKARTA);
        return new EstateState(KEY, JAKARTA, mapped, clock);
    }

    /** Somebody edits in Jakarta's CityCluster whose Pods are its Patroni's. */
    public static void rescope(EstateState estate, String label, String scope) {
        CityCluster edited = city(JAKARTA);
        CityClusterSpec spec = edited.getSpec();
        edited.setSpec(new CityClusterSpec(
                new CityClusterSpec.Patroni(scope, label, null, null, null, null, null, null, null),
                null,
                spec.streaming(),
                spec.nearest(),
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null));
        estate.configure((EstateMapping.Mapped.Usable)
                EstateMapping.map(policy(), List.of(edited, city(BANDUNG), city(SURABAYA)), JAKARTA));
    }

    /** The quorum answers no more. */
    public static void silent(EstateState estate, String why) {
        estate.quorumSilent(why);
    }

    /** The sample estate under another key, as another of its cities sees it: the quorum has said nothing yet. */
    public static EstateState of(EstateKey key, City self) {
        return of(key, self, OperatorClock.SYSTEM);
    }

    public static EstateState of(EstateKey key, City self, OperatorClock clock) {
        var mapped = (EstateMapping.Mapped.Usable) EstateMapping.map(policy(), cities(), self);
        return new EstateState(key, self, mapped, clock);
    }

    /** What a look shows of these members, and whether they are configured to stand by. */
    public static Observation.Observed look(Instant at, boolean standby, Member... members) {
        var timing = PatroniFence.timing(Duration.ofSeconds(20), Duration.ofSeconds(2), Duration.ofSeconds(3));
        var following = new Observation.Following(Optional.of(new Estate.Upstream("10.0.0.1", 5432)), Optional.empty());
        return new Observation.Observed(
                at,
                List.of(members),
                Optional.of(new Observation.Settings(
                        timing,
                        false,
                        false,
                        standby ? Optional.of(following) : Optional.empty(),
                        Duration.ZERO,
                        Optional.empty())),
                Duration.ZERO);
    }

    /** A member "a" whose database runs, on the first timeline. */
    public static Member.Running runs(Member.Role role) {
        return new Member.Running(
                "a",
                "10.0.0.7",
                role,
                1,
                new Lsn(100),
                false,
                Optional.empty(),
                Optional.empty(),
                true,
                Followers.UNKNOWN);
    }

    /** A poll finds this city's only member with an agent that guards it, or without one. */
    public static void withAgent(EstateState estate, boolean present) {
        var pod = new AgentTracker.MemberPod("db-0", "uid", present, List.of("patroni"));
        AgentTracker agents = estate.members().agents();
        agents.polled(List.of(pod), List.of(new Member.Silent("db-0", "no answer")));
        agents.answered(
                pod,
                new FenceStatus(false, true, true, Optional.of(Duration.ZERO)),
                true,
                estate.permit(),
                estate.estate().timing());
    }

    public static QuorumReading reading(Map<String, String> documents) {
        return reading(documents, 7);
    }

    static QuorumReading reading(Map<String, String> documents, long revision) {
        return new QuorumParser(KEY)
                .read(documents.entrySet().stream()
                        .sorted(Map.Entry.comparingByKey())
                        .map(document ->
                                new KeyValue(KEY.prefix() + document.getKey(), document.getValue(), 7, revision, 1, 0))
                        .toList());
    }

    public static String holder(City city, long epoch) {
        return "{\"city\":\"%s\",\"epoch\":%d}".formatted(city, epoch);
    }

    public static String epoch(City city, long epoch) {
        return """
                {"epoch":%d,"city":"%s","systemIdentifier":"7","timeline":1,"position":100,"floor":90,\
                "fenceGraceMillis":10000,"leaseMillis":6000,"since":"2026-11-20T10:00:00Z","retired":false}""".formatted(epoch, city);
    }

    public static String beacon(City city, String role, long position) {
        return """
                {"city":"%s","role":"%s","members":2,"healthy":2,"systemIdentifier":"7","timeline":1,"position":%d,\
                "fenceGraceMillis":10000,"fencedEpoch":0,"highestEpoch":1}""".formatted(city, role, position);
    }

    static Optional<String> problem(EstateMapping.Mapped mapped) {
        return mapped instanceof EstateMapping.Mapped.Unusable(String message)
                ? Optional.of(message)
                : Optional.empty();
    }
}
