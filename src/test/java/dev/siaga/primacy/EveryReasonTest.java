package dev.siaga.primacy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.api.v1alpha1.FailoverPolicyStatus;
import dev.siaga.cli.Plugin;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.GivenEstate;
import dev.siaga.operator.Announcer;
import dev.siaga.page.OnThePage;
import dev.siaga.quorum.MembersFinding;
import dev.siaga.rules.failover.CityState;
import dev.siaga.rules.failover.RuleResult;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.FailoverDecision.Hold;
import dev.siaga.rules.failover.model.Reason;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/**
 * A reason is added in {@link Reason}, the decider, its test and the runbooks: all that users see follows from it. RunbooksTest holds the heading.
 */
@EnableKubernetesMockClient(https = false)
class EveryReasonTest {
    private static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");
    private static final String WHY = "the message says what comes next";

    KubernetesMockServer server;
    KubernetesClient client;

    private final FailoverPolicy policy = GivenEstate.policy();
    private final EstateState estate = GivenEstate.heard(Map.of());

    @Test
    void a_city_that_holds_says_so_wherever_users_look() throws Exception {
        for (Reason reason : Reason.values()) {
            told(reason);
            counted(reason);
            announced(reason);
        }
    }

    private void told(Reason reason) throws NoSuchMethodException {
        FailoverDecision decision = new Hold(reason, WHY);

        policy.setStatus(PolicyStatusFactory.of(
                policy,
                estate,
                estate.snapshot(NOON),
                new RuleResult(CityState.of(estate.snapshot(NOON)), "any", decision),
                Optional.empty(),
                MembersFinding.NOT_ASKED,
                _ -> List.of(),
                _ -> new MoveHistory.Links(Optional.empty(), Optional.empty())));

        FailoverPolicyStatus status = policy.getStatus();
        assertEquals(reason.word(), status.lastDecision().reason());
        String phases = phases();
        assertTrue(phases.contains(status.phase()), () -> status.phase() + " is none of: " + phases);
        assertEquals(Optional.of(WHY), OnThePage.doing(policy));
        String explained = Plugin.explained(policy, NOON);
        assertTrue(explained.contains(reason.word()) && explained.contains(WHY), explained);
    }

    private static String phases() throws NoSuchMethodException {
        return FailoverPolicyStatus.class
                .getMethod("phase")
                .getAnnotation(JsonPropertyDescription.class)
                .value();
    }

    private void counted(Reason reason) {
        var registry = new SimpleMeterRegistry();
        new PrimacyMetrics(registry).decided(estate, reason);
        assertEquals(
                1,
                registry.get("siaga.decisions")
                        .tag("reason", reason.word())
                        .counter()
                        .count());
    }

    private void announced(Reason reason) throws InterruptedException {
        server.expect()
                .post()
                .withPath("/api/v1/namespaces/orders/events")
                .andReturn(201, new Event())
                .once();
        new DecisionEvents(new Announcer(client)).tell(policy, estate, new Hold(reason, WHY), Optional.empty(), NOON);
        var request = server.takeRequest(30, TimeUnit.SECONDS);
        assertNotNull(request, "no Event was written");
        Event event = Serialization.unmarshal(request.getBody().readUtf8(), Event.class);
        assertEquals(reason.word(), event.getReason());
        assertEquals(reason.warning() ? "Warning" : "Normal", event.getType());
    }
}
