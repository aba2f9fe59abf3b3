package dev.siaga.operator;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.api.v1alpha1.FailoverPolicyStatus;
import dev.siaga.operator.Refusals.Whose;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.Ignore;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@EnableKubernetesMockClient(https = false)
class StatusApartTest {
    KubernetesClient client;

    private final Refusals refusals = new Refusals(new SimpleMeterRegistry());
    private final Desk desk = new Desk();
    private Steady reconciler;

    /** Answers a write when it is let, and takes it unless there is a refusal. */
    private static final class Desk implements StatusDesk<FailoverPolicy> {
        private final Semaphore answers = new Semaphore(0);
        private final Semaphore looks = new Semaphore(0);
        private final List<String> asked = new CopyOnWriteArrayList<>();
        private volatile Optional<KubernetesClientException> refusal = Optional.empty();
        private volatile FailoverPolicy stored = orders("present");

        @Override
        public Optional<FailoverPolicy> latest(FailoverPolicy resource) {
            looks.release();
            return Optional.of(stored);
        }

        @Override
        public void write(FailoverPolicy seen, FailoverPolicy patch) {
            asked.add(patch.getStatus().phase());
            answers.acquireUninterruptibly();
            refusal.ifPresent(e -> {
                throw e;
            });
            patch.setMetadata(seen.getMetadata());
            stored = patch;
        }
    }

    /** Reports a phase that follows from the one before. It is none of the operator's own. */
    @Ignore
    private final class Steady extends SteadyReconciler<FailoverPolicyStatus, FailoverPolicy> {
        private String phase = "Primary";

        Steady() {
            super(
                    refusals,
                    new AppliedCondition(new Announcer(client), client),
                    new Shape<>(FailoverPolicyStatus.class, FailoverPolicyStatus::conditions, FailoverPolicy::new),
                    Duration.ofMillis(500));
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
            String now = phase;
            return reportApart(policy, context, latest -> status(now, latest));
        }
    }

    @BeforeEach
    void begin() {
        reconciler = new Steady();
    }

    @Test
    void turnsGoOnWhileAStatusWaitsForItsAnswerAndTheNewestIsWrittenAfterIt() {
        turn("Primary");
        await().until(() -> desk.asked.equals(List.of("Primary")));
        turn("Waiting");
        turn("Promoting");
        turn("Standby");

        desk.answers.release(2);

        await().until(() -> "Standby".equals(desk.stored.getStatus().phase()));
        assertEquals(List.of("Primary", "Standby"), desk.asked);
        assertEquals("Primary", desk.stored.getStatus().lastHolder(), "it is made from what was written last");
    }

    @Test
    void aRefusedStatusIsToldAndNothingThrown() {
        desk.refusal = Optional.of(SteadyReconcilerTest.refusal(403, "nobody writes here"));
        desk.answers.release(2);

        turn("Primary");

        await().until(() -> desk.asked.size() == 2);
        assertEquals(
                List.of("its status: nobody writes here"),
                refusals.of(Whose.of(desk.stored)).stream().map(Refusal::text).toList());
    }

    @Test
    void whatATurnThrowsApartIsToldUntilOneComesToItsEnd() {
        desk.answers.release(3);
        reconciler.followApart(desk.stored, null, _ -> {
            throw SteadyReconcilerTest.refusal(403, "no evictions here");
        });
        await().until(() -> desk.stored.getStatus() != null);
        assertEquals(
                "its last reconciliation: no evictions here",
                desk.stored.getStatus().conditions().getFirst().getMessage());

        var well = status("Primary", new FailoverPolicy());
        reconciler.followApart(desk.stored, null, _ -> well);

        await().until(() -> "Primary".equals(desk.stored.getStatus().phase()));
        assertEquals("True", desk.stored.getStatus().conditions().getFirst().getStatus());
    }

    @Test
    void whatWasFoundOfADeletedPolicyIsNotWrittenToTheNextOfItsName() {
        desk.answers.release(2);
        reconciler.reportApart(orders("deleted"), null, latest -> status("Primary", latest));
        await().until(desk.looks::tryAcquire);

        turn("Standby");

        await().until(() -> desk.asked.contains("Standby"));
        assertEquals(List.of("Standby"), desk.asked);
    }

    private static FailoverPolicy orders(String uid) {
        FailoverPolicy policy = new FailoverPolicy();
        policy.getMetadata().setNamespace("shop");
        policy.getMetadata().setName("orders");
        policy.getMetadata().setUid(uid);
        return policy;
    }

    private void turn(String phase) {
        reconciler.phase = phase;
        assertTrue(reconciler.reconcile(desk.stored, null).isNoUpdate());
    }

    private FailoverPolicyStatus status(String phase, FailoverPolicy latest) {
        String before = latest.getStatus() == null ? "" : latest.getStatus().phase();
        return client.getKubernetesSerialization()
                .convertValue(
                        Map.of("phase", phase, "lastHolder", before, "conditions", List.<Condition>of()),
                        FailoverPolicyStatus.class);
    }
}
