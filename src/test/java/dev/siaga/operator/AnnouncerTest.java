package dev.siaga.operator;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.operator.Refusals.Whose;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

@EnableKubernetesMockClient(https = false)
class AnnouncerTest {
    private static final String EVENTS = "/api/v1/namespaces/shop/events";

    KubernetesClient client;
    KubernetesMockServer server;

    private final Refusals refusals = new Refusals(new SimpleMeterRegistry());

    @Test
    void anEventWhoseAnswerGotLostIsKeptOnce() throws InterruptedException {
        server.expect().post().withPath(EVENTS).andReturn(504, "").once();
        server.expect().post().withPath(EVENTS).andReturn(409, "").always();
        FailoverPolicy policy = policy("orders");

        announcer().warning(policy, "Fencing", "the permit has expired");

        String name = nameSent();
        assertNotNull(name);
        assertEquals(name, nameSent());
        await().until(() -> !refusals.refusedWithin(Whose.of(policy), Announcer.ITS_EVENTS, Duration.ofHours(1)));
    }

    @Test
    void eachEventHasAValidNameOfItsOwnHoweverLongThatOfItsResourceIs() throws InterruptedException {
        server.expect().post().withPath(EVENTS).andReturn(201, new Event()).always();
        FailoverPolicy policy = policy("a-".repeat(126) + "a");
        Announcer announcer = announcer();

        announcer.normal(policy, "Serving", "this city is primary");
        announcer.normal(policy, "Serving", "this city is primary");

        String name = nameSent();
        assertTrue(name.length() <= 253 && name.matches("(a-)+a\\.[0-9a-f]+"), name);
        assertNotEquals(name, nameSent());
    }

    @Test
    void anEventIsGivenUpWhenItsNamespaceIsBeingDeletedOrGone() throws InterruptedException {
        Status ending = new StatusBuilder()
                .withCode(403)
                .withNewDetails()
                .addNewCause("metadata.namespace", "namespace shop is being terminated", "NamespaceTerminating")
                .endDetails()
                .build();
        server.expect().post().withPath(EVENTS).andReturn(403, ending).once();
        server.expect().post().withPath(EVENTS).andReturn(404, "").once();
        FailoverPolicy policy = policy("orders");
        Announcer announcer = announcer();

        announcer.warning(policy, "Fencing", "the permit has expired");
        announcer.warning(policy, "Fencing", "the permit has expired");

        assertNotEquals(nameSent(), nameSent());
        assertNull(server.takeRequest(1, SECONDS));
        assertEquals(List.of(), refusals.of(Whose.of(policy)));
    }

    @Test
    void allEventsThatOneRuleRefusesAreOneRefusal() {
        server.expect()
                .post()
                .withPath(EVENTS)
                .andReply(
                        403,
                        request -> new StatusBuilder()
                                .withCode(403)
                                .withMessage("events \"%s\" is forbidden: exceeded quota"
                                        .formatted(nameIn(request.getUtf8Body())))
                                .build())
                .once();
        server.expect().post().withPath(EVENTS).andReturn(404, "").always();
        FailoverPolicy policy = policy("orders");

        announcer().warning(policy, "Fencing", "the permit has expired");

        await().untilAsserted(() -> assertEquals(
                List.of(new Refusal(Announcer.ITS_EVENTS, "events is forbidden: exceeded quota", true)),
                refusals.of(Whose.of(policy))));
    }

    private Announcer announcer() {
        return new Announcer(client, Optional.of(refusals), Duration.ofMillis(10));
    }

    private String nameSent() throws InterruptedException {
        return nameIn(server.takeRequest(30, SECONDS).getUtf8Body());
    }

    private static String nameIn(String event) {
        return Serialization.unmarshal(event, Event.class).getMetadata().getName();
    }

    private static FailoverPolicy policy(String name) {
        FailoverPolicy policy = new FailoverPolicy();
        policy.getMetadata().setNamespace("shop");
        policy.getMetadata().setName(name);
        return policy;
    }
}
