package dev.siaga.page;

import dev.siaga.operator.AtOnce;
import io.fabric8.kubernetes.api.model.authentication.TokenReview;
import io.fabric8.kubernetes.api.model.authentication.TokenReviewBuilder;
import io.fabric8.kubernetes.api.model.authentication.TokenReviewStatus;
import io.fabric8.kubernetes.api.model.authentication.UserInfo;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/**
 * Asks the city's API server whose token this is, and what that user may do. A token made for {@link #AUDIENCE} alone opens this page and nothing
 * else; one for the API server does as well. Who comes with tokens that nobody knows can't make the operator ask without end.
 */
@Singleton
class Reviews {
    static final String AUDIENCE = "siaga-page";
    private static final Logger LOG = Logger.getLogger(Reviews.class);
    private static final int LONGEST_TOKEN = 8192;
    private static final int MOST_TOKENS = 2_000;
    /** A user may need one for each namespace. */
    private static final int MOST_RIGHTS = 10_000;
    /** Longer than a question waits. So a view waits once for a silent API server, not once for each namespace. */
    private static final Duration LEFT_ALONE = Duration.ofSeconds(10);
    /** Differs between two tokens of a user who has the same rights with both. */
    private static final String TOKEN_ID = "authentication.kubernetes.io/credential-id";

    private final AtOnce api;
    private final Verdicts<Optional<UserInfo>> users = new Verdicts<>(MOST_TOKENS);
    /** Apart, so that tokens that nobody knows push out none that is known. */
    private final Verdicts<Optional<UserInfo>> strangers = new Verdicts<>(MOST_TOKENS);

    private final Verdicts<Boolean> rights = new Verdicts<>(MOST_RIGHTS);
    private final QuestionShares shares = new QuestionShares();
    private volatile Instant silentUntil = Instant.MIN;

    Reviews(KubernetesClient client) {
        this.api = new AtOnce(client);
    }

    /** Whose token it is. */
    sealed interface Review {
        record Valid(UserInfo user) implements Review {}

        record Invalid() implements Review {}

        /** The API server doesn't say. */
        record Unanswered() implements Review {}
    }

    Review whose(String token, Source.Address from, Instant now) {
        if (token.isEmpty() || token.length() > LONGEST_TOKEN) {
            return new Review.Invalid();
        }
        String print = Token.fingerprint(token);
        Supplier<Optional<Optional<UserInfo>>> asked = () -> within(shares.token(from, now), () -> review(token));
        Optional<Optional<UserInfo>> whose;
        if (users.knows(print)) {
            whose = users.of(print, now, () -> unlessSilent(now, asked));
        } else {
            // A token that holds up an authenticator must not stop the questions of everybody else.
            whose = strangers.of(print, now, () -> answer(asked, () -> {}));
            whose.filter(Optional::isPresent).ifPresent(user -> users.learn(print, user, now));
        }
        return whose.map(user -> user.<Review>map(Review.Valid::new).orElseGet(Review.Invalid::new))
                .orElseGet(Review.Unanswered::new);
    }

    /** Tells whether the user may, in one namespace or, where that is empty, in all. Empty while nobody can tell. */
    Function<String, Optional<Boolean>> may(UserInfo user, String verb, String resource, Instant now) {
        String right = Token.fingerprint(String.join("\n", identity(user), verb, resource));
        return namespace -> {
            Supplier<Optional<Boolean>> asked =
                    () -> within(shares.user(user.getUsername(), now), () -> access(user, verb, resource, namespace));
            return rights.of(right + " " + namespace, now, () -> unlessSilent(now, asked));
        };
    }

    private static <V> Optional<V> within(boolean share, Supplier<V> question) {
        return share ? Optional.of(question.get()) : Optional.empty();
    }

    /** All that an authorizer judges by. A token's scopes, as OpenShift has them, are among the extras. */
    private static String identity(UserInfo user) {
        var extra = new TreeMap<>(user.getExtra());
        extra.remove(TOKEN_ID);
        return String.join("\n", user.getUsername(), user.getUid(), String.valueOf(user.getGroups()), extra.toString());
    }

    private <V> Optional<V> unlessSilent(Instant now, Supplier<Optional<V>> asked) {
        return now.isBefore(silentUntil) ? Optional.empty() : answer(asked, () -> silentUntil = now.plus(LEFT_ALONE));
    }

    private static <V> Optional<V> answer(Supplier<Optional<V>> asked, Runnable failed) {
        try {
            return asked.get();
        } catch (KubernetesClientException e) {
            LOG.debugf(e, "the API server doesn't review");
            failed.run();
            return Optional.empty();
        }
    }

    private Optional<UserInfo> review(String token) {
        return review(token, List.of(AUDIENCE)).or(() -> review(token, List.of()));
    }

    private Optional<UserInfo> review(String token, List<String> audiences) {
        TokenReview answer = api.client()
                .tokenReviews()
                .create(new TokenReviewBuilder()
                        .withNewSpec()
                        .withToken(token)
                        .withAudiences(audiences)
                        .endSpec()
                        .build());
        return Optional.ofNullable(answer.getStatus())
                .filter(status -> Boolean.TRUE.equals(status.getAuthenticated()))
                // An authenticator that knows no audiences names none: its token is for anybody, and not for this page
                // alone.
                .filter(status -> audiences.isEmpty() || audiences.equals(status.getAudiences()))
                .map(TokenReviewStatus::getUser);
    }

    private boolean access(UserInfo user, String verb, String resource, String namespace) {
        var answer = api.client()
                .authorization()
                .v1()
                .subjectAccessReview()
                .create(new SubjectAccessReviewBuilder()
                        .withNewSpec()
                        .withUser(user.getUsername())
                        .withUid(user.getUid())
                        .withGroups(Optional.ofNullable(user.getGroups()).orElse(List.of()))
                        .withExtra(user.getExtra())
                        .withNewResourceAttributes()
                        .withGroup("siaga.dev")
                        .withResource(resource)
                        .withVerb(verb)
                        .withNamespace(namespace)
                        .endResourceAttributes()
                        .endSpec()
                        .build());
        return Optional.ofNullable(answer.getStatus())
                .filter(status -> Boolean.TRUE.equals(status.getAllowed()))
                .isPresent();
    }
}
