package dev.siaga.slo;

import dev.siaga.api.v1alpha1.ServiceSLO;
import dev.siaga.api.v1alpha1.ServiceSLOStatus;
import dev.siaga.estate.Shards;
import dev.siaga.operator.AppliedCondition;
import dev.siaga.operator.OwnEvents;
import dev.siaga.operator.Refusal;
import dev.siaga.operator.Refusals;
import dev.siaga.operator.SteadyReconciler;
import dev.siaga.operator.WorkQueue;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.quarkus.arc.All;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** Observe, decide, act, report: an evaluation runs apart, and when it is done its result is told and written. */
@Singleton
@ControllerConfiguration(name = "serviceslo")
public class ServiceSLOReconciler extends SteadyReconciler<ServiceSLOStatus, ServiceSLO> {
    private static final Duration AGAIN = Duration.ofSeconds(5);

    private final SloEvaluations evaluations;
    private final SloMetrics metrics;
    private final Recordings recordings;
    private final List<BurnAlarm> alarms;
    private final BlindIncidents blind;
    private final Shards shards;
    private final OwnEvents<ServiceSLO> events = new OwnEvents<>(this::forget);

    ServiceSLOReconciler(
            SloEvaluations evaluations,
            SloMetrics metrics,
            Recordings recordings,
            @All List<BurnAlarm> alarms,
            BlindIncidents blind,
            Shards shards,
            Refusals refusals,
            AppliedCondition applied) {
        super(
                refusals,
                applied,
                new Shape<>(ServiceSLOStatus.class, ServiceSLOStatus::conditions, ServiceSLO::new),
                AGAIN);
        this.evaluations = evaluations;
        this.metrics = metrics;
        this.recordings = recordings;
        this.alarms = alarms;
        this.blind = blind;
        this.shards = shards;
    }

    @Override
    public List<EventSource<?, ServiceSLO>> prepareEventSources(EventSourceContext<ServiceSLO> context) {
        return List.of(events, shardEvents(context));
    }

    @Override
    protected boolean isResponsible(String namespace) {
        return shards.isResponsible(namespace);
    }

    @Override
    protected void release(ServiceSLO slo) {
        evaluations.release(slo);
        metrics.forget(ResourceID.fromResource(slo));
        recordings.forget(slo);
        alarms.forEach(alarm -> alarm.gone(slo));
        blind.release(slo);
    }

    @Override
    protected UpdateControl<ServiceSLO> follow(ServiceSLO slo, Context<ServiceSLO> context) {
        return queued(WorkQueue.Priority.BACKGROUND, () -> events.turn(slo, () -> turn(slo)));
    }

    private UpdateControl<ServiceSLO> turn(ServiceSLO slo) {
        return switch (SloMapping.map(slo)) {
            case SloMapping.Mapped.Unusable(String message) -> {
                blind.looksAway(slo, Instant.now());
                metrics.unusable(slo);
                yield report(slo, SloStatusFactory.unusable(slo, message));
            }
            case SloMapping.Mapped.Usable wanted -> follow(slo, evaluations.of(slo, wanted));
        };
    }

    private UpdateControl<ServiceSLO> follow(ServiceSLO slo, SloRuntime runtime) {
        ResourceID id = ResourceID.fromResource(slo);
        blind.stands(slo, runtime.blindness(), Instant.now());
        recordings.follow(slo, runtime.level());
        evaluations.startIfDue(slo, runtime, () -> events.propagateEvent(id));
        runtime.takeFresh().ifPresent(sight -> {
            metrics.update(slo, sight);
            alarms.forEach(alarm -> alarm.stands(slo, sight));
        });
        return runtime.last()
                .map(sight -> report(slo, SloStatusFactory.of(slo, sight, recordings.standing(slo))))
                .orElseGet(UpdateControl::noUpdate)
                .rescheduleAfter(recordings.within(slo, runtime.untilNext(Instant.now())));
    }

    private void forget(ServiceSLO slo) {
        evaluations.forget(slo);
        metrics.forget(ResourceID.fromResource(slo));
        recordings.forget(slo);
        alarms.forEach(alarm -> alarm.gone(slo));
        blind.gone(slo, Instant.now());
    }

    /** Incidents are declared for the namespace's sake. */
    @Override
    protected Stream<Refusal> refused(ServiceSLO slo) {
        return Stream.concat(
                super.refused(slo),
                refusals().of(Refusals.Whose.all(slo.getMetadata().getNamespace())).stream());
    }

    @Override
    protected boolean worthWriting(ServiceSLOStatus before, ServiceSLOStatus now) {
        return SloStatusFactory.worthWriting(before, now);
    }
}
