package dev.siaga.patroni;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.siaga.adapter.patroni.PatroniAccess.Credentials;
import dev.siaga.adapter.patroni.PatroniAnswer;
import dev.siaga.adapter.patroni.PatroniMember;
import dev.siaga.adapter.patroni.Upkeep;
import dev.siaga.city.EstatePods;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.GivenEstate;
import dev.siaga.operator.TurnedClock;
import dev.siaga.rules.failover.model.Observation;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A Patroni with a password, and what of it stands in the Secret that the CityCluster names. */
@EnableKubernetesMockClient(crud = true, https = false)
class WriteAccessCheckTest {
    private static final Upkeep NEEDED =
            new Upkeep(JsonNodeFactory.instance.objectNode().put("slots", "for the others"));
    private static final String REFUSED = "Patroni refuses changes by Siaga (HTTP 401): ";

    KubernetesClient client;

    private final TurnedClock clock = new TurnedClock();
    private EstatePods pods;
    private PatroniMembers members;
    private WriteAccessCheck trial;
    private Optional<String> password = Optional.of("right");
    private boolean allowed = true;
    private boolean answers = true;
    private String forbidden = "Access is denied";
    private Optional<Upkeep> lacking = Optional.empty();
    private final List<Upkeep> changes = new ArrayList<>();

    @BeforeEach
    void oneMember() {
        client.resource(new PodBuilder()
                        .withNewMetadata()
                        .withName("orders-db-0")
                        .withNamespace("orders")
                        .addToLabels("cluster-name", "orders-db")
                        .endMetadata()
                        .withNewStatus()
                        .withPodIP("10.10.1.2")
                        .endStatus()
                        .build())
                .create();
        pods = new EstatePods(client);
        members = new PatroniMembers(client, pods);
        trial = new WriteAccessCheck(
                (_, member) -> patroni(member),
                (_, patch) -> new PatroniAnswer.Answered<>(changes.add(patch)),
                members,
                new OperatorResource(client, new PatroniAnnotations(client), members));
        pods.watch("orders");
    }

    @AfterEach
    void end() {
        pods.forget("orders");
    }

    @Test
    void aPatroniThatTakesChangesIsAskedAgainInHalfAMinute() {
        secret("right");
        EstateState estate = estate("rest");

        assertTrue(trial.due(estate));
        trial.attempt(estate);

        assertEquals(Optional.empty(), estate.health().locked());
        assertFalse(trial.due(estate));
        clock.passes(WriteAccessCheck.EVERY);
        assertTrue(trial.due(estate));
        estate.stop();
        assertFalse(trial.due(estate), "of an estate that is let go");
    }

    @Test
    void aWrongPasswordIsNamedUntilItIsPutRight() {
        secret("wrong");
        EstateState estate = tried("rest");

        assertEquals(
                Optional.of(
                        REFUSED + "put the username and password of its restapi.authentication into the Secret rest"),
                estate.unsound());
        clock.passes(WriteAccessCheck.AGAIN);
        assertTrue(trial.due(estate));
        secret("right");
        trial.attempt(estate);
        assertEquals(Optional.empty(), estate.health().locked());
    }

    @Test
    void aPasswordThatWasChangedEverywhereIsReadAnewAndNothingIsSaid() {
        secret("right");
        EstateState estate = tried("rest");

        secret("newer");
        password = Optional.of("newer");
        trial.attempt(estate);

        assertEquals(Optional.empty(), estate.health().locked());
    }

    @Test
    void whereNoSecretIsNamedOrThereThatIsSaid() {
        EstateState bare = tried(null);
        EstateState named = tried("rest");

        assertEquals(
                Optional.of(
                        REFUSED
                                + "name a Secret with the username and password of its restapi.authentication in the CityCluster's patroni.credentialsSecret"),
                bare.health().locked());
        assertEquals(
                Optional.of(REFUSED + "there is no Secret rest in this namespace: create it, or name another"),
                named.health().locked());
    }

    @Test
    void anAllowlistWithoutTheOperatorIsNamed() {
        secret("right");
        allowed = false;
        EstateState estate = tried("rest");

        assertEquals(
                Optional.of(
                        "Patroni refuses changes by Siaga (HTTP 403): add the operator's addresses to its restapi.allowlist"),
                estate.health().locked());
    }

    @Test
    void aMissingClientCertificateIsNamed() {
        secret("right");
        allowed = false;
        forbidden = "client certificate required";
        EstateState estate = tried("rest");

        assertEquals(
                Optional.of(
                        "Patroni wants to see a client certificate of Siaga (its restapi.verify_client): name a Secret with ca.crt, tls.crt and tls.key in the CityCluster's patroni.caSecret"),
                estate.health().locked());
    }

    @Test
    void whatTheConfigurationLacksIsPutRight() {
        secret("right");
        lacking = Optional.of(NEEDED);
        tried("rest");

        assertEquals(List.of(NEEDED), changes);
    }

    @Test
    void silenceSaysNothingNewAndIsFollowedByAnotherTrialSoon() {
        secret("wrong");
        answers = false;
        EstateState estate = tried("rest");
        assertEquals(Optional.empty(), estate.health().locked());
        clock.passes(WriteAccessCheck.AGAIN);
        assertTrue(trial.due(estate));

        answers = true;
        trial.attempt(estate);
        answers = false;
        trial.attempt(estate);
        assertTrue(estate.health().locked().isPresent(), "what was refused stays refused");
    }

    @Test
    void aSecretThatIsGoneWhileWhatItHeldStillWorksMakesTheCityWeaker() {
        secret("right");
        EstateState estate = tried("rest");
        client.secrets().inNamespace("orders").delete();
        members.readAnew(estate.local());

        trial.attempt(estate);

        assertEquals(Optional.empty(), estate.health().locked());
        assertEquals(
                List.of("there is no Secret rest in this namespace: create it, or name another"),
                estate.health().standing().degraded());
        secret("right");
        members.readAnew(estate.local());
        trial.attempt(estate);
        assertEquals(List.of(), estate.health().standing().degraded());
    }

    private EstateState estate(String credentialsSecret) {
        EstateState estate = GivenEstate.locked(credentialsSecret, clock);
        await().until(() -> !members.reachable(estate).isEmpty());
        assertFalse(trial.due(estate), "nobody knows yet who answers at that address");
        estate.observed(new Observation.Observed(clock.now(), List.of(), Optional.empty(), Duration.ZERO));
        return estate;
    }

    private EstateState tried(String credentialsSecret) {
        EstateState estate = estate(credentialsSecret);
        trial.attempt(estate);
        return estate;
    }

    private PatroniAnswer<Optional<Upkeep>> patroni(PatroniMember member) {
        Optional<String> shown = member.access().credentials().map(Credentials::password);
        if (!answers) {
            return new PatroniAnswer.Unreachable<>("connection refused", false);
        }
        if (!allowed) {
            return new PatroniAnswer.Refused<>(403, forbidden);
        }
        return shown.equals(password)
                ? new PatroniAnswer.Answered<>(lacking)
                : new PatroniAnswer.Refused<>(401, "not authenticated");
    }

    private void secret(String text) {
        client.resource(new SecretBuilder()
                        .withNewMetadata()
                        .withName("rest")
                        .withNamespace("orders")
                        .endMetadata()
                        .withData(Map.of("username", base64("siaga"), "password", base64(text)))
                        .build())
                .createOr(stored -> stored.update());
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes());
    }
}
