package dev.siaga.fence;

import dev.siaga.estate.EstateState;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicyBinding;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The bindings of all estates as one list shows them. It serves those that are looked at in one round, each once. */
final class ListedBindings {
    private static final long FOR = Duration.ofSeconds(2).toNanos();

    private final KubernetesClient client;
    private Map<String, ValidatingAdmissionPolicyBinding> known = Map.of();
    private OptionalLong listedAt = OptionalLong.empty();
    private long answeredAt;

    ListedBindings(KubernetesClient client) {
        this.client = client;
    }

    /** As it was listed since the last look at this estate's guard. */
    synchronized Optional<ValidatingAdmissionPolicyBinding> of(EstateState estate) {
        long now = estate.clock().nanoTime();
        if (listedAt.isEmpty() || now - answeredAt >= FOR || estate.guard().checkedSince(listedAt.getAsLong())) {
            known = client
                    .admissionRegistration()
                    .v1()
                    .validatingAdmissionPolicyBindings()
                    .withLabel("app.kubernetes.io/managed-by", "siaga")
                    .list()
                    .getItems()
                    .stream()
                    .collect(Collectors.toMap(binding -> binding.getMetadata().getName(), Function.identity()));
            listedAt = OptionalLong.of(now);
            answeredAt = estate.clock().nanoTime();
        }
        return Optional.ofNullable(known.get(estate.key().bindingName()));
    }
}
