package dev.siaga.lab.cloudnativepg;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.lab.Patience;
import dev.siaga.lab.SingleCity;
import dev.siaga.lab.Template;
import dev.siaga.lab.Tools;
import dev.siaga.lab.estate.LabImages;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Which means stop a primary of CloudNativePG when its city's permit ends. Three Clusters of the real operator get the
 * same faults, and nothing of Siaga runs.
 */
@Tag("lab")
@Tag("slow")
class CloudNativePgFactsIT {
    private static final String TOOL = "cloudnativepg";
    private static final String FILES = "src/test/resources/lab/cloudnativepg/";
    private static final String NAMESPACE = "orders";
    private static final Duration PATIENCE = Duration.ofSeconds(150);

    /** The Lease's duration, and two seconds to stop. */
    private static final Duration FENCE_GRACE = Duration.ofSeconds(8);

    /** Longer than the kubelet waits before it starts a container again, and shorter than the liveness probe needs. */
    private static final Duration WATCHED = Duration.ofSeconds(20);

    /** What a Cluster has besides the admission policy that refuses its Lease. */
    private enum Means {
        NOTHING,
        /** Each peer then seems unreachable. CloudNativePG doesn't promise that. */
        TIMEOUT,
        SIDECAR;

        String cluster() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private static Path folder;

    private static SingleCity city;

    private final Map<Means, List<Writer>> writers = new EnumMap<>(Means.class);

    @BeforeAll
    static void startCity() throws IOException {
        var tools = Tools.variables(List.of(TOOL));
        city = SingleCity.startWithNodes(folder.resolve("run"), LabImages.withoutSiaga(TOOL), 2);
        var operator = Template.read("src/test/resources/lab/maker/cloudnativepg/operator.yaml")
                .overlay(folder.resolve("operator"), Map.of());
        Files.copy(
                Path.of(tools.get("SIAGA_CLOUDNATIVEPG"), "releases/cnpg-1.31.0.yaml"),
                operator.resolve("release.yaml"));
        city.applyManifests(FILES + "permit.yaml", operator.toString());
        kubectl(
                "create",
                "configmap",
                "fence",
                "--from-file=" + Tools.repository().resolve(FILES + "sidecar.py"));
        for (var means : Means.values()) {
            var file = Files.writeString(
                    folder.resolve(means.cluster() + ".yaml"), cluster(means, tools.get("SIAGA_POSTGRES_VERSION")));
            Patience.untilDone("the webhook", PATIENCE, () -> kubectl("apply", "-f", file.toString()), _ -> true);
        }
    }

    private static String cluster(Means means, String postgres) {
        var patch = Template.read(FILES + "sidecar-patch.yaml").filled(Map.of("postgres", postgres));
        var annotations = means == Means.SIDECAR
                ? Map.of("cnpg.io/podPatch", Serialization.asJson(Serialization.unmarshal(patch, List.class)))
                : Map.of();
        return Template.read(FILES + "cluster.yaml")
                .filled(Map.of(
                        "name",
                        means.cluster(),
                        "postgres",
                        postgres,
                        "connectionTimeout",
                        means == Means.TIMEOUT ? "-1" : "1000",
                        "annotations",
                        Serialization.asJson(annotations).replace("\\", "\\\\")));
    }

    @AfterAll
    static void stopCity() {
        if (city != null) {
            city.close();
        }
    }

    /** Each test so also shows that the Clusters recover by themselves from the test before it. */
    @BeforeEach
    void awaitWrites() {
        permitUntil(Instant.now().plus(Duration.ofHours(1)));
        scaleOperator(1);
        for (var means : Means.values()) {
            Patience.untilSteady(means + " to be healthy", Duration.ofSeconds(2), PATIENCE, () -> isHealthy(means));
        }
        for (var means : Means.values()) {
            writers.put(
                    means,
                    pods(means).stream()
                            .map(pod -> new Writer(pod.getStatus().getPodIP()))
                            .toList());
            awaitCommit(means);
        }
    }

    @AfterEach
    void stopWriters() {
        writers.values().stream().flatMap(List::stream).forEach(Writer::close);
    }

    @Test
    void aRefusedLeaseAloneStopsNothing() {
        scaleOperator(0);

        assertEquals(Set.of(Means.TIMEOUT, Means.SIDECAR), fenced("operator-dead", endPermit()));
    }

    @Test
    void theOperatorPromotesNoReplicaWithoutAPermit() {
        assertEquals(Set.of(Means.TIMEOUT, Means.SIDECAR), fenced("operator-alive", endPermit()));
    }

