package dev.siaga.operator;

import dev.siaga.adapter.wire.FailureText;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.StatusCause;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What wasn't done, and why, in the words of whoever refused it.
 *
 * @param what the object, or the step where no object is known
 * @param decided whether it was refused by a decision, which stands until somebody changes it; else it may pass by itself
 */
public record Refusal(String what, String why, boolean decided) {
    private static final int TOO_MANY_REQUESTS = 429;
    /** Somebody else was faster, or has deleted it: the next look goes by that. */
    private static final Set<Integer> PASSING =
            Set.of(HttpURLConnection.HTTP_CONFLICT, HttpURLConnection.HTTP_NOT_FOUND, TOO_MANY_REQUESTS);

    public static Refusal of(String what, Throwable failure) {
        return switch (failure) {
            case KubernetesClientException e ->
                new Refusal(what, words(e), answered(e) && e.getCode() < 500 && !PASSING.contains(e.getCode()));
            case Declined declined -> new Refusal(what, declined.getMessage(), true);
            default -> new Refusal(what, failure.toString(), true);
        };
    }

    /** The API server's own words, or why none came: what the client adds is for programmers. */
    public static String words(KubernetesClientException e) {
        return Optional.ofNullable(e.getStatus())
                .map(Status::getMessage)
                .orElseGet(() ->
                        (FailureText.speaksOfTheWay(e) ? "no answer from the API server: " : "") + FailureText.of(e));
    }

    /** What the API server found wrong, for programs to read: its words may change. */
    public static Stream<StatusCause> causes(KubernetesClientException e) {
        return Optional.ofNullable(e.getStatus()).map(Status::getDetails).stream()
                .flatMap(details -> details.getCauses().stream());
    }

    private static boolean answered(KubernetesClientException e) {
        return e.getCode() > 0;
    }

    Refusal without(String words) {
        return new Refusal(what, why.replace(words, ""), decided);
    }

    String text() {
        return what + ": " + why;
    }
}
