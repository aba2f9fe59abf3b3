package dev.siaga.incident;

import static dev.siaga.incident.IncidentCity.deed;
import static dev.siaga.incident.IncidentCity.stamp;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.siaga.adapter.notify.Pager;
import dev.siaga.adapter.notify.Receiver;
import dev.siaga.app.OperatorCity;
import dev.siaga.app.WholeOperator;
import dev.siaga.lab.Patience;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Who is woken, from a manifest in a real API server to a pager that judges by PagerDuty's rules. */
@QuarkusTest
@TestProfile(WholeOperator.class)
class PagesIT {
    private static final Duration SOON = Duration.ofSeconds(90);

    private final IncidentCity city =
            IncidentCity.inNewNamespace(OperatorCity.running().admin());

    @AfterEach
    void stop() {
        city.close();
    }

    @Test
    void a_sev3_that_becomes_a_sev2_at_night_wakes_the_night_shift_and_leaves_no_alert() {
        city.secret("pagers", Map.of("day", "day", "night", "night"));
        city.notifications("""
                sinks:
                  day: {pagerDuty: {url: "%s", routingKeySecret: {name: pagers, key: day}}}
                  night: {pagerDuty: {url: "%s", routingKeySecret: {name: pagers, key: night}}}
                routes:
                  - {severities: [SEV3], contacts: [{sinks: [day]}]}
                  - {severities: [SEV1, SEV2], contacts: [{sinks: [night]}]}
                """.formatted(city.first.url(), city.second.url()));
        city.declare("api-1", "SEV3", "respondWithin: 1h", "resolveWithin: 9h");
        soon(() -> assertEquals(List.of("day"), pager(city.first).called()));
        city.write("api-1", "{\"acknowledged\":" + stamp("Budi") + "}");
        soon(() -> assertEquals(0, pager(city.first).ringing()));

        city.write("api-1", "{\"severity\":\"SEV2\"}");

        soon(() -> assertEquals(List.of("night"), pager(city.second).called()));
        soon(() -> assertEquals(0, pager(city.first).open(), "it concerns the day shift no longer"));
        city.write("api-1", "{\"mitigation\":" + deed("Budi", "m") + ",\"resolution\":" + deed("Budi", "r") + "}");
        soon(() -> assertEquals(0, pager(city.second).open()));
        assertEquals(List.of("day"), pager(city.first).called());
    }

    /** What the pager makes of all that came so far. */
    private static Pager pager(Receiver receiver) {
        Pager pager = new Pager();
        for (Receiver.Request request : receiver.taken()) {
            try {
                pager.take(new ObjectMapper().readTree(request.body()));
            } catch (JsonProcessingException e) {
                throw new AssertionError(request.body(), e);
            }
        }
        return pager;
    }

    private static void soon(Patience.Attempt assertion) {
        Patience.untilDone("what the operator is to do", SOON, assertion, _ -> true);
    }
}