    @Test
    void aDeadApiServerAloneStopsNothing() {
        city.killApi();
        try {
            assertEquals(Set.of(Means.TIMEOUT, Means.SIDECAR), fenced("api-server-dead", Instant.now()));
        } finally {
            city.startApi();
        }
    }

    @Test
    void onlyTheSidecarStopsAPrimaryWhoseInstanceManagerIsFrozen() {
        scaleOperator(0);
        var primaries = EnumSet.allOf(Means.class).stream()
                .map(CloudNativePgFactsIT::primary)
                .toList();
        primaries.forEach(pod -> city.stopProgram(NAMESPACE, pod, "manager"));
        try {
            assertEquals(Set.of(Means.SIDECAR), fenced("instance-manager-frozen", endPermit()));
        } finally {
            primaries.forEach(pod -> city.continueProgram(NAMESPACE, pod, "manager"));
        }
    }

    @Test
    void theSidecarAllowsAFailoverInsideTheCity() {
        var old = primary(Means.SIDECAR);
        var replica = pods(Means.SIDECAR).stream()
                .filter(pod -> !pod.getMetadata().getName().equals(old))
                .findFirst()
                .orElseThrow();

        kubectl("delete", "pod", old);
        Patience.until(
                "the replica to be primary",
                PATIENCE,
                () -> primary(Means.SIDECAR).equals(replica.getMetadata().getName()) && isHealthy(Means.SIDECAR));
        awaitCommit(Means.SIDECAR);

        assertEquals(
                restarts(replica), restarts(city.client().resource(replica).get()), "its PostgreSQL was restarted");
    }

    /** The Clusters in which no instance committed anything between the end of the grace and the end of the watch. */
    private Set<Means> fenced(String fault, Instant since) {
        Patience.until("the watch to end", PATIENCE, () -> Instant.now().isAfter(since.plus(WATCHED)));
        var fenced = EnumSet.noneOf(Means.class);
        for (var means : Means.values()) {
            var wrote = Duration.between(since, lastCommit(means));
            if (wrote.compareTo(FENCE_GRACE) < 0) {
                fenced.add(means);
            }
            System.out.printf(
                    Locale.ROOT,
                    "RESULT name=cloudnativepg-fence fault=%s means=%s last_commit_s=%.1f fenced=%s%n",
                    fault,
                    means.cluster(),
                    wrote.toMillis() / 1000.0,
                    fenced.contains(means));
        }
        return fenced;
    }

    private void awaitCommit(Means means) {
        var now = Instant.now();
        Patience.until(means + " to commit", PATIENCE, () -> lastCommit(means).isAfter(now));
    }

    private Instant lastCommit(Means means) {
        return writers.get(means).stream()
                .map(Writer::lastCommit)
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    private static Instant endPermit() {
        var end = Instant.now().plusSeconds(2);
        permitUntil(end);
        return end;
    }

    private static void permitUntil(Instant end) {
        city.client()
                .leases()
                .inNamespace("default")
                .withName("permit")
                .edit(permit -> permit.edit()
                        .editSpec()
                        .withRenewTime(end.minusSeconds(1).atZone(ZoneOffset.UTC))
                        .endSpec()
                        .build());
    }

    private static void scaleOperator(int replicas) {
        var client = city.client();
        client.apps()
                .deployments()
                .inNamespace("cnpg-system")
                .withName("cnpg-controller-manager")
                .scale(replicas);
        Patience.until(
                replicas + " Pods of the operator",
                PATIENCE,
                () -> client.pods().inNamespace("cnpg-system").list().getItems().size() == replicas);
    }

    private static boolean isHealthy(Means means) {
        var pods = pods(means);
        return pods.size() == 2
                && pods.stream().allMatch(pod -> city.client().resource(pod).isReady())
                && status(means, "phase").equals("Cluster in healthy state");
    }

    private static String primary(Means means) {
        return status(means, "currentPrimary");
    }

    private static String status(Means means, String field) {
        return kubectl("get", "clusters.postgresql.cnpg.io", means.cluster(), "-o=jsonpath={.status." + field + "}")
                .strip();
    }

    private static List<Pod> pods(Means means) {
        return city.client()
                .pods()
                .inNamespace(NAMESPACE)
                .withLabels(Map.of("cnpg.io/cluster", means.cluster(), "cnpg.io/podRole", "instance"))
                .list()
                .getItems();
    }

    private static int restarts(Pod pod) {
        return pod.getStatus().getContainerStatuses().getFirst().getRestartCount();
    }

    private static String kubectl(String... words) {
        var answer = city.kubectl()
                .run(Stream.concat(Stream.of("--namespace=" + NAMESPACE), Stream.of(words))
                        .toArray(String[]::new));
        assertTrue(answer.succeeded(), answer::output);
        return answer.output();
    }
}
