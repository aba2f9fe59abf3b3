package dev.siaga.operator;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.quarkus.runtime.ShutdownEvent;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.interceptor.Interceptor;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;

/**
 * What Siaga does for a resource and is refused, such as a Service that a rule of the house forbids. Each step is guarded by itself: one that is refused
 * holds up no other, is tried again by the next turn of whoever takes it, and is told until it is taken.
 */
@Singleton
public class Refusals {
    private static final Logger LOG = Logger.getLogger(Refusals.class);
    /** What lasts for so long doesn't pass by itself. */
    private static final Duration LASTING = Duration.ofSeconds(10);
    /** Everything is tried again within a minute: what wasn't for longer isn't wanted any more. */
    private static final Duration WANTED = Duration.ofMinutes(2);

    /** For which resource something is done. */
    public record Whose(String kind, String namespace, String name) {
        public static Whose of(HasMetadata resource) {
            return new Whose(
                    resource.getKind(),
                    resource.getMetadata().getNamespace(),
                    resource.getMetadata().getName());
        }

        /** What is done for a whole namespace, such as declaring an Incident. */
        public static Whose all(String namespace) {
            return new Whose("Namespace", namespace, namespace);
        }
    }

    private record Step(Whose whose, String what) {}

    private record Known(Refusal refusal, long since, long last) {
        boolean worthTelling() {
            return refusal.decided() || last - since >= LASTING.toNanos();
        }
    }

    private final Map<Step, Known> known = new ConcurrentHashMap<>();
    private final LongSupplier nanoTime;
    private final MultiGauge gauge;
    private volatile boolean stopping;

    @Inject
    public Refusals(MeterRegistry registry) {
        this(registry, System::nanoTime);
    }

    Refusals(MeterRegistry registry, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.gauge = MultiGauge.builder("siaga.refusals")
                .description(
                        "how much of what Siaga does for a resource is refused now, by the API server or by a fault")
                .register(registry);
    }

    /** Steps that are under way when the operator ends meet closed clients. That is no refusal, and nobody tries again. */
    void stop(@Observes @Priority(Interceptor.Priority.PLATFORM_BEFORE) ShutdownEvent ignored) {
        stopping = true;
    }

    /** Takes a step. False when it was refused: that is remembered, and whoever takes the step goes on with the next. */
    public boolean guard(Whose whose, String what, Runnable step) {
        return answerOf(whose, what, () -> {
                    step.run();
                    return Optional.of(what);
                })
                .isPresent();
    }

    /** The same for a step that may find something. Empty when it was refused. */
    public <T> Optional<T> answerOf(Whose whose, String what, Supplier<Optional<T>> step) {
        try {
            Optional<T> answer = step.get();
            taken(whose, what);
            return answer;
        } catch (RuntimeException e) {
            refused(whose, what, e);
            return Optional.empty();
        }
    }

    /** The same for who tries again by what is thrown. */
    public void pass(Whose whose, String what, Runnable step) {
        try {
            step.run();
            taken(whose, what);
        } catch (KubernetesClientException e) {
            refused(whose, what, e);
            throw e;
        }
    }

    /** Remembers that a step was refused; one log line for each thing that is said of it. */
    public Refusal refused(Whose whose, String what, Throwable why) {
        Refusal refusal = Refusal.of(what, why);
        remember(whose, refusal, why instanceof KubernetesClientException || why instanceof Declined ? null : why);
        return refusal;
    }

    /** The same for what no exception tells of. */
    public void refused(Whose whose, Refusal refusal) {
        remember(whose, refusal, null);
    }

    private void remember(Whose whose, Refusal refusal, Throwable fault) {
        if (stopping) {
            return;
        }
        long now = nanoTime.getAsLong();
        Known before = known.get(new Step(whose, refusal.what()));
        Known next = new Known(refusal, before == null ? now : before.since(), now);
        known.put(new Step(whose, refusal.what()), next);
        if (before == null || !before.refusal().equals(refusal)) {
            LOG.warnf(
                    fault,
                    "%s=%s/%s refused, trying again: %s",
                    whose.kind(),
                    whose.namespace(),
                    whose.name(),
                    refusal.text());
        }
        // The rows of all resources are made anew, and an API server that is away refuses hundreds each second.
        if (next.worthTelling() != (before != null && before.worthTelling())) {
            measure();
        }
    }

    /** The step was taken, or isn't wanted any more. */
    public void taken(Whose whose, String what) {
        if (known.remove(new Step(whose, what)) != null) {
            LOG.infof("%s=%s/%s no longer refused: %s", whose.kind(), whose.namespace(), whose.name(), what);
            measure();
        }
    }

    /** Whether it was refused so short a time ago that it needn't be tried yet. */
    public boolean refusedWithin(Whose whose, String what, Duration time) {
        Known last = known.get(new Step(whose, what));
        return last != null && nanoTime.getAsLong() - last.last() < time.toNanos();
    }

    /** What is refused now, and won't pass by itself. */
    public List<Refusal> of(Whose whose) {
        forgetOld();
        return known.entrySet().stream()
                .filter(entry ->
                        entry.getKey().whose().equals(whose) && entry.getValue().worthTelling())
                .map(entry -> entry.getValue().refusal())
                .sorted(Comparator.comparing(Refusal::what))
                .toList();
    }

    /** Also needed when the last resource is gone, and nobody asks any more: the metric would stay. */
    public void forgetOld() {
        long now = nanoTime.getAsLong();
        if (known.values().removeIf(refused -> now - refused.last() > WANTED.toNanos())) {
            measure();
        }
    }

    private Map<Step, Known> told() {
        return known.entrySet().stream()
                .filter(entry -> entry.getValue().worthTelling())
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private synchronized void measure() {
        gauge.register(
                told().keySet().stream()
                        .collect(Collectors.groupingBy(Step::whose, Collectors.counting()))
                        .entrySet()
                        .stream()
                        .map(entry -> MultiGauge.Row.of(
                                Tags.of(
                                        "kind", entry.getKey().kind(),
                                        "namespace", entry.getKey().namespace(),
                                        "name", entry.getKey().name()),
                                entry.getValue()))
                        .collect(Collectors.toList()),
                true);
    }
}
