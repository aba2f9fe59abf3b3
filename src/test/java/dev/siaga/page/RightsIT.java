package dev.siaga.page;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.siaga.lab.SingleCity;
import dev.siaga.page.PageAccess.Allowed;
import dev.siaga.page.PageAccess.Entry;
import dev.siaga.page.Pages.Outcome;
import dev.siaga.page.PanicDesk.Result;
import dev.siaga.page.Reviews.Review;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A team with rights in one namespace, in a cluster with many estates, as a real API server judges it. */
class RightsIT {
    private static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final Source.Address OFFICE = new Source.Address("10.0.0.7", "10.0.0.7 ");
    private static final List<String> NAMESPACES =
            IntStream.rangeClosed(1, 100).mapToObj(team -> "team-" + team).toList();
    private static final String OWN = NAMESPACES.getLast();
    private static final Allowed ONLY_ITS_OWN = new Allowed(List.of(OWN), true);

    @TempDir
    private static Path folder;

    private static SingleCity city;
    private static KubernetesClient client;
    private static String token;

    private final Reviews reviews = new Reviews(client);
    private final PageAccess access = new PageAccess(new PageSettings(true, false, 100), reviews, null);

    @BeforeAll
    static void start() throws IOException {
        city = SingleCity.start(folder);
        city.applyManifests("crds/incidents.siaga.dev-v1.yml");
        String team = """
                kind: Namespace
                apiVersion: v1
                metadata: {name: OWN}
                ---
                kind: ServiceAccount
                apiVersion: v1
                metadata: {name: support, namespace: OWN}
                ---
                kind: Role
                apiVersion: rbac.authorization.k8s.io/v1
                metadata: {name: support, namespace: OWN}
                rules: [{apiGroups: [siaga.dev], resources: [failoverpolicies, incidents], verbs: [get, create]}]
                ---
                kind: RoleBinding
                apiVersion: rbac.authorization.k8s.io/v1
                metadata: {name: support, namespace: OWN}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: support}
                subjects: [{kind: ServiceAccount, name: support}]
                """;
        city.client().resourceList(team.replace("OWN", OWN)).serverSideApply();
        token = city.serviceAccountToken(OWN, "support");
        // As the operator's, which repeats what isn't answered.
        Config config = Config.fromKubeconfig(Files.readString(city.kubeconfig()));
        config.setRequestTimeout(8_000);
        client = new KubernetesClientBuilder().withConfig(config).build();
        await().atMost(SOON).ignoreExceptions().until(() -> {
            var asked = new Reviews(client);
            var user = assertInstanceOf(Review.Valid.class, asked.whose(token, OFFICE, NOON));
            return incidents().isEmpty()
                    && asked.may(user.user(), "get", "failoverpolicies", NOON)
                            .apply(OWN)
                            .orElse(false);
        });
    }

    @AfterAll
    static void stop() {
        client.close();
        city.close();
    }

    @Test
    void the_last_of_a_hundred_namespaces_is_seen_at_the_first_visit_and_has_the_button() {
        Entry.Granted visitor = visitor(NOON);

        assertEquals(ONLY_ITS_OWN, access.sees(visitor, NAMESPACES, NOON));
        assertEquals(ONLY_ITS_OWN, access.declares(visitor, NAMESPACES, NOON));
    }

    @Test
    void a_silent_api_server_is_waited_for_once_and_its_silence_is_no_refusal() {
        Entry.Granted visitor = visitor(NOON);
        assertEquals(ONLY_ITS_OWN, access.sees(visitor, NAMESPACES, NOON));
        Instant later = NOON.plus(Duration.ofMinutes(2));

        city.freezeApi();
        try {
            assertTimeoutPreemptively(Duration.ofSeconds(60), () -> {
                assertEquals(ONLY_ITS_OWN, access.sees(visitor(later), NAMESPACES, later));
                assertEquals(new Allowed(List.of(), false), access.declares(visitor, NAMESPACES, later));
            });
        } finally {
            city.thawApi();
        }

        assertEquals(ONLY_ITS_OWN, access.declares(visitor, NAMESPACES, later.plusSeconds(10)));
    }

    @Test
    void only_incidents_that_were_declared_count_as_too_many() {
        var desk = new PanicDesk(client);
        for (int tried = 0; tried < 4; tried++) {
            assertEquals(
                    new Result.Refused(Outcome.FAILED), desk.declare("dewi", report("no-such-namespace", "a"), NOON));
        }
        for (String nonce : List.of("a", "a", "b", "c", "c")) {
            assertInstanceOf(Result.Declared.class, desk.declare("dewi", report(OWN, nonce), NOON), nonce);
        }

        assertEquals(new Result.Refused(Outcome.OFTEN), desk.declare("dewi", report(OWN, "d"), NOON));
        assertEquals(3, incidents().size());
        assertEquals(
                "a".repeat(198) + "…",
                incidents().getFirst().<String>get("spec", "title").substring(1),
                "no half of an emoji");
    }

    private static PanicForm report(String namespace, String nonce) {
        return new PanicForm(namespace, nonce + "a".repeat(198) + "🔥", "SEV2", nonce);
    }

    private static List<GenericKubernetesResource> incidents() {
        return client.genericKubernetesResources("siaga.dev/v1alpha1", "Incident")
                .inNamespace(OWN)
                .list()
                .getItems();
    }

    private Entry.Granted visitor(Instant now) {
        return new Entry.Granted(Optional.of(assertInstanceOf(Review.Valid.class, reviews.whose(token, OFFICE, now))
                .user()));
    }
}
