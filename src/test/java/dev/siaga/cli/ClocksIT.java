package dev.siaga.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.siaga.operator.Lead;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the doctor says of the clocks, whatever else was written into the objects that show them. */
class ClocksIT {
    private static final String NAMESPACE = "jakarta";
    private static final String OPERATORS = "siaga-system";
    private static final Duration HOUR = Duration.ofHours(1);

    @TempDir
    private static Path folder;

    private static CliCity city;

    @BeforeAll
    static void start() throws IOException {
        city = CliCity.start(folder);
        city.estate(NAMESPACE);
    }

    @AfterAll
    static void stop() {
        city.close();
    }

    @BeforeEach
    void patroni_holds_its_lock() {
        city.client().resource(city.lockRenewed(NAMESPACE, Instant.now())).create();
    }

    @AfterEach
    void forget() {
        assertEquals(0, city.run("fence", "jakarta", "--lift").code());
        lock().delete();
        permit().delete();
        city.client().leases().inNamespace(OPERATORS).withName(Lead.LEASE).delete();
    }

    @ParameterizedTest
    @ValueSource(strings = {"standby", "ended", "recloning"})
    void a_permit_that_is_not_renewed_shows_no_clock(String role) {
        permitOfAnHourAgo(role);
        assertEquals("UNKNOWN", verdict());

        leadRenewedAt(Instant.now());
        assertEquals("GOOD", verdict());
    }

    @Test
    void an_operator_whose_clock_is_wrong_is_found_also_in_a_standby_city() {
        permitOfAnHourAgo("standby");

        leadRenewedAt(Instant.now().minus(HOUR));

        assertEquals("FAULT", verdict());
    }

    @Test
    void without_the_lead_the_permit_of_a_primary_city_shows_it() {
        permitOfAnHourAgo("primary");
        assertEquals("FAULT", verdict());

        city.permitUntil(NAMESPACE, Instant.now().plusSeconds(13));
        assertEquals("GOOD", verdict());
    }

    @Test
    void a_permit_that_was_ended_by_hand_shows_no_clock() {
        city.permit(NAMESPACE, Instant.now().plusSeconds(13));
        assertEquals("GOOD", verdict());

        CliCity.Ran fenced = city.run("fence", "jakarta", "--confirm", "jakarta");

        assertEquals("UNKNOWN", verdict(), fenced.out() + fenced.err());
    }

    @Test
    void what_somebody_else_has_changed_later_says_nothing_of_a_clock() {
        city.permit(NAMESPACE, Instant.now().plusSeconds(13));

        labelledInAnHour(permit());
        assertEquals("GOOD", verdict());

        labelledInAnHour(lock());
        assertEquals("GOOD", verdict());
    }

    /** The API server takes it as told who changed what, and when. */
    private static void labelledInAnHour(Resource<? extends HasMetadata> object) {
        object.patch(PatchContext.of(PatchType.JSON), """
                [{"op": "add", "path": "/metadata/managedFields/-",
                  "value": {"manager": "kubectl-label", "operation": "Update", "apiVersion": "%s", "time": "%s",
                            "fieldsType": "FieldsV1", "fieldsV1": {"f:metadata": {"f:labels": {"f:team": {}}}}}}]""".formatted(
                        object.get().getApiVersion(), Instant.now().plus(HOUR)));
        assertEquals(2, object.get().getMetadata().getManagedFields().size());
    }

    private static void permitOfAnHourAgo(String role) {
        city.permit(NAMESPACE, Instant.now().minus(HOUR));
        permit().patch(PatchContext.of(PatchType.JSON_MERGE), """
                {"metadata": {"annotations": {"siaga.dev/role": "%s"}}}""".formatted(role));
    }

    private static void leadRenewedAt(Instant time) {
        city.client()
                .resource(new LeaseBuilder()
                        .withNewMetadata()
                        .withName(Lead.LEASE)
                        .withNamespace(OPERATORS)
                        .endMetadata()
                        .withNewSpec()
                        .withRenewTime(time.atZone(ZoneOffset.UTC))
                        .endSpec()
                        .build())
                .create();
    }

    private static Resource<Lease> permit() {
        return city.client().leases().inNamespace(NAMESPACE).withName("orders-primacy");
    }

    private static Resource<? extends HasMetadata> lock() {
        return city.client().endpoints().inNamespace(NAMESPACE).withName("orders-db");
    }

    private static String verdict() {
        CliCity.Ran ran = city.run("doctor", "-o", "json");
        return Serialization.unmarshal(ran.out(), JsonNode.class)
                .path("findings")
                .valueStream()
                .filter(finding -> finding.path("check").asText().equals("clocks"))
                .map(finding -> finding.path("verdict").asText())
                .findFirst()
                .orElse(ran.out() + ran.err());
    }
}
