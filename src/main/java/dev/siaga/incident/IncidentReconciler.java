package dev.siaga.incident;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.siaga.api.v1alpha1.Incident;
import dev.siaga.api.v1alpha1.IncidentStatus;
import dev.siaga.estate.Shards;
import dev.siaga.incident.mirror.IncidentMirror;
import dev.siaga.incident.mirror.MirrorSight;
import dev.siaga.incident.mirror.MirrorSight.Mirroring;
import dev.siaga.incident.mirror.ResumedCourse;
import dev.siaga.incident.notice.Notifications;
import dev.siaga.incident.notice.OutboxSender;
import dev.siaga.incident.notice.PagerAnswers;
import dev.siaga.incident.resource.FactsMapping;
import dev.siaga.incident.resource.Origin;
import dev.siaga.operator.AppliedCondition;
import dev.siaga.operator.Refusals;
import dev.siaga.operator.Refusals.Whose;
import dev.siaga.operator.SameObject;
import dev.siaga.operator.SteadyReconciler;
import dev.siaga.operator.WorkQueue;
import dev.siaga.rules.incident.Course;
import dev.siaga.rules.incident.FactCheck;
import dev.siaga.rules.incident.Facts;
import dev.siaga.rules.incident.IncidentDecider;
import dev.siaga.rules.incident.IncidentDecision;
import dev.siaga.rules.incident.Outbox;
import dev.siaga.rules.incident.Phase;
import dev.siaga.rules.words.Shorter;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** Observe, decide, act, report; woken by every edit and by whatever falls due next. */
@Singleton
@ControllerConfiguration(name = IncidentReconciler.NAME)
public class IncidentReconciler extends SteadyReconciler<IncidentStatus, Incident> {
    public static final String NAME = "incident";

    private static final Duration SOON = Duration.ofMillis(250);
    /** A human's edit that lands while the status is written comes with the answer, and then without an event of its own. */
    private static final Duration AFTER_WRITING = Duration.ofSeconds(1);

    private static final Duration UNKEPT = Duration.ofSeconds(5);
    /** No event tells that a refusal has ended. */
    private static final Duration WHILE_REFUSED = Duration.ofSeconds(10);

    private static final Duration AT_MOST = Duration.ofMinutes(1);

    private final KubernetesClient client;
    private final OutboxSender sender;
    private final PagerAnswers answers;
    private final IncidentReports reports;
    private final IncidentMetrics metrics;
    private final TimelineArchives archives;
    private final IncidentMirror mirror;
    private final Shards shards;
    private volatile RelatedIncidents neighbours;

    IncidentReconciler(
            KubernetesClient client,
            OutboxSender sender,
            PagerAnswers answers,
            IncidentReports reports,
            IncidentMetrics metrics,
            TimelineArchives archives,
            IncidentMirror mirror,
            Shards shards,
            Refusals refusals,
            AppliedCondition applied) {
        super(refusals, applied, new Shape<>(IncidentStatus.class, IncidentStatus::conditions, Incident::new), UNKEPT);
        this.client = client;
        this.sender = sender;
        this.answers = answers;
        this.reports = reports;
        this.metrics = metrics;
        this.archives = archives;
        this.mirror = mirror;
        this.shards = shards;
    }

    @Override
    public List<EventSource<?, Incident>> prepareEventSources(EventSourceContext<Incident> context) {
        neighbours = new RelatedIncidents(context);
        return List.of(neighbours.events(), mirror.watch(context), shardEvents(context));
    }

    @Override
    protected boolean isResponsible(String namespace) {
        return shards.isResponsible(namespace);
    }

    @Override
    protected UpdateControl<Incident> follow(Incident incident, Context<Incident> context) {
        return queued(WorkQueue.Priority.BACKGROUND, () -> turn(incident));
    }

    private UpdateControl<Incident> turn(Incident incident) {
        String namespace = incident.getMetadata().getNamespace();
        metrics.count(namespace, severity -> neighbours.open(namespace, severity));
        return switch (FactsMapping.map(incident, neighbours.level(namespace), other -> phase(namespace, other))) {
            case FactsMapping.Mapped.Unusable(String message) ->
                report(incident, IncidentStatusFactory.unusable(incident, message), AT_MOST);
            case FactsMapping.Mapped.Usable(Facts facts) -> sighted(incident, facts);
        };
    }

