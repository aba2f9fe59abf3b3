package dev.siaga.operator;

import dev.siaga.operator.Refusals.Whose;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The condition Applied of every kind: whether all that Siaga does for a resource is taken. It is there from the first refusal on, and says as well when
 * that is over.
 */
@Singleton
public class AppliedCondition {
    private static final String APPLIED = "Applied";
    private static final String REFUSED = "Refused";
    private static final int LONGEST = 2000;
    /** After a start nothing was refused yet, and what the status says of earlier may still be so. */
    private static final Duration UNKNOWN_FOR = Duration.ofMinutes(1);

    private final Announcer announcer;
    private final KubernetesSerialization json;
    private final long startedAt = System.nanoTime();
    /** What was refused since the start and told last; nothing once it was taken. */
    private final Map<Whose, String> told = new ConcurrentHashMap<>();

    public AppliedCondition(Announcer announcer, KubernetesClient client) {
        this.announcer = announcer;
        this.json = client.getKubernetesSerialization();
    }

    /** Tells of a refusal by an Event, once, also where the status itself is refused; and of its end. */
    void tell(HasMetadata resource, List<Condition> before, List<Refusal> refused) {
        if (refused.isEmpty()) {
            if (told.containsKey(Whose.of(resource))
                    && !told.put(Whose.of(resource), "").isEmpty()) {
                announcer.normal(resource, APPLIED, "all that Siaga does for it is taken again");
            }
            return;
        }
        String message = message(refused);
        boolean known = last(before).filter(c -> message.equals(c.getMessage())).isPresent();
        if (!message.equals(told.put(Whose.of(resource), message)) && !known) {
            announcer.warning(resource, REFUSED, message);
        }
    }

    /** A status with this condition beside those that it has; null stands for none yet. */
    <S> S beside(S status, Class<S> type, HasMetadata resource, List<Condition> before, List<Refusal> refused) {
        Conditions conditions = new Conditions(before, resource.getMetadata().getGeneration());
        Optional<Condition> last = last(before);
        Optional<Condition> now = refused.isEmpty()
                ? last.map(c -> stillUnknown(resource, c)
                        ? c
                        : conditions.of(APPLIED, true, "Written", "all that Siaga does for it is taken"))
                : Optional.of(conditions.of(APPLIED, false, REFUSED, message(refused)));
        return now.map(condition -> with(status, type, condition)).orElse(status);
    }

    private boolean stillUnknown(HasMetadata resource, Condition last) {
        return !told.containsKey(Whose.of(resource))
                && REFUSED.equals(last.getReason())
                && System.nanoTime() - startedAt < UNKNOWN_FOR.toNanos();
    }

    private static Optional<Condition> last(List<Condition> before) {
        return before.stream().filter(c -> APPLIED.equals(c.getType())).findFirst();
    }

    private static String message(List<Refusal> refused) {
        String all = refused.stream().map(Refusal::text).collect(Collectors.joining("; "));
        return all.substring(0, Math.min(LONGEST, all.length()));
    }

    private <S> S with(S status, Class<S> type, Condition applied) {
        Map<Object, Object> all = new HashMap<>();
        if (status != null) {
            all.putAll(json.convertValue(status, Map.class));
        }
        Stream<?> others = all.get("conditions") instanceof List<?> said ? said.stream() : Stream.empty();
        all.put(
                "conditions",
                Stream.concat(
                                others.filter(
                                        c -> !(c instanceof Map<?, ?> fields && APPLIED.equals(fields.get("type")))),
                                Stream.of(applied))
                        .toList());
        return json.convertValue(all, type);
    }
}
