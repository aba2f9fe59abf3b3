package dev.siaga.page;

import dev.siaga.page.Reviews.Review;
import io.fabric8.kubernetes.api.model.authentication.UserInfo;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Who may see and do what here: who may {@code get failoverpolicies} sees the estates of the namespaces in which that is so, and who may {@code create
 * incidents} declares them there. Nothing is decided here that Kubernetes decides already.
 */
@Singleton
class PageAccess {
    private static final String ALL = "";

    private final PageSettings settings;
    private final Reviews reviews;
    private final Source source;

    PageAccess(PageSettings settings, Reviews reviews, Source source) {
        this.settings = settings;
        this.reviews = reviews;
        this.source = source;
    }

    /** Whether somebody is let in. */
    sealed interface Entry {
        /** Without a user: anybody. */
        record Granted(Optional<UserInfo> user) implements Entry {
            String name() {
                return user.map(UserInfo::getUsername).orElse("");
            }
        }

        /** A token is asked for. */
        record Refused() implements Entry {}

        /** Nobody can tell whose token it is. */
        record Undecided() implements Entry {}
    }

    /**
     * Where somebody may.
     *
     * @param certain whether the API server has refused all other namespaces. If not, it said nothing of some
     */
    record Allowed(List<String> namespaces, boolean certain) {}

    /** To read. */
    Entry enter(Visit visit, Instant now) {
        return visit.token().isEmpty() && settings.anonymous()
                ? new Entry.Granted(Optional.empty())
                : enterByToken(visit, now);
    }

    /** To act. */
    Entry enterByToken(Visit visit, Instant now) {
        return visit.token()
                .map(token -> switch (reviews.whose(token, source.address(), now)) {
                    case Review.Valid(UserInfo user) -> new Entry.Granted(Optional.of(user));
                    case Review.Invalid _ -> new Entry.Refused();
                    case Review.Unanswered _ -> new Entry.Undecided();
                })
                .orElseGet(Entry.Refused::new);
    }

    /** Whose share of the page this visit takes: the user's, whatever the token, or else that of where it comes from. */
    String share(Entry.Granted visitor) {
        return visitor.user()
                .map(user -> "user " + user.getUsername())
                .orElseGet(() -> "from " + source.address().behind());
    }

    /** In which of these namespaces the visitor sees the estates. */
    Allowed sees(Entry.Granted visitor, List<String> namespaces, Instant now) {
        return visitor.user()
                .map(user -> among(namespaces, reviews.may(user, "get", "failoverpolicies", now)))
                .orElseGet(() -> new Allowed(settings.anonymous() ? namespaces : List.of(), true));
    }

    /** In which of them the visitor declares incidents. */
    Allowed declares(Entry.Granted visitor, List<String> namespaces, Instant now) {
        return visitor.user()
                .map(user -> among(namespaces, reviews.may(user, "create", "incidents", now)))
                .orElseGet(() -> new Allowed(List.of(), true));
    }

    private static Allowed among(List<String> namespaces, Function<String, Optional<Boolean>> may) {
        if (namespaces.isEmpty() || may.apply(ALL).orElse(false)) {
            return new Allowed(namespaces, true);
        }
        List<String> allowed = new ArrayList<>();
        boolean certain = true;
        for (String namespace : namespaces) {
            Optional<Boolean> answer = may.apply(namespace);
            certain &= answer.isPresent();
            if (answer.orElse(false)) {
                allowed.add(namespace);
            }
        }
        return new Allowed(List.copyOf(allowed), certain);
    }
}
