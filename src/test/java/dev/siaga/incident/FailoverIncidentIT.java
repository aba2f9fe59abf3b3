package dev.siaga.incident;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.etcd.EtcdClient;
import dev.siaga.adapter.etcd.QuorumKeys;
import dev.siaga.api.v1alpha1.FailoverPolicyStatus;
import dev.siaga.api.v1alpha1.Incident;
import dev.siaga.api.v1alpha1.IncidentSpec;
import dev.siaga.api.v1alpha1.IncidentStatus;
import dev.siaga.app.OperatorCity;
import dev.siaga.app.SampleEstate;
import dev.siaga.app.WholeOperator;
import dev.siaga.incident.cause.FailoverIncidents;
import dev.siaga.lab.Patience;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A failover, a failover that waits for a human and a quorum that is silent lead to one incident each, against a real API server and a real quorum. */
@QuarkusTest
@TestProfile(WholeOperator.class)
class FailoverIncidentIT {
    private static final Duration SOON = Duration.ofSeconds(90);

    @Inject
    EtcdClient etcd;

    @Inject
    FailoverIncidents failovers;

    private final KubernetesClient admin = OperatorCity.running().admin();
    private SampleEstate sample;

    @BeforeEach
    void newEstate() {
        sample = SampleEstate.inNewNamespace(admin);
        sample.apply("orders", "jakarta", "bandung", "surabaya");
    }

    @AfterEach
    void removeEstate() {
        sample.remove();
    }

    @Test
    void a_failover_opens_exactly_one_incident_with_its_measured_rto_and_what_is_known_of_its_cost() {
        quorum().put(sample.key().epochKey(), sample.epoch(2, "jakarta"));
        quorum().put(sample.key().moveKey(2), move(2, "bandung", "HolderLost"));

        await().ignoreExceptions()
                .atMost(SOON)
                .untilAsserted(
                        () -> assertTrue(
                                firstEntry()
                                        .contains(
                                                "writes were possible again after 17.2 s, within the objective of 180 s; what was lost isn't known until bandung is back (at least 120 bytes)")));
        assertEquals(
                List.of("bandung"), incidents().getFirst().getSpec().affected().cities());
        quorum().put(sample.key().moveKey(3), move(3, "surabaya", "SwitchedOver"));
        quorum().put(sample.key().moveKey(4), move(4, "surabaya", "HolderLost"));

        await().atMost(SOON).until(() -> incidents().size() == 2);
        assertEquals(
                List.of("failover/orders/2", "failover/orders/4"),
                incidents().stream()
                        .map(incident -> incident.getSpec().cause())
                        .sorted()
                        .toList());
    }

    @Test
    void a_failovers_incident_that_was_deleted_is_not_declared_again_by_the_next_operator() {
        quorum().put(sample.key().epochKey(), sample.epoch(2, "jakarta"));
        quorum().put(sample.key().moveKey(2), move(2, "bandung", "HolderLost"));
        String name = deleteRecorded();

        // All that a new operator would lack.

        failovers.forget(sample.key());
        quorum().put(sample.key().moveKey(4), move(4, "surabaya", "HolderLost"));

        await().ignoreExceptions().atMost(SOON).until(() -> recorded().size() == 2);
        assertEquals(name, recorded().getLast());
        assertEquals(
                List.of("failover/orders/4"),
                told("failover/").stream().map(IncidentSpec::cause).toList());
    }

    @Test
    void a_failover_for_which_the_status_has_no_room_any_more_is_not_declared_again() {
        quorum().put(sample.key().epochKey(), sample.epoch(13, "jakarta"));
        quorum().put(sample.key().moveKey(2), move(2, "bandung", "HolderLost"));
        deleteRecorded();
        for (int epoch = 3; epoch <= 12; epoch++) {
            quorum().put(sample.key().moveKey(epoch), move(epoch, "surabaya", "SwitchedOver"));
        }
        await().ignoreExceptions().atMost(SOON).until(() -> recorded().isEmpty());

        failovers.forget(sample.key());
        quorum().put(sample.key().moveKey(13), move(13, "surabaya", "HolderLost"));

        await().ignoreExceptions().atMost(SOON).until(() -> recorded().size() == 1);
        assertEquals(
                List.of("failover/orders/13"),
                told("failover/").stream().map(IncidentSpec::cause).toList());
    }

    @Test
    void a_failover_in_an_epoch_that_the_quorum_gives_again_is_declared() {
        quorum().put(sample.key().epochKey(), sample.epoch(2, "jakarta"));
        quorum().put(sample.key().moveKey(2), move(2, "bandung", "HolderLost"));
        deleteRecorded();

        quorum().put(sample.key().moveKey(2), move(2, "surabaya", "HolderLost"));

        await().atMost(SOON).until(() -> incidents().size() == 1);
        assertEquals(
                List.of("surabaya"), incidents().getFirst().getSpec().affected().cities());
    }

