package dev.siaga.lab;

import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** An API server needs up to 30 s to learn of a custom kind: after that was defined, and after each of its own starts. */
public final class NewKinds {
    /** What is said meanwhile: by an admission policy whose parameter the kind is, by kubectl, by the Java client, and while the webhook of the kind's operator starts. */
    private static final List<String> UNLEARNED = List.of(
            "not yet synced to use for admission",
            "failed to find resource referenced by paramKind",
            "ensure CRDs are installed first",
            "Could not find a registered handler",
            "failed calling webhook");

    private static final Duration LEARNING = Duration.ofSeconds(60);

    private NewKinds() {}

    /** Whether a definition's kind is served. A new definition has no conditions yet. */
    public static boolean established(CustomResourceDefinition definition) {
        return Optional.ofNullable(definition)
                .map(CustomResourceDefinition::getStatus)
                .map(CustomResourceDefinitionStatus::getConditions)
                .stream()
                .flatMap(List::stream)
                .anyMatch(
                        c -> c.getType().equals("Established") && c.getStatus().equals("True"));
    }

    /** Writes again while that is the reason for a refusal. Any other failure is thrown at once. */
    public static void onceKnown(Runnable write) {
        Patience.untilDone("a write of a new kind", LEARNING, write::run, NewKinds::unlearned);
    }

    private static boolean unlearned(Throwable refusal) {
        return UNLEARNED.stream().anyMatch(String.valueOf(refusal.getMessage())::contains);
    }
}
