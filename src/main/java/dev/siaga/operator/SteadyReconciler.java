package dev.siaga.operator;

import dev.siaga.operator.Refusals.Whose;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import jakarta.enterprise.event.Observes;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What all reconcilers are made of, so that none gives up in silence. The framework lets a resource rest for ten hours once a few tries in a row have
 * failed: here whatever throws ends one turn only, the next comes soon, and the condition Applied says what is wrong.
 *
 * @param <S> the status
 * @param <R> the kind
 */
public abstract class SteadyReconciler<S, R extends CustomResource<?, S>> implements Reconciler<R> {
    private static final String ITS_STATUS = "its status";
    private static final String ITS_TURN = "its last reconciliation";
    /** A status that is refused is sent again no more often, while the work goes on. */
    private static final Duration STATUS_AGAIN = Duration.ofSeconds(5);

    private static final Duration AT_MOST = Duration.ofMinutes(1);

    /** All kinds share the SDK's 50 threads. Background work may hold only these, so that a failover always finds one. */
    private static final Semaphore BACKGROUND_THREADS = new Semaphore(16);

    /** How a kind's status is read and written. */
    public record Shape<S, R>(Class<S> status, Function<S, List<Condition>> conditions, Supplier<R> fresh) {}

    private final Refusals refusals;
    private final AppliedCondition applied;
    private final Shape<S, R> shape;
    private final Duration again;
    private volatile Optional<ShardEvents<R>> shardEvents = Optional.empty();

    /** @param again when to look again after a turn that failed */
    protected SteadyReconciler(Refusals refusals, AppliedCondition applied, Shape<S, R> shape, Duration again) {
        this.refusals = refusals;
        this.applied = applied;
        this.shape = shape;
        this.again = again;
    }

    /** One turn. What it throws is told, and doesn't keep the next from coming. */
    protected abstract UpdateControl<R> follow(R resource, Context<R> context);

    /** Whether this shard reconciles the resources of a namespace. Every shard's cache holds those of all. */
    protected abstract boolean isResponsible(String namespace);

    /** Another shard has the resource. Forgets what is remembered of it, and changes nothing outside this process. */
    protected void release(R resource) {}

    /** Each reconciler registers this source. */
    protected final EventSource<?, R> shardEvents(EventSourceContext<R> context) {
        var events = new ShardEvents<>(context.getPrimaryCache());
        shardEvents = Optional.of(events);
        return events;
    }

    public void shardChanged(@Observes ShardChange change) {
        shardEvents.ifPresent(events -> events.changed(change.namespace()));
    }

    /** What is told as refused by this resource: by default what was done for it alone. */
    protected Stream<Refusal> refused(R resource) {
        return refusals.of(Whose.of(resource)).stream();
    }

    /** Positions and figures move all the time: a kind may write them more rarely. */
    protected boolean worthWriting(S before, S now) {
        return !Objects.equals(before, now);
    }

    @Override
    public UpdateControl<R> reconcile(R resource, Context<R> context) {
        if (!isResponsible(resource.getMetadata().getNamespace())) {
            release(resource);
            return UpdateControl.noUpdate();
        }
        try {
            UpdateControl<R> next = follow(resource, context);
            boolean taken = next.getResource()
                    .map(patch -> send(resource, desk(context), patch))
                    .orElse(true);
            Duration wanted = next.getScheduleDelay()
                    .filter(delay -> delay <= AT_MOST.toMillis())
                    .map(Duration::ofMillis)
                    .orElse(AT_MOST);
            // The framework would write the status by name alone, so it is given none.
            return UpdateControl.<R>noUpdate().rescheduleAfter(taken ? wanted : again);
        } catch (Error e) {
            // The framework catches exceptions: after an Error the resource would count as being worked on for good.
            throw new IllegalStateException(e.toString(), e);
        }
    }

    /** Takes a turn when the work queue has room for it. */
    protected static <R extends HasMetadata> UpdateControl<R> queued(
            WorkQueue.Priority priority, Supplier<UpdateControl<R>> turn) {
        if (priority != WorkQueue.Priority.BACKGROUND) {
            return WorkQueue.SHARED.call(priority, turn);
        }
        if (!BACKGROUND_THREADS.tryAcquire()) {
            // At different times, or the same resources would be turned away again.
            return UpdateControl.<R>noUpdate()
                    .rescheduleAfter(ThreadLocalRandom.current().nextLong(500, 1500));
        }
        try {
            return WorkQueue.SHARED.call(priority, turn);
        } finally {
            BACKGROUND_THREADS.release();
        }
    }

    protected StatusDesk<R> desk(Context<R> context) {
        return StatusDesk.of(context);
    }

    /** The answer for the end of a turn. Its status is written then, if it says something new. */
    protected final UpdateControl<R> report(R resource, S status) {
        refusals.taken(Whose.of(resource), ITS_TURN);
        return news(resource, status).map(UpdateControl::patchStatus).orElseGet(UpdateControl::noUpdate);
    }

