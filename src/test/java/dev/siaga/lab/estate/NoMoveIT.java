package dev.siaga.lab.estate;

import static java.util.stream.Collectors.toSet;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.wire.Fields;
import dev.siaga.api.v1alpha1.Incident;
import dev.siaga.lab.Patience;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Faults after which no other city may be promoted, on three real cities with two operators each. */
@Tag("slow")
class NoMoveIT extends FaultScenario {
    private static final Duration RTO = Duration.ofSeconds(60);
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    @Override
    Duration toHeal() {
        return RTO;
    }

    @Override
    int operators() {
        return 2;
    }

    /** Two JVMs start here on the processors of all cities, which may cost the lab's short lease. */
    @BeforeEach
    void withTheLeaseOfUsers() {
        patchPolicy("{\"lease\": %s}".formatted(Policies.LEASE_OF_USERS));
    }

    @Test
    @Order(1)
    @Fault("operator-restarted")
    void restarting_or_crashing_the_operator_moves_nothing() {
        var primary = running().estate().awaitPrimary();
        var epoch = running().policies().epoch();
        var handovers = running().judges().probe().handovers().size();

        lab().operator(old().name()).crashOne();
        running().until("both replicas again", PATIENCE, () -> OperatorInstall.isWhole(lab(), old()));
        lab().operator(old().name()).restart();
        running().until("the rolling restart to end", PATIENCE, () -> OperatorInstall.isWhole(lab(), old()));

        assertEquals(primary, running().estate().awaitPrimary(), running().policies()::summary);
        assertEquals(epoch, running().policies().epoch(), running().policies()::summary);
        assertEquals(handovers, running().judges().probe().handovers().size());
        assertTrue(
                running().judges().journal(old()).since(begun()).longestOutage().compareTo(Duration.ofSeconds(3)) < 0,
                "the writer noticed");
        running().judges().tell("operator-restarted");
    }

    @Test
    @Order(2)
    @Fault("upgrade-without-quorum")
    void an_upgrade_whose_replica_cannot_reach_the_quorum_ends_no_other() {
        List<String> before = lab().operator(old().name()).pods();

        setQuorum("{\"name\": \"SIAGA_QUORUM_ENDPOINTS\", \"value\": \"https://127.0.0.1:1\"}");
        running().until("the new replica to say what it lacks", PATIENCE, this::newReplicaLacksOnlyPermits);
        // Longer than a permit lasts, and than a kubelet needs to see that a Pod is ready.
        Patience.throughout(
                Duration.ofSeconds(15),
                () -> assertEquals(
                        Set.copyOf(before),
                        replicas(true).map(pod -> pod.getMetadata().getName()).collect(toSet())));
        setQuorum("{\"name\": \"SIAGA_QUORUM_ENDPOINTS\", \"$patch\": \"delete\"}");
        running().until("the way back", PATIENCE, () -> OperatorInstall.isWhole(lab(), old()));

        assertEquals(epochBefore(), running().policies().epoch(), running().policies()::summary);
        running().judges().tell("upgrade-without-quorum");
    }

    private void setQuorum(String variable) {
        client(old())
                .apps()
                .deployments()
                .inNamespace(OperatorInstall.NAMESPACE)
                .withName("siaga")
                .patch(PatchContext.of(PatchType.STRATEGIC_MERGE), """
                        {"spec": {"template": {"spec": {"containers": [{"name": "operator", "env": [%s]}]}}}}""".formatted(variable));
    }

    private Stream<Pod> replicas(boolean ready) {
        return client(old()).pods().inNamespace(OperatorInstall.NAMESPACE).list().getItems().stream()
                .filter(pod -> !pod.isMarkedForDeletion() && Readiness.isPodReady(pod) == ready);
    }

    private boolean newReplicaLacksOnlyPermits() {
        return replicas(false)
                .flatMap(pod -> Stream.ofNullable(pod.getStatus().getPodIP()))
                .anyMatch(address -> failedChecks(address).equals(List.of("permits")));
    }

