package dev.siaga.primacy;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.api.v1alpha1.FailoverPolicyStatus;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateRegistry;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.GivenEstate;
import dev.siaga.estate.GivenShards;
import dev.siaga.operator.Announcer;
import dev.siaga.operator.AppliedCondition;
import dev.siaga.operator.OperatorClock;
import dev.siaga.operator.Refusals;
import dev.siaga.operator.StatusDesk;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.Ignore;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

@EnableKubernetesMockClient(https = false)
class NextPolicyTest implements StatusDesk<FailoverPolicy> {
    KubernetesClient client;

    private final CompletableFuture<FailoverPolicyStatus> written = new CompletableFuture<>();

    @Test
    void it_is_told_why_it_waits_and_nothing_of_the_deleted_policys_estate() {
        FailoverPolicy next = GivenEstate.policy();
        next.getMetadata().setUid("next");

        new AtThisDesk(new AppliedCondition(new Announcer(client), client)).reconcile(next, null);

        await().until(written::isDone);
        String why = written.join().conditions().getFirst().getMessage();
        assertTrue(why.startsWith("the operator still keeps a deleted policy of this name"), why);
    }

    @Override
    public Optional<FailoverPolicy> latest(FailoverPolicy resource) {
        return Optional.of(resource);
    }

    @Override
    public void write(FailoverPolicy seen, FailoverPolicy patch) {
        written.complete(patch.getStatus());
    }

    /** It has nothing to act with. */
    @Ignore
    private final class AtThisDesk extends FailoverPolicyReconciler {
        AtThisDesk(AppliedCondition applied) {
            super(
                    new Behind(),
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    new Refusals(new SimpleMeterRegistry()),
                    applied);
        }

        @Override
        protected StatusDesk<FailoverPolicy> desk(Context<FailoverPolicy> context) {
            return NextPolicyTest.this;
        }
    }

    private static final class Behind extends EstateRegistry {
        Behind() {
            super(null, List.of(), GivenShards.onlyDefault(), OperatorClock.SYSTEM, "jakarta");
        }

        @Override
        public boolean knowsAnother(FailoverPolicy policy) {
            return true;
        }

        @Override
        public Optional<EstateState> find(EstateKey key) {
            throw new AssertionError("that is the deleted policy's estate");
        }
    }
}
