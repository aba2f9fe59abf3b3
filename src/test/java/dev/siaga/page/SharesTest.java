package dev.siaga.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.page.Reviews.Review;
import dev.siaga.page.Source.Address;
import io.fabric8.kubernetes.api.model.authentication.UserInfoBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Against an API server that knows Dewi's token, and nobody else's. */
@EnableKubernetesMockClient(https = false)
class SharesTest {
    private static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");
    private static final Address STRANGER = new Address("10.0.0.9", "10.0.0.9 ");
    private static final Address DEWI = new Address("10.0.0.7", "10.0.0.7 ");

    KubernetesMockServer server;
    KubernetesClient client;

    private Reviews reviews;

    @BeforeEach
    void serve() {
        server.expect()
                .post()
                .withPath("/apis/authentication.k8s.io/v1/tokenreviews")
                .andReply(201, request -> request.getBody().readUtf8().contains("dewis") ? """
                        {"kind": "TokenReview", "apiVersion": "authentication.k8s.io/v1", "status": {"authenticated": true,
                          "audiences": ["siaga-page"], "user": {"username": "dewi"}}}""" : """
                        {"kind": "TokenReview", "apiVersion": "authentication.k8s.io/v1", "status": {"authenticated": false}}""")
                .always();
        server.expect()
                .post()
                .withPath("/apis/authorization.k8s.io/v1/subjectaccessreviews")
                .andReturn(201, """
                        {"kind": "SubjectAccessReview", "apiVersion": "authorization.k8s.io/v1", "status": {"allowed": true}}""")
                .always();
        reviews = new Reviews(client);
    }

    @Test
    void tokens_that_nobody_knows_lock_nobody_out() {
        for (int junk = 0; junk < 40; junk++) {
            reviews.whose("junk-" + junk, STRANGER, NOON);
        }

        assertInstanceOf(Review.Unanswered.class, reviews.whose("junk", STRANGER, NOON));
        var dewi = assertInstanceOf(Review.Valid.class, reviews.whose("dewis", DEWI, NOON));
        assertEquals(
                Optional.of(true),
                reviews.may(dewi.user(), "create", "incidents", NOON).apply("orders"));
    }

    @Test
    void a_token_with_other_scopes_is_judged_by_itself_and_a_second_one_of_the_same_kind_is_not() {
        may(Map.of("authentication.kubernetes.io/credential-id", List.of("JTI=1")));
        int asked = server.getRequestCount();

        may(Map.of("authentication.kubernetes.io/credential-id", List.of("JTI=2")));
        assertEquals(asked, server.getRequestCount());

        may(Map.of("scopes.authorization.openshift.io", List.of("user:info")));
        assertEquals(asked + 1, server.getRequestCount());
    }

    private void may(Map<String, List<String>> extra) {
        var user = new UserInfoBuilder().withUsername("dewi").withExtra(extra).build();
        assertEquals(
                Optional.of(true),
                reviews.may(user, "create", "incidents", NOON).apply("orders"));
    }

    @Test
    void behind_one_proxy_each_client_has_a_share() {
        for (int junk = 0; junk < 10; junk++) {
            reviews.whose("junk-" + junk, new Address("10.0.0.1", "10.0.0.1 192.0.2.9"), NOON);
        }

        assertInstanceOf(
                Review.Valid.class, reviews.whose("dewis", new Address("10.0.0.1", "10.0.0.1 192.0.2.7"), NOON));
    }

    @Test
    void one_user_leaves_live_streams_to_others_whatever_tokens_they_have() {
        var streams = new Streams();
        int taken = 0;
        while (streams.room("user dewi", 100)) {
            streams.begin("user dewi");
            taken++;
        }

        assertEquals(10, taken);
        assertTrue(streams.room("user budi", 100));
        streams.end("user dewi");
        assertTrue(streams.room("user dewi", 100));
    }

    @Test
    void all_streams_together_stay_within_what_is_set() {
        var streams = new Streams();
        for (int user = 0; user < 3; user++) {
            streams.begin("user " + user);
        }

        assertFalse(streams.room("user dewi", 3));
    }
}
