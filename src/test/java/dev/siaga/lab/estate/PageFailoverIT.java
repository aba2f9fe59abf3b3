package dev.siaga.lab.estate;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.api.v1alpha1.EstateSummary;
import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.lab.City;
import dev.siaga.lab.Strain;
import dev.siaga.page.Browser;
import io.fabric8.kubernetes.api.model.authentication.TokenRequestBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A survivor's page while the primary city is cut off: what that city's resources say, a reader sees within two
 * seconds.
 */
@Tag("slow")
class PageFailoverIT extends FaultScenario {
    private static final Duration SOON = Duration.ofSeconds(120);
    private static final Duration TWO_SECONDS = Duration.ofSeconds(2);
    private static final String READER = """
            apiVersion: v1
            kind: ServiceAccount
            metadata: {name: reader, namespace: orders}
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRole
            metadata: {name: status-readers}
            rules: [{apiGroups: [siaga.dev], resources: [failoverpolicies], verbs: [get]}]
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRoleBinding
            metadata: {name: status-readers}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: status-readers}
            subjects: [{kind: ServiceAccount, name: reader, namespace: orders}]
            """;

    @TempDir
    private Path folder;

    @Test
    @Fault("page-shows-failover")
    void a_failover_is_shown_within_two_seconds_of_its_being_known() throws Exception {
        City survivor = others().getFirst();
        KubernetesClient client = client(survivor);
        String lost = "#city-orders-orders-" + old();
        try (var browser = new Browser("http://" + operator(client) + ":8080", folder)) {
            browser.signIn(token(client));
            browser.await(SOON, "#link", "Live");
            browser.await(SOON, ".holder", old().name());
            browser.await(SOON, lost, "Good");
            browser.await(SOON, ".failover", "A failover is possible now.");
            browser.picture("failover-before");

            lab().cutOff(old().name());
            CompletableFuture<Instant> known = CompletableFuture.supplyAsync(() -> writerKnown(client));
            browser.await(SOON, lost, "Sends no heartbeat");
            browser.picture("failover-during");
            String primary = known.thenApply(
                            _ -> running().policies().holder(survivor).orElseThrow())
                    .get();
            browser.await(SOON, ".holder", primary);
            Duration took = Strain.ofMachine().without(known.get(), Instant.now());

            running()
                    .judges()
                    .tell("page-shows-failover from=%s to=%s millis=%d".formatted(old(), primary, took.toMillis()));
            assertTrue(took.compareTo(TWO_SECONDS) < 0, "shown after " + took);
            browser.await(SOON, "#estate-orders-orders", old() + " → " + primary);
            browser.await(SOON, lost + " .role", "Unknown");
            browser.await(SOON, ".failover", "No failover is possible now.");
            browser.await(SOON, "#estate-orders-orders", "The primary of orders moved from " + old());
            browser.everybodyCanUse("failover-after");
            browser.nothingLeavesTheCluster();
            lab().healAll();
            running().settle();
            browser.await(SOON, lost, "Standby");
            browser.await(SOON, ".holder", primary);
            browser.await(SOON, ".failover", "A failover is possible now.");
            browser.await(SOON.multipliedBy(2), "#estate-orders-orders", "SEV2 Mitigated");
        }
    }

    private Instant writerKnown(KubernetesClient client) {
        await().atMost(SOON)
                .pollInterval(Duration.ofMillis(50))
                .until(() -> Optional.ofNullable(client.resources(FailoverPolicy.class)
                                .inNamespace("orders")
                                .withName("orders")
                                .get()
                                .getStatus()
                                .summary())
                        .map(EstateSummary::writer)
                        .filter(writer -> !writer.equals(old().name()))
                        .isPresent());
        return Instant.now();
    }

    private static String operator(KubernetesClient client) {
        return client.pods()
                .inNamespace("siaga-system")
                .withLabel("app.kubernetes.io/name", "siaga")
                .withField("status.phase", "Running")
                .list()
                .getItems()
                .getFirst()
                .getStatus()
                .getPodIP();
    }

    private static String token(KubernetesClient client) {
        for (String document : READER.split("(?m)^---$")) {
            client.resource(document).serverSideApply();
        }
        return client.serviceAccounts()
                .inNamespace("orders")
                .withName("reader")
                .tokenRequest(new TokenRequestBuilder()
                        .withNewSpec()
                        .withAudiences("siaga-page")
                        .endSpec()
                        .build())
                .getStatus()
                .getToken();
    }
}