    /** Deletes the one incident as soon as the policy's status names it, and says its name. */
    private String deleteRecorded() {
        await().atMost(SOON).until(() -> incidents().size() == 1);
        Incident deleted = incidents().getFirst();
        String name = deleted.getMetadata().getName();
        await().ignoreExceptions().atMost(SOON).until(() -> recorded().equals(List.of(name)));
        admin.resource(deleted).delete();
        await().atMost(SOON).until(() -> incidents().isEmpty());
        return name;
    }

    private List<String> recorded() {
        return sample.policies().list().getItems().getFirst().getStatus().history().stream()
                .map(FailoverPolicyStatus.Move::incident)
                .filter(Objects::nonNull)
                .toList();
    }

    @Test
    void a_quorum_that_stays_silent_is_one_incident_until_it_answers_again() {
        quorum().put(sample.key().epochKey(), sample.epoch(2, "jakarta"));
        await().atMost(SOON).until(() -> standing("quorum/").isEmpty());

        OperatorCity.running().stallQuorum();
        try {
            await().ignoreExceptions().atMost(SOON).untilAsserted(() -> {
                IncidentSpec told = standing("quorum/").getFirst();
                assertEquals("quorum/jakarta/orders", told.cause());
                // No Patroni runs here either: nothing is seen that works.
                assertEquals("SEV1 ThreeCitiesDown", told.severity() + " " + told.situation());
                assertEquals(List.of("orders"), told.affected().databases());
                assertTrue(told.summary().contains("at least 2 of the 3 cities"), told.summary());
            });
        } finally {
            OperatorCity.running().resumeQuorum();
        }

        await().atMost(SOON).until(() -> standing("quorum/").isEmpty());
        assertEquals(1, told("quorum/").size());
    }

    @Test
    void a_failover_that_would_lose_too_much_asks_a_human_until_somebody_takes_over() {
        quorum().put(sample.key().epochKey(), sample.epoch(2, "surabaya"));
        String behind =
                sample.beacon("bandung", "STANDBY").replace("\"position\":100", "\"position\":50,\"permitEpoch\":2");

        await().ignoreExceptions().atMost(SOON).untilAsserted(() -> {
            quorum().put(sample.key().beaconKey("bandung"), behind); // A city that lives goes on speaking.
            IncidentSpec held = standing("held/").getFirst();
            assertEquals("held/orders/2 SEV1", held.cause() + " " + held.severity());
            assertTrue(held.summary().contains("set onRpoBreach to Promote, or bring surabaya back"), held.summary());
        });

        sample.holder(quorum(), 3, "bandung");
        await().atMost(SOON).until(() -> standing("held/").isEmpty());
        assertEquals(1, told("held/").size());
    }

    @Test
    void what_the_old_primary_brings_back_goes_onto_its_failovers_timeline_once() {
        quorum().put(sample.key().epochKey(), sample.epoch(2, "jakarta"));
        String move = move(2, "bandung", "HolderLost");
        quorum().put(sample.key().moveKey(2), move);
        await().atMost(SOON).until(() -> incidents().size() == 1);

        quorum().put(
                        sample.key().moveKey(2),
                        move.replace(
                                "}",
                                ",\"lastCommit\":\"2026-11-20T12:00:00Z\",\"divergedBytes\":4096,\"divergedUntil\":\"2026-11-20T12:00:01Z\"}"));

        await().ignoreExceptions()
                .atMost(SOON)
                .untilAsserted(() -> assertEquals(
                        List.of(
                                "bandung came back with 4096 bytes of WAL that only it had; they are lost: what it committed after 2026-11-20T12:00:00Z until 2026-11-20T12:00:01Z, by its own clock"),
                        observed()));
        Patience.throughout(
                Duration.ofSeconds(3),
                () -> assertEquals(
                        1, incidents().getFirst().getSpec().observations().size()));
    }

    private List<String> observed() {
        return incidents().getFirst().getStatus().timeline().stream()
                .filter(entry -> entry.kind().equals("Observed"))
                .map(IncidentStatus.Entry::text)
                .toList();
    }

    private String firstEntry() {
        return incidents().getFirst().getStatus().timeline().getFirst().text();
    }

    private List<Incident> incidents() {
        return all().filter(incident -> incident.getSpec().cause().startsWith("failover/"))
                .toList();
    }

    private List<IncidentSpec> standing(String cause) {
        return told(cause).stream()
                .filter(incident -> incident.calmSince() == null)
                .toList();
    }

    private List<IncidentSpec> told(String cause) {
        return all().map(Incident::getSpec)
                .filter(incident -> incident.cause().startsWith(cause))
                .toList();
    }

    private Stream<Incident> all() {
        return admin.resources(Incident.class).inNamespace(sample.namespace()).list().getItems().stream();
    }

    private static String move(long epoch, String from, String reason) {
        Instant completed = Instant.now();
        return """
                {"epoch":%d,"from":"%s","to":"jakarta","reason":"%s","startedAt":"%s","completedAt":"%s","rtoSeconds":17.2,"lostBytes":120}""".formatted(epoch, from, reason, completed.minusMillis(17_200), completed);
    }

    private QuorumKeys quorum() {
        return new QuorumKeys(etcd, SOON);
    }
}
