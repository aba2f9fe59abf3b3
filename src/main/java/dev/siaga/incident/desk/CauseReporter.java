package dev.siaga.incident.desk;

import dev.siaga.operator.NotYet;
import dev.siaga.operator.Refusals;
import dev.siaga.operator.RetriedCall;
import dev.siaga.operator.Scheduler;
import dev.siaga.operator.ShardChange;
import dev.siaga.rules.incident.Cause;
import dev.siaga.rules.incident.Declaring;
import dev.siaga.rules.words.Severity;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * Tells the desk, off the thread of whoever saw it: each change of a cause once, and again until the desk took it. Callers may say the same as often
 * as they like and never wait: an API server that doesn't answer may delay an incident and nothing else.
 */
@Singleton
public class CauseReporter {
    private static final Logger LOG = Logger.getLogger(CauseReporter.class);
    private static final Duration PAUSE = Duration.ofSeconds(5);

    private record Matter(String namespace, String cause) {}

    /** @param ours whether it is this city's to open an incident */
    private record Seen(Optional<Severity> severity, boolean ours) {}

    private final IncidentDesk desk;
    private final Refusals refusals;
    private final ExecutorService threads;
    private final Map<Matter, RetriedCall<Seen>> matters = new ConcurrentHashMap<>();
    private final Map<Matter, RetriedCall<String>> observations = new ConcurrentHashMap<>();
    private final Map<Matter, String> names = new ConcurrentHashMap<>();

    CauseReporter(IncidentDesk desk, Refusals refusals, Scheduler scheduler) {
        this.threads = scheduler.threads();
        this.desk = desk;
        this.refusals = refusals;
    }

    /** The cause is seen; the desk is told when it wasn't before, or was of another severity. */
    public void declare(String namespace, Cause cause) {
        Cause compared = compared(namespace, cause);
        say(namespace, cause.key(), new Seen(Optional.of(cause.severity()), true), () -> {
            Declaring became = desk.declare(namespace, compared);
            names.put(new Matter(namespace, cause.key()), became.name());
            LOG.infof("namespace=%s cause=%s incident=%s", namespace, cause.key(), became);
        });
    }

    /** The cause has led to this incident before, and the desk needn't be told. */
    public void recall(String namespace, String cause, String incident) {
        names.putIfAbsent(new Matter(namespace, cause), incident);
    }

    /** The incident that a cause has led to, as soon as the desk has taken it. */
    public Optional<String> incidentOf(String namespace, String cause) {
        return Optional.ofNullable(names.get(new Matter(namespace, cause)));
    }

    /** The cause is seen, and is another city's to declare: no more is done than to keep up to date what lies open here. */
    public void follow(String namespace, Cause cause) {
        Cause compared = compared(namespace, cause);
        say(namespace, cause.key(), new Seen(Optional.of(cause.severity()), false), () -> {
            if (desk.isOpen(namespace, cause.key())) {
                desk.declare(namespace, compared);
            }
        });
    }

    /**
     * The cause is seen no more. The desk is told as well when nobody knows whether it ever was, as after a restart; then many causes are calm at
     * once, and what is watched anyway may show that nothing is open.
     */
    public void calm(String namespace, String cause, Instant since) {
        boolean first = of(namespace, cause).latest().isEmpty();
        say(namespace, cause, new Seen(Optional.empty(), false), () -> {
            if (!first || !desk.certainlyCalm(namespace, cause)) {
                desk.calm(namespace, cause, since);
            }
        });
    }

    /** Whether this replica saw the cause last, and not its end. */
    public boolean declared(String namespace, String cause) {
        return Optional.ofNullable(matters.get(new Matter(namespace, cause)))
                .flatMap(RetriedCall::latest)
                .flatMap(Seen::severity)
                .isPresent();
    }

    /** Something was learned of the cause: it goes onto the timeline of its incident, after that was declared. */
    public void observe(String namespace, String cause, String text, Instant at) {
        observations
                .computeIfAbsent(new Matter(namespace, cause), this::insistence)
                .say(text, () -> {
                    if (!of(namespace, cause).settled()) {
                        throw new NotYet("its incident isn't declared yet");
                    }
                    LOG.infof(
                            "namespace=%s cause=%s observed=%s %s",
                            namespace, cause, desk.observe(namespace, cause, text, at), text);
                });
    }

    /** Nothing more is to be told of the cause. */
    public void forget(String namespace, String cause) {
        Matter matter = new Matter(namespace, cause);
        names.remove(matter);
        Optional.ofNullable(matters.remove(matter)).ifPresent(RetriedCall::giveUp);
        Optional.ofNullable(observations.remove(matter)).ifPresent(RetriedCall::giveUp);
    }

    /** What was reported last is out of date by the time a namespace returns from another shard. */
    void shardChanged(@Observes ShardChange change) {
        if (!change.responsible()) {
            Stream.concat(matters.keySet().stream(), names.keySet().stream())
                    .filter(matter -> matter.namespace().equals(change.namespace()))
                    .forEach(matter -> forget(matter.namespace(), matter.cause()));
        }
    }

    /** With what this replica saw of it last. After a start that is nothing, and the cause may merely go on. */
    private Cause compared(String namespace, Cause cause) {
        return of(namespace, cause.key())
                .latest()
                .map(Seen::severity)
                .map(cause::after)
                .orElse(cause);
    }

    private void say(String namespace, String cause, Seen seen, Runnable call) {
        of(namespace, cause)
                .say(seen, () -> refusals.pass(Refusals.Whose.all(namespace), "the Incident of " + cause, call));
    }

    private RetriedCall<Seen> of(String namespace, String cause) {
        return matters.computeIfAbsent(new Matter(namespace, cause), this::insistence);
    }

    private <S> RetriedCall<S> insistence(Matter matter) {
        return new RetriedCall<>("namespace=%s cause=%s".formatted(matter.namespace(), matter.cause()), threads, PAUSE);
    }
}