    /** None while it doesn't listen yet. */
    private static List<String> failedChecks(String address) {
        try (var http = HttpClient.newHttpClient()) {
            var question = HttpRequest.newBuilder(URI.create("http://" + address + ":8080/q/health/ready"))
                    .timeout(Duration.ofSeconds(5))
                    .build();
            return Fields.tree(http.send(question, BodyHandlers.ofByteArray()).body())
                    .path("checks")
                    .valueStream()
                    .filter(check -> check.path("status").asText().equals("DOWN"))
                    .map(check -> check.path("name").asText())
                    .toList();
        } catch (IOException _) {
            return List.of();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    @Test
    @Order(3)
    @Fault("two-operators-lead")
    void replicas_that_both_believe_they_lead_move_nothing_even_during_an_upgrade() {
        await("both replicas to have led for a while")
                .pollInterval(Duration.ofSeconds(1))
                .during(Duration.ofSeconds(12))
                .atMost(PATIENCE)
                .until(this::dethrone);
        running().until("both replicas again", PATIENCE, () -> OperatorInstall.isWhole(lab(), old()));
        assertNothingMoved();

        lab().operator(old().name()).restart();
        dethrone();
        running().until("the upgrade to end", PATIENCE, () -> dethrone() && OperatorInstall.isWhole(lab(), old()));
        awaitNothingMovesFor(Duration.ofSeconds(10));
        assertUnnoticed();
        tell("two-operators-lead");
        running().until("both replicas again", PATIENCE, () -> OperatorInstall.isWhole(lab(), old()));
    }

    /**
     * Without the Lease any replica takes the lead, while the old leader still believes that it has it. That one then
     * starts anew. So this spares the only replica that is ready: nobody would renew the permit.
     */
    private boolean dethrone() {
        if (replicas(true).count() > 1) {
            client(old())
                    .leases()
                    .inNamespace(OperatorInstall.NAMESPACE)
                    .withName("siaga-leader")
                    .delete();
        }
        return true;
    }

    @Test
    @Order(4)
    @Fault("one-api-server-dies")
    void when_one_of_several_api_servers_loses_power_the_operators_go_on_with_another() {
        var operator = lab().operator(old().name());
        // Until then a permit may be one of the lab's short lease.
        awaitNothingMovesFor(Duration.ofSeconds(8));
        int restarts = operator.restarts();

        // Only a watch shows a new object. A changed one also comes back when its status is written.
        var news = client(old())
                .resources(Incident.class)
                .inNamespace(Estate.NAMESPACE)
                .withName("news");

        try (var _ = operator.loseConnections()) {
            client(old())
                    .resource("""
                    apiVersion: siaga.dev/v1alpha1
                    kind: Incident
                    metadata: {name: news, namespace: %s}
                    spec:
                      title: An API server is down
                      severity: SEV4
                      declared: %s
                      affected: {cities: [%s]}
                    """.formatted(Estate.NAMESPACE, OnCall.stamp("platform"), old()))
                    .create();
            awaitNothingMovesFor(Duration.ofSeconds(20));
            running().until("a new Incident to be seen", RTO, () -> news.get().getStatus() != null);
        } finally {
            news.delete();
        }

        tell("one-api-server-dies");
        assertUnnoticed();
        assertEquals(restarts, operator.restarts(), "replicas that started anew");
    }

    @Test
    @Order(5)
    @Fault("incident-adopted")
    void an_open_incident_of_a_city_that_loses_power_goes_on_in_the_primary_city() {
        // No upgrade happens here, so the lab's short lease must do.
        patchPolicy("{\"lease\": {\"duration\": \"8s\", \"renewEvery\": \"2s\"}}");
        var home = others().getLast();
        try (var incident = AdoptedIncident.declare(running(), home)) {
            lab().powerCut(home.name());

            incident.awaitAdoption(old());
            incident.awaitEscalation();
            incident.resolve(old());

            lab().restore(home.name());
            incident.awaitMerged();
        }
    }
}