    /**
     * The same for who can't wait for an API server: the status is made and written apart from the turn.
     *
     * @param status is made from the resource as it was written last
     */
    protected final UpdateControl<R> reportApart(R resource, Context<R> context, Function<R, S> status) {
        StatusDesk<R> desk = desk(context);
        refusals.taken(Whose.of(resource), ITS_TURN);
        return apart(resource, desk, latest -> write(latest, desk, status));
    }

    /**
     * The whole turn is taken apart, a few at a time: a failover needs the processors just when every city has news.
     *
     * @param turn is given the resource as it was written last, and answers its status
     */
    protected final UpdateControl<R> followApart(R resource, Context<R> context, Function<R, S> turn) {
        StatusDesk<R> desk = desk(context);
        return apart(resource, desk, latest -> take(latest, desk, turn));
    }

    /** While the work waits in line, another resource may get the name. That one has turns of its own. */
    private UpdateControl<R> apart(R resource, StatusDesk<R> desk, Consumer<R> work) {
        WorkQueue.SHARED.submit(
                WorkQueue.Priority.BACKGROUND,
                this,
                Whose.of(resource),
                () -> desk.latest(resource)
                        .filter(latest -> !Uids.differ(resource, latest)
                                && isResponsible(latest.getMetadata().getNamespace()))
                        .ifPresent(work));
        return UpdateControl.noUpdate();
    }

    private void take(R latest, StatusDesk<R> desk, Function<R, S> turn) {
        try {
            S status = turn.apply(latest);
            refusals.taken(Whose.of(latest), ITS_TURN);
            write(latest, desk, _ -> status);
        } catch (RuntimeException | Error e) {
            writeFailure(latest, desk, ITS_TURN, e);
        }
    }

    private void write(R latest, StatusDesk<R> desk, Function<R, S> status) {
        try {
            news(latest, status.apply(latest)).ifPresent(patch -> send(latest, desk, patch));
        } catch (RuntimeException e) {
            writeFailure(latest, desk, ITS_STATUS, e);
        }
    }

    /** Answers false if it was refused. */
    private boolean send(R seen, StatusDesk<R> desk, R patch) {
        try {
            desk.write(seen, patch);
            refusals.taken(Whose.of(seen), ITS_STATUS);
            return true;
        } catch (RuntimeException e) {
            writeFailure(seen, desk, ITS_STATUS, e);
            return false;
        }
    }

    private void writeFailure(R latest, StatusDesk<R> desk, String what, Throwable failure) {
        Optional<R> refusal = failed(latest, what, failure);
        try {
            refusal.ifPresent(patch -> desk.write(latest, patch));
        } catch (RuntimeException _) {
            // An Event and the log say already what is refused.
        }
    }

    /** What is to be written so that the resource tells this; empty where it does, or where it was refused a moment ago. */
    private Optional<R> news(R resource, S status) {
        Whose whose = Whose.of(resource);
        List<Refusal> refused = refused(resource).toList();
        applied.tell(resource, conditions(resource), refused);
        // Where this status can be read it was taken.
        List<Refusal> others =
                refused.stream().filter(r -> !ITS_STATUS.equals(r.what())).toList();
        S told = applied.beside(status, shape.status(), resource, conditions(resource), others);
        boolean writes =
                worthWriting(resource.getStatus(), told) && !refusals.refusedWithin(whose, ITS_STATUS, STATUS_AGAIN);
        return writes ? Optional.of(StatusPatch.of(resource, told, shape.fresh())) : Optional.empty();
    }

    /** Comes after whatever was thrown by a turn. */
    @Override
    public ErrorStatusUpdateControl<R> updateErrorStatus(R resource, Context<R> context, Exception failure) {
        if (isResponsible(resource.getMetadata().getNamespace())) {
            writeFailure(resource, desk(context), ITS_TURN, failure);
        }
        return ErrorStatusUpdateControl.<R>noStatusUpdate().rescheduleAfter(again);
    }

    /** Remembers it, and gives what is to be written so that the resource tells of it. */
    private Optional<R> failed(R resource, String what, Throwable failure) {
        if (what.equals(ITS_STATUS) && isGone(failure)) {
            return Optional.empty();
        }
        refusals.refused(Whose.of(resource), what, failure);
        List<Refusal> refused = refused(resource).toList();
        applied.tell(resource, conditions(resource), refused);
        S known = resource.getStatus();
        S told = applied.beside(known, shape.status(), resource, conditions(resource), refused);
        return Objects.equals(known, told)
                ? Optional.empty()
                : Optional.of(StatusPatch.of(resource, told, shape.fresh()));
    }

    private static boolean isGone(Throwable failure) {
        return failure instanceof KubernetesClientException e && e.getCode() == HttpURLConnection.HTTP_NOT_FOUND;
    }

    protected final Refusals refusals() {
        return refusals;
    }

    private List<Condition> conditions(R resource) {
        return Optional.ofNullable(resource.getStatus()).map(shape.conditions()).orElse(List.of());
    }
}
