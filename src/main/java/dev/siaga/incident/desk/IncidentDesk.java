package dev.siaga.incident.desk;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.siaga.api.v1alpha1.Incident;
import dev.siaga.api.v1alpha1.IncidentDeed;
import dev.siaga.api.v1alpha1.IncidentSpec;
import dev.siaga.incident.mirror.EstateMirror;
import dev.siaga.incident.mirror.IncidentMirror;
import dev.siaga.incident.mirror.SharedCauses;
import dev.siaga.incident.resource.CourseMapping;
import dev.siaga.incident.resource.DeclaredBefore;
import dev.siaga.operator.NotYet;
import dev.siaga.rules.incident.Cause;
import dev.siaga.rules.incident.Declaring;
import dev.siaga.rules.incident.Reopenings;
import dev.siaga.rules.incident.Stamp;
import dev.siaga.rules.words.Severity;
import dev.siaga.rules.words.Shortened;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import jakarta.inject.Singleton;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/**
 * Where the other controllers declare what went wrong. One cause has one open incident: to declare it again changes nothing, raises it, or reopens
 * it. Every call may be repeated; one that can't reach the API server throws {@link KubernetesClientException}, and is to be repeated; so is one of a
 * cause that all cities see and that throws {@link NotYet}.
 */
@Singleton
public class IncidentDesk {
    public static final String CAUSE_LABEL = "siaga.dev/cause";
    private static final int MOST_OBSERVATIONS = 50;
    private static final int LONGEST_OBSERVATION = 500;
    private static final int LONGEST_TITLE = 200;
    private static final int LONGEST_SUMMARY = 1000;

    private final KubernetesClient client;
    private final IncidentMirror mirror;
    private final SharedCauses shared;
    private final Duration reopenWithin;

    IncidentDesk(
            KubernetesClient client,
            IncidentMirror mirror,
            SharedCauses shared,
            @ConfigProperty(name = "siaga.incident.reopen-within", defaultValue = "1H") Duration reopenWithin) {
        this.client = client;
        this.mirror = mirror;
        this.shared = shared;
        this.reopenWithin = reopenWithin;
    }

    /** What the cause led to, with the incident's name. */
    public Declaring declare(String namespace, Cause cause) {
        Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        List<Incident> had = incidentsOf(namespace, cause.key());
        Declaring decision = decide(namespace, cause, had, now);
        return switch (decision) {
            case Declaring.Leave leave -> leave;
            case Declaring.Open open -> create(namespace, cause, open);
            case Declaring.Raise raise -> {
                seenAgain(DeclaredBefore.named(had, raise.name()).getSpec(), cause, raise.to())
                        .send(resource(namespace, raise.name()));
                yield raise;
            }
            case Declaring.Resume resume -> {
                seenAgain(DeclaredBefore.named(had, resume.name()).getSpec(), cause, resume.severity())
                        .send(resource(namespace, resume.name()));
                yield resume;
            }
            case Declaring.Reopen reopen -> {
                reopened(DeclaredBefore.named(had, reopen.name()).getSpec(), cause, reopen, now)
                        .send(resource(namespace, reopen.name()));
                yield reopen;
            }
        };
    }

    private Declaring decide(String namespace, Cause cause, List<Incident> had, Instant now) {
        Optional<EstateMirror> estate = mirror.of(namespace);
        if (cause.shared() && !mirror.knowsEstates()) {
            throw new NotYet("the estates aren't listed yet");
        }
        if (cause.shared() && estate.isPresent()) {
            return shared.decide(estate.get(), cause, had, now, reopenWithin);
        }
        Declaring decision =
                Declaring.decide(cause, had.stream().map(DeclaredBefore::known).toList(), now, reopenWithin);
        // A city that was lost and is back sees the cause of an incident that goes on where it was adopted.
        return decision instanceof Declaring.Open || decision instanceof Declaring.Reopen
                ? mirror.elsewhere(namespace, Cause.base(cause.key()))
                        .<Declaring>map(head -> new Declaring.Leave(head.name()))
                        .orElse(decision)
                : decision;
    }

    /**
     * The cause of an open incident has calmed down, by whatever hysteresis its measurer has. Says false when no incident of it is open. It counts
     * until the cause is declared again.
     */
    public boolean calm(String namespace, String cause, Instant since) {
        mirror.of(namespace).ifPresent(estate -> shared.calm(estate, Cause.base(cause)));
        Optional<Incident> open = incidentsOf(namespace, cause).stream()
                .filter(incident -> CourseMapping.phase(incident).unresolved())
                .filter(incident -> incident.getSpec().calmSince() == null)
                .findFirst();
        open.ifPresent(incident -> new SpecPatch()
                .set("calmSince", since.truncatedTo(ChronoUnit.SECONDS).toString())
                .send(resource(namespace, incident.getMetadata().getName())));
        return open.isPresent();
    }

    /** Whether the incidents that are watched have no open one of this cause; false when none are. One declared a moment ago may be missed. */
    boolean certainlyCalm(String namespace, String cause) {
        return mirror.of(namespace)
                .filter(estate -> !estate.locals().hasOpen(Cause.base(cause)))
                .isPresent();
    }

