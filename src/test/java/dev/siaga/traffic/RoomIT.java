package dev.siaga.traffic;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.etcd.EtcdClient;
import dev.siaga.adapter.etcd.QuorumKeys;
import dev.siaga.api.v1alpha1.CityCluster;
import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.app.OperatorCity;
import dev.siaga.app.WholeOperator;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateRegistry;
import dev.siaga.estate.GivenEstate;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import jakarta.inject.Inject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Jakarta's operator, with its own rights, against a real API server and a real quorum. Bandung is there by what it tells: its 1200 requests a second come to
 * Jakarta when its service dies. Jakarta's one instance carries 200, so that seven are needed.
 */
@QuarkusTest
@TestProfile(WholeOperator.class)
class RoomIT {
    private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final String AUTOSCALER = "{\"name\":\"api\",\"requestsPerReplica\":200}";

    @Inject
    EtcdClient etcd;

    @Inject
    EstateRegistry estates;

    private final KubernetesClient admin = OperatorCity.running().admin();
    private EstateKey key;

    @BeforeEach
    void jakarta_serves_with_one_instance_and_bandung_by_itself() {
        var namespace = new NamespaceBuilder()
                .withNewMetadata()
                .withGenerateName("room-")
                .endMetadata()
                .build();
        key = new EstateKey(admin.resource(namespace).create().getMetadata().getName(), "orders");
        quorum().put(key.epochKey(), """
                {"epoch":1,"city":"bandung","systemIdentifier":"7","timeline":1,"position":100,"floor":100,\
                "fenceGraceMillis":32000,"leaseMillis":13000,"since":"2026-11-20T10:00:00Z","retired":false}""");
        quorum().put(key.holderKey(), GivenEstate.holder(GivenEstate.BANDUNG, 1));
        bandung("MAIN");
        apply(manifests("instance"));
        admin.pods().inNamespace(key.namespace()).withName("api-0").editStatus(pod -> {
            pod.getStatus().setPhase("Running");
            pod.getStatus().setPodIP("10.0.0.1");
            pod.getStatus()
                    .setConditions(List.of(new PodConditionBuilder()
                            .withType("Ready")
                            .withStatus("True")
                            .build()));
            return pod;
        });
        apply(manifests("scaled"));
        apply(manifests("estate"));
        // The tests name a scale only after this. So ServicesScaled shows that Bandung's load was noted.
        soon().until(() -> estates.find(key).orElseThrow().reading().traffic().containsKey(GivenEstate.BANDUNG));
    }

    @AfterEach
    void removeEstate() {
        var policies = admin.resources(FailoverPolicy.class).inNamespace(key.namespace());
        policies.delete();
        soon().until(() -> policies.list().getItems().isEmpty());
    }

    @Test
    void an_autoscalers_floor_is_raised_before_guests_come_and_given_back_in_steps_after_they_left() {
        scaleBy(AUTOSCALER);
        awaitCondition("True EnoughReplicas");

        bandung("NONE");
        soon().untilAsserted(() -> assertEquals(7, minReplicas()));
        awaitCondition("False Scaling");
        assertTrue(note().orElseThrow().contains("\"found\":2"), () -> note().toString());
        soon().untilAsserted(
                        () -> assertEquals(List.of("CityCluster", "HorizontalPodAutoscaler"), told("FloorRaised")));
        assertEquals(12, autoscaler().get().getSpec().getMaxReplicas());

        bandung("MAIN");
        soon().untilAsserted(() -> assertEquals(2, minReplicas()));
        soon().until(() -> note().isEmpty());
        soon().untilAsserted(() -> assertTrue(told("FloorLowered").size() > 2, "in steps"));
        awaitCondition("True EnoughReplicas");
    }

    @Test
    void what_was_found_the_last_time_doesnt_count_for_the_next_guests() {
        scaleBy(AUTOSCALER);
        autoscaler().patch(MERGE, "{\"spec\":{\"minReplicas\":40,\"maxReplicas\":50}}");
        awaitCondition("True EnoughReplicas");
        bandung("NONE");
        awaitCondition("False Scaling");
        bandung("MAIN");
        awaitCondition("True EnoughReplicas");
        autoscaler().patch(MERGE, "{\"spec\":{\"minReplicas\":2}}");

        bandung("NONE");

        assertEquals(7, soon().until(this::minReplicas, floor -> floor != 2));
    }

