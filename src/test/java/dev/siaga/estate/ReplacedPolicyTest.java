package dev.siaga.estate;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.operator.OperatorClock;
import dev.siaga.operator.Uids;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A policy is deleted and applied again while the registry is still busy with the first one. */
@EnableKubernetesMockClient(crud = true, https = false)
class ReplacedPolicyTest implements EstateFollower {
    KubernetesClient client;

    private final CompletableFuture<Boolean> mayGoOn = new CompletableFuture<>();
    private final AtomicInteger begun = new AtomicInteger();
    private final AtomicInteger ended = new AtomicInteger();
    private EstateRegistry estates;
    private FailoverPolicy first;
    private FailoverPolicy next;

    @Override
    public void follow(EstateKey estate) {
        begun.incrementAndGet();
        mayGoOn.join();
    }

    @Override
    public void leave(EstateKey estate, LocalCity city) {
        ended.incrementAndGet();
    }

    @BeforeEach
    void replace() {
        GivenEstate.cities().forEach(city -> client.resource(city).create());
        estates = new EstateRegistry(client, List.of(this), GivenShards.onlyDefault(), OperatorClock.SYSTEM, "jakarta");
        estates.start();
        first = client.resource(GivenEstate.policy()).create();
        await().until(() -> begun.get() == 1);
        client.resource(first).delete();
        next = client.resource(GivenEstate.policy()).create();
        await().until(() -> estates.policies().stream().anyMatch(known -> Uids.differ(known, first)));
    }

    @AfterEach
    void goOn() {
        mayGoOn.complete(true);
    }

    @Test
    void the_next_policy_waits_for_an_estate_of_its_own() {
        assertTrue(estates.knowsAnother(next));

        nextEstate();

        assertFalse(estates.knowsAnother(next));
        assertTrue(estates.knowsAnother(first));
        assertEquals(1, ended.get());
    }

    @Test
    void a_late_end_of_the_first_policy_leaves_that_estate_alone() {
        EstateState estate = nextEstate();

        estates.retire(GivenEstate.KEY, first.getMetadata().getUid());

        assertFalse(estate.stopped());
        assertSame(estate, estates.find(GivenEstate.KEY).orElseThrow());
    }

    private EstateState nextEstate() {
        goOn();
        await().until(() -> begun.get() == 2 && estates.find(GivenEstate.KEY).isPresent());
        return estates.find(GivenEstate.KEY).orElseThrow();
    }
}