    /** Whether an incident of this cause is open in this city. */
    public boolean isOpen(String namespace, String cause) {
        return incidentsOf(namespace, cause).stream()
                .anyMatch(incident -> CourseMapping.phase(incident).unresolved());
    }

    /**
     * Something was learned of a cause: it goes onto the timeline of its last incident, whatever phase that is in, or of the one that it was
     * merged into. The same text is written once. Says false when the cause has no incident, or one that has no room any more.
     */
    public boolean observe(String namespace, String cause, String text, Instant at) {
        String told = Shortened.to(LONGEST_OBSERVATION, text);
        Optional<Incident> found = incidentsOf(namespace, cause).stream()
                .max(Comparator.comparingInt(
                        incident -> DeclaredBefore.known(incident).number()))
                .map(this::goingOn);
        List<IncidentDeed> before = found.map(i -> i.getSpec().observations()).orElse(List.of());
        if (before.stream().anyMatch(deed -> deed.text().equals(told))) {
            return true;
        }
        boolean room = found.isPresent() && before.size() < MOST_OBSERVATIONS;
        if (room) {
            new SpecPatch()
                    .onlyIfStill(found.get())
                    .append(
                            "observations",
                            found.get().getSpec().observations(),
                            at.truncatedTo(ChronoUnit.SECONDS),
                            told)
                    .send(resource(namespace, found.get().getMetadata().getName()));
        }
        return room;
    }

    private Incident goingOn(Incident incident) {
        // What was merged into an incident of another city names that city before it.
        return Optional.ofNullable(incident.getSpec().mergedInto())
                .filter(other -> !other.contains("/"))
                .map(other ->
                        resource(incident.getMetadata().getNamespace(), other).get())
                .orElse(incident);
    }

    private Declaring create(String namespace, Cause cause, Declaring.Open open) {
        Incident incident = new Incident();
        incident.getMetadata().setName(open.name());
        incident.getMetadata().setNamespace(namespace);
        incident.getMetadata().setLabels(labels(cause));
        incident.setSpec(spec(cause));
        try {
            client.resource(incident).create();
            return open;
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_CONFLICT) {
                return new Declaring.Leave(open.name());
            }
            throw e;
        }
    }

    private static Map<String, String> labels(Cause cause) {
        Map<String, String> labels = new HashMap<>();
        labels.put("app.kubernetes.io/managed-by", "siaga");
        labels.put(CAUSE_LABEL, Cause.base(cause.key()));
        if (cause.shared()) {
            labels.put(SharedCauses.LABEL, "true");
        }
        return labels;
    }

    private IncidentSpec spec(Cause cause) {
        ObjectNode spec = JsonNodeFactory.instance.objectNode();
        spec.put("title", Shortened.to(LONGEST_TITLE, cause.title()));
        spec.put("summary", Shortened.to(LONGEST_SUMMARY, cause.summary()));
        spec.put("severity", cause.severity().name());
        cause.situation().ifPresent(row -> spec.put("situation", row.word()));
        cause.respondWithin().ifPresent(time -> spec.put("respondWithin", SpecPatch.text(time)));
        cause.resolveWithin().ifPresent(time -> spec.put("resolveWithin", SpecPatch.text(time)));
        spec.put("cause", cause.key());
        cause.trace().ifPresent(id -> spec.put("traceID", id));
        spec.putObject("declared")
                .put("by", Stamp.SIAGA)
                .put("at", cause.seen().truncatedTo(ChronoUnit.SECONDS).toString());
        ObjectNode affected = spec.putObject("affected");
        cause.affected().cities().forEach(affected.putArray("cities")::add);
        cause.affected().services().forEach(affected.putArray("services")::add);
        cause.affected().databases().forEach(affected.putArray("databases")::add);
        return client.getKubernetesSerialization().convertValue(spec, IncidentSpec.class);
    }

    private List<Incident> incidentsOf(String namespace, String cause) {
        return client.resources(Incident.class)
                .inNamespace(namespace)
                .withLabel(CAUSE_LABEL, Cause.base(cause))
                .list()
                .getItems();
    }

    private Resource<Incident> resource(String namespace, String name) {
        return client.resources(Incident.class).inNamespace(namespace).withName(name);
    }

    private static SpecPatch reopened(IncidentSpec spec, Cause cause, Declaring.Reopen reopen, Instant now) {
        SpecPatch patch = seenAgain(spec, cause, reopen.severity());
        String text = "it is back: " + Shortened.to(LONGEST_TITLE, cause.title());
        return spec.reopenings() != null && spec.reopenings().size() >= Reopenings.MOST
                ? patch.replaceLast("reopenings", spec.reopenings(), now, text)
                : patch.append("reopenings", spec.reopenings(), now, text);
    }

    private static SpecPatch seenAgain(IncidentSpec spec, Cause cause, Severity severity) {
        SpecPatch patch = new SpecPatch().set("severity", severity.name()).remove("calmSince", spec.calmSince());
        // The API server takes nothing that is closed and lacks the postmortem that its severity needs.
        if (severity.needsPostmortem() && !Severity.valueOf(spec.severity()).needsPostmortem()) {
            patch.remove("closed", spec.closed());
        }
        return severity == cause.severity() ? patch.timed(spec, cause) : patch;
    }
}
