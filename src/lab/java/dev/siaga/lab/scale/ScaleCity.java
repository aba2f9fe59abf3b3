package dev.siaga.lab.scale;

import static org.awaitility.Awaitility.await;

import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.estate.Shards;
import dev.siaga.lab.City;
import dev.siaga.lab.DeadConnections;
import dev.siaga.lab.Network;
import dev.siaga.lab.Progress;
import dev.siaga.lab.SingleCity;
import dev.siaga.operator.Shard;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Jakarta with the packaged operator, a quorum over three cities, fake Nodes and many estates, each in a namespace of its own. */
final class ScaleCity implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final int AT_ONCE = 8;

    private final SingleCity city;
    private final Path folder;
    private final List<ScaleEstate> estates;
    private final SimulatedPatroni patroni;
    private final Map<ScaleEstate, ImitatedCluster> clusters = new LinkedHashMap<>();
    private final OtherDatabases databases;
    private final LeaderLocks locks;
    private final QuorumAccess quorum;
    private final ScaleOperators operators;
    private Kwok kwok;
    private OtherCities others;

    private ScaleCity(SingleCity city, Path folder, List<ScaleEstate> estates, int shards, Progress progress)
            throws IOException {
        this.city = city;
        this.folder = folder;
        this.estates = estates;
        patroni = new SimulatedPatroni();
        databases = OtherDatabases.start();
        locks = new LeaderLocks(city.client(), progress);
        estates.forEach(estate -> clusters.put(estate, cluster(estate)));
        quorum = QuorumAccess.with(city.quorumCredentials());
        operators = new ScaleOperators(city, folder, shards, estates.size());
    }

    private ImitatedCluster cluster(ScaleEstate estate) {
        return estate.standby()
                ? ImitatedCluster.following(OtherDatabases.inBandung(estate), change -> {
                    if (estate.synchronous()) {
                        locks.loop(estate, change);
                    }
                })
                : ImitatedCluster.primary();
    }

    static ScaleCity start(Path run, List<ScaleEstate> estates, int shards, Progress progress) throws Exception {
        var folder = fresh(run.toAbsolutePath().resolve("scale"));
        var single = SingleCity.startWithQuorum(folder);
        progress.say("a city's control plane and a quorum over three cities are ready; logs in " + folder);
        // One server is all members.
        Network.answerAt(Kwok.PODS);
        Network.answerAt(OtherDatabases.ADDRESSES);
        single.prepareForBoundOperator();
        var city = new ScaleCity(single, folder, estates, shards, progress);
        try {
            city.deploy(progress);
            return city;
        } catch (Exception | AssertionError e) {
            progress.say("it didn't come up: " + e);
            city.close();
            throw e;
        }
    }

    private void deploy(Progress progress) throws Exception {
        kwok = Kwok.start(admin(), city.kubeconfig(), folder);
        forEach(estate -> create(estate.namespaceManifest()));
        forEach(estate -> city.bindOperator(estate.namespace()));
        if (operators.shards() > 1) {
            forEach(estate -> label(estate.namespace(), operators.shard(estate.number())));
        }
        forEach(this::deploy);
        await("all Pods to run")
                .atMost(PATIENCE)
                .pollInterval(Duration.ofSeconds(2))
                .until(this::addressed);
        progress.say("%d namespaces, each with two fake Pods and the manifests of an estate".formatted(estates.size()));
        others = new OtherCities(
                quorum,
                SingleCity.quorumEndpoints()
                        .subList(1, SingleCity.quorumEndpoints().size()),
                clusters,
                patroni,
                progress);
        others.start();
        progress.say("the other two cities' beacons are renewed every three seconds");
    }

    private void deploy(ScaleEstate estate) {
        for (String pod : List.of(estate.podManifest(0), estate.podManifest(1))) {
            // Until the namespace has its service account nothing may run there.
            await("a Pod in " + estate.namespace())
                    .atMost(PATIENCE)
                    .ignoreExceptionsMatching(e -> e instanceof KubernetesClientException k && k.getCode() == 403)
                    .until(() -> {
                        create(pod);
                        return true;
                    });
        }
        if (estate.synchronous() && estate.standby()) {
            locks.renew(estate);
        }
        create(estate.manifests());
    }

    private void create(String manifests) {
        city.client()
                .load(new ByteArrayInputStream(manifests.getBytes(StandardCharsets.UTF_8)))
                .items()
                .forEach(resource -> city.client().resource(resource).create());
    }

    private boolean addressed() {
        List<Pod> running =
                admin().pods().inAnyNamespace().withLabel("application", "patroni").list().getItems().stream()
                        .filter(pod -> pod.getStatus().getPodIP() != null)
                        .toList();
        Map<String, ImitatedCluster> byNamespace =
                estates.stream().collect(Collectors.toMap(ScaleEstate::namespace, clusters::get));
        running.forEach(pod -> patroni.serve(
                pod.getStatus().getPodIP(),
                pod.getMetadata().getName(),
                byNamespace.get(pod.getMetadata().getNamespace())));
        return running.stream()
                        .map(pod -> pod.getStatus().getPodIP())
                        .distinct()
                        .count()
                == 2L * estates.size();
    }

    ScaleOperators operators() {
        return operators;
    }

    /** Labels every fifth namespace with the next shard. Answers the new shard of each. */
    Map<String, Shard> changeShards() {
        Map<String, Shard> changed = estates.stream()
                .filter(estate -> estate.number() % 5 == 0)
                .collect(Collectors.toMap(ScaleEstate::namespace, estate -> operators.shard(estate.number() + 1)));
        changed.forEach(this::label);
        return changed;
    }

    private void label(String namespace, Shard shard) {
        admin().namespaces()
                .withName(namespace)
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"metadata\": {\"labels\": {\"%s\": \"%s\"}}}".formatted(Shard.KEY, shard));
    }

    /** How many of these estates report that their shard runs them. */
    long inShard(Map<String, Shard> wanted) {
        return admin().resources(FailoverPolicy.class).inAnyNamespace().list().getItems().stream()
                .filter(policy -> Shards.owner(policy)
                        .filter(owner ->
                                owner.equals(wanted.get(policy.getMetadata().getNamespace())))
                        .isPresent())
                .filter(policy -> policy.getStatus().conditions().stream()
                        .noneMatch(condition -> condition.getReason().equals("WaitingForShard")))
                .count();
    }

    void freezeQuorum(Duration time) throws InterruptedException {
        city.freezeQuorum(time);
    }

    DeadConnections loseApiServer() {
        return DeadConnections.ofProcess(City.JAKARTA, operators.defaultPid());
    }

    /** Its operator and its databases; its member of the quorum goes on. */
    void loseBandung() {
        patroni.loseBandung();
        others.loseBandung();
        databases.loseBandung();
    }

    boolean promoted(String address) {
        return patroni.promoted(address);
    }

    SingleCity jakarta() {
        return city;
    }

    Path folder() {
        return folder;
    }

    /** Ends the operators and the other cities' beacons. What they have written stays. */
    void stopWriters() {
        operators.close();
        if (others != null) {
            others.close();
            others = null;
        }
    }

    KubernetesClient admin() {
        return city.client();
    }

    /** The namespaces of the estates whose primary is elsewhere. */
    Set<String> standby() {
        return estates.stream()
                .filter(ScaleEstate::standby)
                .map(ScaleEstate::namespace)
                .collect(Collectors.toSet());
    }

    /** How many synchronous estates were told to receive nothing from their primary. */
    int silenced() {
        return locks.silenced();
    }

    /** How many synchronous estates don't say yet that a failover would lose nothing. */
    long outOfStep() {
        long inStep = admin().resources(FailoverPolicy.class).inAnyNamespace().list().getItems().stream()
                .filter(policy -> policy.getStatus() != null)
                .flatMap(policy -> policy.getStatus().conditions().stream())
                .filter(condition -> condition.getReason().equals("InStep"))
                .count();
        return estates.stream().filter(ScaleEstate::synchronous).count() - inStep;
    }

    /** How many Events have said since then that an estate is less ready. People get a notice with each. */
    long alarms(Instant since) {
        return admin().v1().events().inAnyNamespace().withField("reason", "LevelWorse").list().getItems().stream()
                .filter(event -> Instant.parse(event.getLastTimestamp()).isAfter(since))
                .count();
    }

    int size() {
        return estates.size();
    }

    /** How often the quorum's beacons of other cities came late: then the machine is too slow to judge the operator on. */
    int lateBeacons() {
        return others.late();
    }

    ScaleMeters meters() throws IOException, InterruptedException {
        return ScaleMeters.read(
                operators.usage(),
                patroni.asked(),
                admin(),
                quorum.metrics(SingleCity.quorumEndpoints().getFirst()));
    }

    private void forEach(Consumer<ScaleEstate> act) throws Exception {
        try (var threads = Executors.newFixedThreadPool(AT_ONCE)) {
            List<? extends Future<?>> all = estates.stream()
                    .map(estate -> threads.submit(() -> act.accept(estate)))
                    .toList();
            for (Future<?> one : all) {
                one.get();
            }
        }
    }

    /** Without what an earlier run left. */
    private static Path fresh(Path folder) throws IOException {
        if (Files.exists(folder)) {
            try (var old = Files.walk(folder)) {
                for (Path each : old.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(each);
                }
            }
        }
        return Files.createDirectories(folder);
    }

    @Override
    public void close() {
        stopWriters();
        if (kwok != null) {
            kwok.close();
        }
        quorum.close();
        patroni.close();
        databases.close();
        locks.close();
        city.close();
    }
}