    private Optional<Phase> phase(String namespace, String other) {
        return neighbours.phase(namespace, other).or(() -> mirror.phase(namespace, other));
    }

    private UpdateControl<Incident> sighted(Incident incident, Facts facts) {
        Instant now = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        Origin.unmarked(incident).ifPresent(mark -> mark(incident, mark));
        return switch (mirror.sight(incident)) {
            case MirrorSight.Wait _ -> UpdateControl.<Incident>noUpdate().rescheduleAfter(SOON);
            case MirrorSight.GoOn(Mirroring mirroring) ->
                reconcile(incident, facts, here(incident, facts), mirroring, now);
            case MirrorSight.Restore(IncidentStatus kept) ->
                reconcile(incident, facts, ResumedCourse.restored(incident, kept, now), Mirroring.PENDING, now);
            case MirrorSight.HandOver(String to) -> handOver(incident, facts, to, now);
        };
    }

    private ResumedCourse here(Incident incident, Facts facts) {
        return Origin.restored(incident)
                ? RestoredCourse.of(
                        incident,
                        facts,
                        Notifications.of(client, incident.getMetadata().getNamespace()))
                : ResumedCourse.here(incident);
    }

    /** A backup has no status, and what is restored from it has another uid: without the mark its open pages would never end. */
    private void mark(Incident incident, String text) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.putObject("metadata").putObject("annotations").put(Origin.KNOWN_AS, text);
        refusals()
                .guard(
                        Whose.of(incident),
                        "its annotation " + Origin.KNOWN_AS,
                        () -> new SameObject<>(client, incident).merge(patch));
    }

    private UpdateControl<Incident> handOver(Incident incident, Facts facts, String to, Instant now) {
        ResumedCourse here = ResumedCourse.here(incident);
        ResumedCourse gone = here.handedOver(here.course().orElseGet(() -> Course.begin(facts, now)), to, now);
        Course course = gone.course().orElseThrow();
        reports.tell(incident, here.told(), course);
        Notifications who = Notifications.of(client, incident.getMetadata().getNamespace());
        return report(
                incident, status(incident, facts, course, gone.outbox(), who, Mirroring.handedOver(to), now), AT_MOST);
    }

    private UpdateControl<Incident> reconcile(
            Incident incident, Facts facts, ResumedCourse here, Mirroring mirroring, Instant now) {
        Course before = here.course().orElseGet(() -> Course.begin(facts, now));
        IncidentDecider.Outcome outcome = IncidentDecider.run(facts, before, now);
        if (outcome.last() instanceof IncidentDecision.Expire) {
            new SameObject<>(client, incident).deleteIfUnchanged();
            return UpdateControl.noUpdate();
        }
        if (!archives.keep(incident, outcome.gone(), now)) {
            return UpdateControl.<Incident>noUpdate().rescheduleAfter(UNKEPT);
        }
        Course course = outcome.course();
        Notifications who = Notifications.of(client, incident.getMetadata().getNamespace());
        OutboxSender.Subject subject = OutboxSender.Subject.of(incident, facts, course);
        OutboxSender.Sending sending = sender.advance(subject, here.outbox(), who, now);
        answers.ask(subject, sending.outbox(), who, now);
        reports.tell(incident, here.told(), course);
        metrics.observe(subject.identity(), course);
        Instant due = ((IncidentDecision.Stay) outcome.last()).until();
        return report(
                incident,
                status(incident, facts, course, sending.outbox(), who, mirroring, now),
                sending.pause(due, course.phase().ended(), now));
    }

    private IncidentStatus status(
            Incident incident,
            Facts facts,
            Course course,
            Outbox outbox,
            Notifications who,
            Mirroring how,
            Instant now) {
        var related = neighbours.related(incident, facts, course);
        var problems = FactCheck.problems(facts, course, now);
        return IncidentStatusFactory.of(incident, course, related, outbox, problems, who, how);
    }

    private UpdateControl<Incident> report(Incident incident, IncidentStatus status, Duration again) {
        UpdateControl<Incident> written = report(incident, status);
        Duration next = refused(incident).findAny().isPresent() ? Shorter.of(again, WHILE_REFUSED) : again;
        return written.rescheduleAfter(written.isNoUpdate() ? next : Shorter.of(next, AFTER_WRITING));
    }
}