    @Test
    void who_resets_the_floor_is_left_to_it_for_a_minute_and_told_which_field_to_ignore() {
        scaleBy(AUTOSCALER);
        awaitCondition("True EnoughReplicas");
        bandung("NONE");
        soon().untilAsserted(() -> assertEquals(7, minReplicas()));
        soon().until(() -> note().filter(note -> note.contains("\"was\":7")).isPresent());

        autoscaler().patch(MERGE, "{\"spec\":{\"minReplicas\":3}}");

        awaitCondition("False FloorReset");
        assertEquals(3, minReplicas());
        bandung("MAIN");
        soon().until(() -> note().isEmpty());
        assertEquals(3, minReplicas(), "theirs is what stays");
    }

    @Test
    void replicas_are_given_back_when_the_manifest_names_no_scale_any_more_or_is_gone() {
        scaleBy(workload("Deployment"));
        awaitCondition("True EnoughReplicas");
        bandung("NONE");
        soon().untilAsserted(() -> assertEquals(5, replicas()));
        awaitCondition("False TooFewReplicas");

        scaleBy("null");
        soon().untilAsserted(() -> assertEquals(2, replicas()));

        scaleBy(workload("StatefulSet"));
        soon().untilAsserted(() -> assertEquals(5, sets()));
        jakarta().delete();
        soon().untilAsserted(() -> assertEquals(2, sets()));
        soon().until(() -> note().isEmpty());
    }

    private void scaleBy(String scale) {
        jakarta().patch(MERGE, """
                {"spec":{"services":[{"name":"api","main":{"matchLabels":{"app":"api"},"port":8080},"scale":%s}]}}""".formatted(scale));
    }

    private static String workload(String kind) {
        return """
                {"kind":"%s","name":"api","requestsPerReplica":200,"maxReplicas":5}""".formatted(kind);
    }

    private void bandung(String serving) {
        quorum().put(key.beaconKey("bandung"), """
                {"city":"bandung","role":"PRIMARY","members":2,"healthy":2,"systemIdentifier":"7","timeline":1,"position":9000,\
                "permitEpoch":1,"fenceGraceMillis":32000,"fencedEpoch":0,"highestEpoch":1,\
                "traffic":{"services":{"api":"%s"},"requestsPerSecond":%s}}""".formatted(serving, serving.equals("MAIN") ? "1200.0" : "0.0"));
    }

    private void apply(String documents) {
        admin.load(new ByteArrayInputStream(documents.getBytes(StandardCharsets.UTF_8)))
                .items()
                .forEach(document -> {
                    document.getMetadata().setNamespace(key.namespace());
                    admin.resource(document).inNamespace(key.namespace()).create();
                });
    }

    private Resource<CityCluster> jakarta() {
        return admin.resources(CityCluster.class).inNamespace(key.namespace()).withName("jakarta");
    }

    private Resource<HorizontalPodAutoscaler> autoscaler() {
        return admin.autoscaling()
                .v2()
                .horizontalPodAutoscalers()
                .inNamespace(key.namespace())
                .withName("api");
    }

    private int minReplicas() {
        return autoscaler().get().getSpec().getMinReplicas();
    }

    private int replicas() {
        return admin.apps()
                .deployments()
                .inNamespace(key.namespace())
                .withName("api")
                .get()
                .getSpec()
                .getReplicas();
    }

    private int sets() {
        return admin.apps()
                .statefulSets()
                .inNamespace(key.namespace())
                .withName("api")
                .get()
                .getSpec()
                .getReplicas();
    }

    /** What is remembered of what was found. */
    private Optional<String> note() {
        return Optional.ofNullable(admin.configMaps()
                        .inNamespace(key.namespace())
                        .withName(FloorNotes.NAME)
                        .get())
                .map(ConfigMap::getData)
                .flatMap(data -> data.values().stream().findFirst());
    }

    private List<String> told(String reason) {
        return admin.v1().events().inNamespace(key.namespace()).list().getItems().stream()
                .filter(event -> event.getReason().equals(reason))
                .map(event -> event.getInvolvedObject().getKind())
                .sorted()
                .toList();
    }

    private void awaitCondition(String words) {
        soon().untilAsserted(() -> assertEquals(
                words,
                jakarta().get().getStatus().conditions().stream()
                        .filter(condition -> condition.getType().equals("ServicesScaled"))
                        .map(condition -> condition.getStatus() + " " + condition.getReason())
                        .findFirst()
                        .orElse("None"),
                () -> jakarta().get().getStatus().toString()));
    }

    private static ConditionFactory soon() {
        return await().atMost(SOON).ignoreExceptions();
    }

    private static String manifests(String name) {
        try {
            return Files.readString(Path.of("src/test/resources/room", name + ".yaml"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private QuorumKeys quorum() {
        return new QuorumKeys(etcd, SOON);
    }
}
