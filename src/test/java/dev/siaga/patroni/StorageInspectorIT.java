package dev.siaga.patroni;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.agent.GuardReport;
import dev.siaga.adapter.patroni.Maker;
import dev.siaga.api.v1alpha1.KeptCopy;
import dev.siaga.engine.VolumeCopies;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.GivenEstate;
import dev.siaga.estate.LocalCity;
import dev.siaga.lab.SingleCity;
import dev.siaga.operator.TurnedClock;
import dev.siaga.rules.failover.model.Discard;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Storage;
import dev.siaga.rules.failover.model.Storage.Copy;
import dev.siaga.rules.watch.RecoveryWindow;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Claims, volumes and snapshots at a real API server. No storage driver runs here, so the test writes a snapshot's status. */
class StorageInspectorIT {
    private static final String NAMESPACE = "orders";
    private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);
    private static SingleCity city;
    private static KubernetesClient client;

    private final TurnedClock clock = new TurnedClock(Instant.now());
    private final EstateState estate = GivenEstate.at(clock);
    private final List<Pod> pods = new ArrayList<>();
    private Maker maker = Maker.NONE;
    private String configuration = "{\"postgresql\": {\"bin_name\": {\"pg_rewind\": \"/etc/siaga/guard-rewind.sh\"}}}";
    private final PatroniMembers members = new PatroniMembers(client, null) {
        @Override
        public Optional<List<Pod>> pods(LocalCity any) {
            return Optional.of(pods);
        }

        @Override
        public Optional<Maker> maker(LocalCity any) {
            return Optional.of(maker);
        }
    };
    private final StorageInspector inspector = new StorageInspector(client, members, new PatroniAnnotations(client) {
        @Override
        public Optional<byte[]> configuration(LocalCity any) {
            return Optional.of(configuration.getBytes(StandardCharsets.UTF_8));
        }
    });

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        city = SingleCity.start(folder);
        client = city.client();
        create("{apiVersion: v1, kind: Namespace, metadata: {name: orders}}");
    }

    @AfterAll
    static void stop() {
        city.close();
    }

    @Test
    void a_retained_volume_is_the_copy_and_never_expires() {
        member("retained", "Retain", "{}");

        assertEquals(
                new Storage.Inspection(List.of("data-retained"), List.of(), Optional.empty(), Copy.ASSURED),
                inspect(true));
        KeptCopy copy = estate.health().storage().copies().getFirst();
        assertEquals("PersistentVolume volume-retained null", copy.kind() + " " + copy.name() + " " + copy.expiresAt());
    }

    @Test
    void any_other_volume_needs_a_snapshot_that_is_ready_and_that_is_deleted_after_seven_days() {
        member("plain", "Delete", "{}");
        assertTrue(assertInstanceOf(Copy.Impossible.class, inspect(true).copy())
                .why()
                .contains("this cluster has no VolumeSnapshots"));

        create("""
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata:
          name: volumesnapshots.snapshot.storage.k8s.io
          annotations: {api-approved.kubernetes.io: "unapproved, a test's"}
        spec:
          group: snapshot.storage.k8s.io
          names: {kind: VolumeSnapshot, plural: volumesnapshots}
          scope: Namespaced
          versions:
            - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
        """);
        await().atMost(Duration.ofSeconds(60)).until(() -> inspect(true).copy() instanceof Copy.Pending);
        var snapshot = client.genericKubernetesResources("snapshot.storage.k8s.io/v1", "VolumeSnapshot")
                .inNamespace(NAMESPACE)
                .withName(estate.health().storage().copies().getFirst().name());
        snapshot.patch(MERGE, "{\"status\": {\"readyToUse\": false, \"error\": {\"message\": \"busy\"}}}");
        assertTrue(assertInstanceOf(Copy.Pending.class, inspect(true).copy())
                .what()
                .contains("is repeated: busy"));
        clock.passes(Duration.ofMinutes(10));
        assertTrue(assertInstanceOf(Copy.Impossible.class, inspect(true).copy())
                .why()
                .matches(".*no controller.*busy.*"));
        snapshot.patch(MERGE, "{\"status\": {\"creationTime\": \"%s\"}}".formatted(clock.now()));
        assertInstanceOf(Copy.Pending.class, inspect(true).copy());
        clock.passes(Duration.ofHours(1));
        assertTrue(assertInstanceOf(Copy.Impossible.class, inspect(true).copy())
                .why()
                .contains("still isn't ready"));
        clock.passes(Duration.ofHours(-1));
        snapshot.patch(MERGE, "{\"status\": {\"readyToUse\": true, \"error\": null}}");
        assertEquals(Copy.ASSURED, inspect(true).copy());
        assertEachRewindNeedsItsOwnSnapshot();
        assertOnlyASnapshotThatNobodyMakesLetsItsClaimGo();

        clock.passes(Duration.ofDays(6));
        inspector.expire(estate);
        assertNotNull(snapshot.get());
        clock.passes(Duration.ofDays(1));
        inspector.expire(estate);
        assertNull(snapshot.get());
        assertEquals(List.of(), estate.health().storage().copies());
    }

    @Test
    void a_rewind_counts_on_the_guard_scripts_only_if_they_keep_the_data_and_patroni_can_not_pass_them_by() {
        member("guarded", "Retain", "{}");
        pods.getFirst().getMetadata().getAnnotations().put(GuardReport.GUARDS, "2");
        assertNotEquals(Copy.ASSURED, rewind(Discard.Kind.REWIND, "a"));

        pods.getFirst().getMetadata().getAnnotations().put(GuardReport.GUARDS, "3");
        assertEquals(Copy.ASSURED, rewind(Discard.Kind.REWIND, "a"));

        configuration = configuration.replace(
                "\"bin_name", "\"remove_data_directory_on_diverged_timelines\": true, \"bin_name");
        assertNotEquals(Copy.ASSURED, rewind(Discard.Kind.REWIND, "a"));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        # hours from the backup and from the last archived segment to the first lost commit; is the WAL kept; is that enough
        3,  0, true,  true
        3,  0, false, false
        -1, 0, true,  false
        30, 0, true,  false
        3,  2, true,  false
        """)
    void kept_wal_is_a_copy_only_with_an_earlier_backup_and_the_archive(
            int backup, int archived, boolean kept, boolean enough) {
        String name = "wal-%d-%d-%s".formatted(backup, archived, kept);
        member(name, "Retain", "{}");
        Instant commit = clock.now();
        var storage = estate.health().storage();
        storage.waiting(List.of(new Storage.WaitingRewind(
                name, "id", "no room", Optional.of(commit).filter(_ -> kept), false)));
        assertNotEquals(Copy.ASSURED, rewind(Discard.Kind.REWIND_WITHOUT_COPY, "a"));

        storage.recoveryWindow(Optional.of(new RecoveryWindow(
                commit.minus(Duration.ofHours(backup)),
                Duration.ofHours(26),
                commit.minus(Duration.ofHours(archived)),
                Duration.ofHours(1))));

        assertEquals(enough, rewind(Discard.Kind.REWIND_WITHOUT_COPY, "a").equals(Copy.ASSURED));
    }

    private Copy rewind(Discard.Kind kind, String occasion) {
        List<String> names = List.of(pods.getFirst().getMetadata().getName());
        return inspector
                .inspect(estate, new Discard(kind, "2-rewind-" + occasion, names, Instant.MAX, Reason.REJOINING), true)
                .copy();
    }

    @Test
    void a_slot_may_hold_a_fifth_of_the_smallest_data_volume() {
        var limit = new SlotLimit(client, members);
        assertEquals(Optional.empty(), limit.of(estate.local()));

        member("small", "Retain", "{}");
        assertEquals(Optional.of((1L << 30) / 5), limit.of(estate.local()));

        pods.getFirst().getSpec().getVolumes().clear();
        assertEquals(Optional.of(4L << 30), limit.of(estate.local()));
    }

    @Test
    void a_member_that_is_never_promoted_is_named() {
        member("reporting", "Retain", "{\"nofailover\": true}");

        assertEquals(List.of("reporting"), inspect(false).spared());
    }

    @Test
    void a_claim_whose_name_only_fits_is_not_deleted() {
        member("db-0", "Retain", "{}");
        mount(pods.getFirst(), "archive", "db-archive-pgwal", "Retain");
        mount(pods.getFirst(), "shared", "pgdata-db-0", "Retain");

        new Recloning(client, members, null).deleteOld(estate, Instant.MAX);

        assertEquals(
                List.of(true, false, false),
                Stream.of("data-db-0", "db-archive-pgwal", "pgdata-db-0")
                        .map(StorageInspectorIT::deleted)
                        .toList());
    }

    @Test
    void nothing_is_deleted_if_a_later_member_is_refused() {
        member("first", "Retain", "{}");
        member("second", "Retain", "{}");
        pods.getLast().getSpec().getVolumes().getFirst().setName("other");

        assertTrue(new Recloning(client, members, null)
                .deleteOld(estate, Instant.MAX)
                .orElseThrow()
                .contains("dataClaims"));
        assertFalse(deleted("data-first"));
    }

    @ParameterizedTest
    @EnumSource(names = {"PERCONA", "CRUNCHY"})
    void nothing_is_deleted_where_the_maker_would_not_clone_it_again(Maker owner) {
        maker = owner;
        String name = owner.word().toLowerCase(Locale.ROOT);
        member(name, "Retain", "{}");

        assertTrue(inspect(true).refusal().isPresent());
        assertTrue(new Recloning(client, members, null)
                .deleteOld(estate, Instant.MAX)
                .isPresent());
        assertFalse(deleted("data-" + name));
    }

    private void assertEachRewindNeedsItsOwnSnapshot() {
        var snapshots = client.genericKubernetesResources("snapshot.storage.k8s.io/v1", "VolumeSnapshot")
                .inNamespace(NAMESPACE);
        String claim = client.persistentVolumeClaims()
                .inNamespace(NAMESPACE)
                .withName("data-plain")
                .get()
                .getMetadata()
                .getUid();
        clock.passes(Duration.ofMinutes(-10));
        for (String occasion : List.of("a", "b")) {
            assertInstanceOf(Copy.Pending.class, rewind(Discard.Kind.REWIND, occasion));
            snapshots
                    .withName("siaga-2-rewind-%s-%s".formatted(occasion, claim))
                    .patch(MERGE, "{\"status\": {\"readyToUse\": true}}");
            assertEquals(Copy.ASSURED, rewind(Discard.Kind.REWIND, occasion));
        }
        clock.passes(Duration.ofMinutes(10));
    }

    /** The claims stay when they are deleted, because no controller takes their finalizer off here. */
    private void assertOnlyASnapshotThatNobodyMakesLetsItsClaimGo() {
        var snapshots = client.genericKubernetesResources("snapshot.storage.k8s.io/v1", "VolumeSnapshot")
                .inNamespace(NAMESPACE);
        List<String> names = List.of("unmade", "begun", "awaited");
        names.forEach(name -> member(name, "Delete", "{}"));
        inspect(true);
        Map<String, String> copies = estate.keptCopies().stream()
                .filter(copy -> names.contains(copy.member()))
                .collect(Collectors.toMap(KeptCopy::member, KeptCopy::name));
        snapshots
                .withName(copies.get("begun"))
                .patch(MERGE, "{\"status\": {\"creationTime\": \"%s\"}}".formatted(clock.now()));
        Stream.of("data-unmade", "data-begun")
                .forEach(claim -> client.persistentVolumeClaims()
                        .inNamespace(NAMESPACE)
                        .withName(claim)
                        .delete());
        Supplier<List<String>> left = () -> {
            new VolumeCopies(client).releaseClaims(estate);
            return names.stream()
                    .filter(name -> snapshots.withName(copies.get(name)).get() != null)
                    .toList();
        };

        clock.passes(Duration.ofMinutes(-10));
        assertEquals(names, left.get());
        clock.passes(Duration.ofMinutes(10));
        assertEquals(List.of("begun", "awaited"), left.get());
    }

    private Storage.Inspection inspect(boolean make) {
        return inspector.inspect(
                estate,
                new Discard(Discard.Kind.DELETE_CLAIMS, "2-claims", List.of(), Instant.MAX, Reason.FORKED),
                make);
    }

    private void member(String name, String reclaim, String tags) {
        pods.add(new PodBuilder()
                .withNewMetadata()
                .withName(name)
                .withNamespace(NAMESPACE)
                .withUid(name)
                .withCreationTimestamp(clock.now().toString())
                .addToAnnotations(
                        "status",
                        "{\"conn_url\": \"postgres://10.0.0.1\", \"state\": \"start failed\", \"role\": \"replica\", \"tags\": %s}"
                                .formatted(tags))
                .endMetadata()
                .withNewSpec()
                .endSpec()
                .build());
        mount(pods.getLast(), "data", "data-" + name, reclaim);
    }

    private static void mount(Pod pod, String volume, String claim, String reclaim) {
        String name = claim.replaceFirst("^data-", "volume-");
        create(
                "{apiVersion: v1, kind: PersistentVolume, metadata: {name: %s}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], persistentVolumeReclaimPolicy: %s, hostPath: {path: /none}}}"
                        .formatted(name, reclaim));
        create(
                "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: %s, namespace: orders}, spec: {volumeName: %s, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}"
                        .formatted(claim, name));
        pod.getSpec()
                .getVolumes()
                .add(new VolumeBuilder()
                        .withName(volume)
                        .withNewPersistentVolumeClaim(claim, false)
                        .build());
    }

    private static boolean deleted(String claim) {
        return Optional.ofNullable(client.persistentVolumeClaims()
                        .inNamespace(NAMESPACE)
                        .withName(claim)
                        .get())
                .map(DataClaims::going)
                .orElse(true);
    }

    private static void create(String yaml) {
        client.resource("---\n" + yaml).create();
    }
}
