package dev.siaga.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.api.v1alpha1.FailoverPolicyStatus;
import dev.siaga.operator.Refusals.Whose;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.Ignore;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@EnableKubernetesMockClient(https = false)
class SteadyReconcilerTest {
    private static final Duration AGAIN = Duration.ofMillis(500);

    KubernetesClient client;

    private final FailoverPolicy policy = new FailoverPolicy();
    private long now = 0;
    private Refusals refusals;
    private Steady reconciler;
    private final Desk desk = new Desk();

    private static final class Desk implements StatusDesk<FailoverPolicy> {
        private int asked;
        private boolean refuses;

        @Override
        public Optional<FailoverPolicy> latest(FailoverPolicy resource) {
            return Optional.of(resource);
        }

        @Override
        public void write(FailoverPolicy seen, FailoverPolicy patch) {
            asked++;
            if (refuses) {
                throw refusal(403, "nobody writes here");
            }
            seen.setStatus(patch.getStatus());
        }
    }

    /** Reports a phase, or throws. It is none of the operator's own. */
    @Ignore
    private final class Steady extends SteadyReconciler<FailoverPolicyStatus, FailoverPolicy> {
        private Supplier<FailoverPolicyStatus> turn = () -> null;

        Steady(Refusals refusals, AppliedCondition applied) {
            super(
                    refusals,
                    applied,
                    new Shape<>(FailoverPolicyStatus.class, FailoverPolicyStatus::conditions, FailoverPolicy::new),
                    AGAIN);
        }

        @Override
        protected StatusDesk<FailoverPolicy> desk(Context<FailoverPolicy> context) {
            return desk;
        }

        @Override
        protected boolean isResponsible(String namespace) {
            return true;
        }

        @Override
        public UpdateControl<FailoverPolicy> follow(FailoverPolicy policy, Context<FailoverPolicy> context) {
            return report(policy, turn.get());
        }
    }

    @BeforeEach
    void begin() {
        policy.getMetadata().setNamespace("shop");
        policy.getMetadata().setName("orders");
        refusals = new Refusals(new SimpleMeterRegistry(), () -> now);
        reconciler = new Steady(refusals, new AppliedCondition(new Announcer(client), client));
        reconciler.turn = () -> status("Primary");
    }

    @Test
    void nothingIsSaidWhereNothingWasEverRefused() {
        turn();

        assertEquals(Optional.empty(), applied());
    }

    @Test
    void aRefusedServiceIsToldBesideTheStatusAndSoIsItsEnd() {
        refusals.refused(Whose.of(policy), "Service orders-rw", refusal(403, "no Services here"));

        turn();

        assertEquals("Primary", policy.getStatus().phase());
        assertEquals(Optional.of("False Refused Service orders-rw: no Services here"), applied());
        turn();
        assertEquals(1, desk.asked, "a status that says nothing new isn't written");

        refusals.taken(Whose.of(policy), "Service orders-rw");
        turn();

        assertEquals(Optional.of("True Written all that Siaga does for it is taken"), applied());
    }

    @Test
    void whatATurnThrowsIsToldAndTheNextTurnComesSoon() {
        turn();
        reconciler.turn = () -> {
            throw refusal(422, "Lease orders-primacy is invalid");
        };

        ErrorStatusUpdateControl<FailoverPolicy> told = fail();

        assertEquals(Optional.of(AGAIN.toMillis()), told.getScheduleDelay());
        assertTrue(told.isNoRetry(), "the framework counts no tries, and so never gives up");
        assertEquals(Optional.empty(), told.getResource(), "the framework would write by name alone");
        assertEquals("Primary", policy.getStatus().phase(), "what was known stays");
        assertEquals(Optional.of("False Refused its last reconciliation: Lease orders-primacy is invalid"), applied());
        fail();
        assertEquals(2, desk.asked, "the same isn't written twice");

        reconciler.turn = () -> status("Primary");
        turn();
        assertEquals(Optional.of("True Written all that Siaga does for it is taken"), applied());
    }

    @Test
    void anErrorEndsOneTurnOnly() {
        reconciler.turn = () -> {
            throw new StackOverflowError();
        };

        assertEquals(Optional.of(AGAIN.toMillis()), fail().getScheduleDelay());
    }

    @Test
    void aRefusedStatusIsSentAgainEveryFewSecondsWhileTheTurnsGoOn() {
        desk.refuses = true;
        assertEquals(
                Optional.of(AGAIN.toMillis()),
                reconciler.reconcile(policy, null).getScheduleDelay());
        desk.refuses = false;

        turn();

        assertNull(policy.getStatus());
        assertEquals(
                List.of("its status: nobody writes here"),
                refusals.of(Whose.of(policy)).stream().map(Refusal::text).toList());

        now += Duration.ofSeconds(5).toNanos();
        turn();
        assertEquals("Primary", policy.getStatus().phase());
        assertEquals(List.of(), refusals.of(Whose.of(policy)));
    }

    @Test
    void everyResourceIsLookedAtAgainWithinAMinute() {
        assertEquals(Optional.of(60_000L), reconciler.reconcile(policy, null).getScheduleDelay());
    }

    private ErrorStatusUpdateControl<FailoverPolicy> fail() {
        try {
            reconciler.reconcile(policy, null);
        } catch (RuntimeException e) {
            return reconciler.updateErrorStatus(policy, null, e);
        }
        throw new AssertionError("nothing was thrown");
    }

    private void turn() {
        assertTrue(reconciler.reconcile(policy, null).isNoUpdate(), "the framework would write by name alone");
    }

    private Optional<String> applied() {
        return Optional.ofNullable(policy.getStatus().conditions()).orElse(List.of()).stream()
                .filter(c -> c.getType().equals("Applied"))
                .map(SteadyReconcilerTest::words)
                .findFirst();
    }

    private static String words(Condition condition) {
        return condition.getStatus() + " " + condition.getReason() + " " + condition.getMessage();
    }

    private FailoverPolicyStatus status(String phase) {
        return client.getKubernetesSerialization()
                .convertValue(Map.of("phase", phase, "conditions", List.of()), FailoverPolicyStatus.class);
    }

    static KubernetesClientException refusal(int code, String message) {
        return new KubernetesClientException(
                "Failure executing: PATCH",
                code,
                new StatusBuilder().withCode(code).withMessage(message).build());
    }
}
