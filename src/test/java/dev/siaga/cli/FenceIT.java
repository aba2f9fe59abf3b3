package dev.siaga.cli;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.api.v1alpha1.CityCluster;
import dev.siaga.cli.CliCity.Ran;
import dev.siaga.estate.EstateMapping;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Break glass against a real API server, on a member that Zalando's operator labels. */
class FenceIT {
    private static final Duration SOON = Duration.ofSeconds(90);

    @TempDir
    private static Path folder;

    private static CliCity city;

    @BeforeAll
    static void start() throws IOException {
        city = CliCity.start(folder);
        city.estate("jakarta");
        city.status("jakarta", "jakarta", "Primary", "Normal");
        city.client()
                .resource(new PodBuilder()
                        .withNewMetadata()
                        .withName("orders-db-0")
                        .withNamespace("jakarta")
                        .addToLabels(Map.of("cluster-name", "orders-db", "spilo-role", "master"))
                        .endMetadata()
                        .withNewSpec()
                        .withAutomountServiceAccountToken(false)
                        .addNewContainer()
                        .withName("patroni")
                        .withImage("patroni")
                        .endContainer()
                        .endSpec()
                        .build())
                .create();
    }

    @AfterAll
    static void stop() {
        city.close();
    }

    @Test
    void the_permit_ends_and_a_fence_is_told_only_when_patroni_says_that_nobody_writes() {
        city.permit("jakarta", Instant.now().plusSeconds(3600));
        city.bind("jakarta");
        await().atMost(SOON).until(FenceIT::mayRenew);

        assertRefused("not confirmed, so nothing was done", "jakarta", "--confirm", "bandung");
        assertRefused("is the cluster of jakarta", "bandung", "--confirm", "bandung");
        assertTrue(mayRenew());
        assertRefused(
                "can't be seen from here", "jakarta", "--confirm", "jakarta", "--reason", "smoke", "--by", "Dewi");

        await().atMost(SOON).until(() -> !mayRenew());
        Lease permit = city.client()
                .leases()
                .inNamespace("jakarta")
                .withName("orders-primacy")
                .get();
        assertTrue(permit.getSpec().getRenewTime().toInstant().plusSeconds(13).isBefore(Instant.now()));
        assertTrue(barred().contains("Dewi") && barred().contains("smoke"));

        patroniSays("replica");
        Ran fenced = city.run("fence", "jakarta", "--confirm", "jakarta");
        assertEquals(0, fenced.code(), fenced.err());
        assertTrue(fenced.out().contains("no member of jakarta accepts writes"), fenced.out());
        assertEquals(0, city.run("fence", "jakarta", "--lift").code());
        assertNull(barred());
    }

    private static void patroniSays(String role) {
        city.client()
                .pods()
                .inNamespace("jakarta")
                .withName("orders-db-0")
                .edit(pod -> new PodBuilder(pod)
                        .editMetadata()
                        .addToAnnotations("status", "{\"state\": \"running\", \"role\": \"%s\"}".formatted(role))
                        .endMetadata()
                        .build());
    }

    private static String barred() {
        return city.client()
                .resources(CityCluster.class)
                .inNamespace("jakarta")
                .withName("jakarta")
                .get()
                .getMetadata()
                .getAnnotations()
                .get(EstateMapping.BARRED);
    }

    /** The fence judges a renewal by the time that it carries. */
    private static boolean mayRenew() {
        try {
            city.client()
                    .resource(city.lockRenewed("jakarta", Instant.now()))
                    .dryRun(true)
                    .create();
            return true;
        } catch (KubernetesClientException e) {
            return false;
        }
    }

    private static void assertRefused(String why, String... arguments) {
        var words = new ArrayList<>(List.of("fence"));
        words.addAll(List.of(arguments));
        Ran ran = city.run(words.toArray(String[]::new));
        assertEquals(1, ran.code(), ran.out());
        assertTrue(ran.err().startsWith("error: ") && ran.err().contains(why), ran.err());
    }
}
