package dev.siaga.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.operator.Refusals.Whose;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quarkus.runtime.ShutdownEvent;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RefusalsTest {
    private static final Whose ORDERS = new Whose("FailoverPolicy", "shop", "orders");
    private static final String HOUSE_RULE =
            "services \"orders-rw\" is forbidden: ValidatingAdmissionPolicy 'house' denied request: no Services here";

    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private long now = 0;
    private final Refusals refusals = new Refusals(registry, () -> now);

    @Test
    void whatIsRefusedHoldsUpNothingThatComesAfterIt() {
        List<String> done = new ArrayList<>();

        boolean service = refusals.guard(ORDERS, "Service orders-rw", () -> answer(403, HOUSE_RULE));
        boolean slice = refusals.guard(ORDERS, "EndpointSlice orders-rw", () -> done.add("slice"));

        assertFalse(service);
        assertTrue(slice);
        assertEquals(List.of("slice"), done);
        assertEquals(List.of("Service orders-rw: " + HOUSE_RULE), told());
    }

    @Test
    void aStepAnswersWhatItFoundAndFindingNothingIsNoRefusal() {
        String what = "PodDisruptionBudget orders";

        assertEquals(Optional.empty(), refusals.answerOf(ORDERS, what, () -> {
            answer(403, "exceeded quota");
            return Optional.of("budget");
        }));
        assertEquals(List.of(what + ": exceeded quota"), told());

        assertEquals(Optional.empty(), refusals.answerOf(ORDERS, what, Optional::empty));
        assertEquals(List.of(), told());

        assertEquals(Optional.of("budget"), refusals.answerOf(ORDERS, what, () -> Optional.of("budget")));
    }

    @Test
    void itIsToldUntilItIsTaken() {
        refusals.guard(ORDERS, "Service orders-rw", () -> answer(422, "spec.ports: Invalid value"));
        refusals.guard(ORDERS, "Service orders-ro", () -> answer(403, "exceeded quota"));
        assertEquals(
                2, registry.get("siaga.refusals").tag("name", "orders").gauge().value());

        refusals.guard(ORDERS, "Service orders-rw", () -> {});

        assertEquals(List.of("Service orders-ro: exceeded quota"), told());
        refusals.taken(ORDERS, "Service orders-ro");
        assertEquals(List.of(), told());
        assertTrue(registry.find("siaga.refusals").gauges().isEmpty());
    }

    @Test
    void whatMayPassByItselfIsToldOnceItLasts() {
        for (int code : List.of(0, 404, 409, 429, 500, 503)) {
            refusals.guard(ORDERS, "code " + code, () -> answer(code, "try again"));
        }
        assertEquals(List.of(), told());

        after(Duration.ofSeconds(11));
        assertEquals(List.of(), told(), "nobody has tried again since");
        refusals.guard(ORDERS, "code 500", () -> answer(500, "failed calling webhook"));

        assertEquals(List.of("code 500: failed calling webhook"), told());
    }

    @Test
    void ofAnApiServerThatDoesNotAnswerItIsToldWhy() {
        var failure = new KubernetesClientException(
                "An error has occurred.", new IOException(new ConnectException("Connection refused")));

        assertEquals(
                "its Events: no answer from the API server: Connection refused",
                refusals.refused(ORDERS, "its Events", failure).text());
    }

    @Test
    void whatNobodyTriesAnyMoreIsForgotten() {
        refusals.guard(ORDERS, "Service orders-rw", () -> answer(403, HOUSE_RULE));
        after(Duration.ofSeconds(100));
        assertEquals(1, told().size());

        after(Duration.ofSeconds(30));

        assertEquals(List.of(), told());
    }

    @Test
    void aFaultOfOurOwnIsToldAsWell() {
        refusals.guard(ORDERS, "the decision", () -> {
            throw new IllegalStateException("no such city");
        });

        assertEquals(List.of("the decision: java.lang.IllegalStateException: no such city"), told());
    }

    @Test
    void whatFailsWhileTheOperatorEndsIsNotTold() {
        refusals.stop(new ShutdownEvent());

        assertFalse(refusals.guard(ORDERS, "the decision", () -> {
            throw new IllegalStateException("Client is closed");
        }));

        assertEquals(List.of(), told());
    }

    @Test
    void whoTriesAgainByItselfHearsOfIt() {
        assertThrows(
                KubernetesClientException.class,
                () -> refusals.pass(Whose.all("shop"), "the Incident", () -> answer(403, "exceeded quota")));

        assertEquals(1, refusals.of(Whose.all("shop")).size());
        refusals.pass(Whose.all("shop"), "the Incident", () -> {});
        assertEquals(List.of(), refusals.of(Whose.all("shop")));
    }

    @Test
    void theMetricOfADeletedResourceGoesThoughNobodyAsksForIt() {
        refusals.guard(ORDERS, "Service orders-rw", () -> answer(403, HOUSE_RULE));
        after(Duration.ofMinutes(3));

        refusals.forgetOld();

        assertTrue(registry.find("siaga.refusals").gauges().isEmpty());
    }

    private List<String> told() {
        return refusals.of(ORDERS).stream().map(Refusal::text).toList();
    }

    private void after(Duration time) {
        now += time.toNanos();
    }

    private static void answer(int code, String message) {
        throw new KubernetesClientException(
                "Failure executing: PATCH",
                code,
                new StatusBuilder().withCode(code).withMessage(message).build());
    }
}
