package dev.siaga.incident.mirror;

import dev.siaga.api.v1alpha1.Incident;
import dev.siaga.api.v1alpha1.IncidentStatus;
import dev.siaga.incident.IncidentStatusFactory;
import dev.siaga.incident.desk.IncidentDesk;
import dev.siaga.incident.mirror.MirrorSight.Mirroring;
import dev.siaga.incident.resource.CourseMapping;
import dev.siaga.incident.resource.Origin;
import dev.siaga.quorum.MirrorDocuments.Body;
import dev.siaga.quorum.MirrorDocuments.Head;
import dev.siaga.quorum.MirrorDocuments.Headline;
import dev.siaga.rules.incident.Course;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** What this city has written of one incident, and what it hasn't yet. */
final class MirrorCopy {
    /** A change that takes no longer to arrive isn't worth a change of the status, which would be the next change. */
    private static final Duration UNNOTICED = Duration.ofSeconds(10);

    private final Function<Body, String> text;
    private volatile String saved = "";
    private volatile String lookedAt = "";
    private volatile Optional<Long> unsavedSince = Optional.empty();
    private volatile String wokenFor = "";

    MirrorCopy(Function<Body, String> text) {
        this.text = text;
    }

    /** Its text, if the quorum doesn't have that yet. */
    Optional<String> changed(Incident incident) {
        String version = incident.getMetadata().getResourceVersion();
        if (version.equals(lookedAt) && unsavedSince.isEmpty()) {
            return Optional.empty();
        }
        lookedAt = version;
        String now = text.apply(new Body(
                Optional.ofNullable(incident.getMetadata().getLabels()).orElse(Map.of()),
                incident.getSpec(),
                incident.getStatus()));
        if (now.equals(saved)) {
            unsavedSince = Optional.empty();
            return Optional.empty();
        }
        unsavedSince = unsavedSince.or(() -> Optional.of(System.nanoTime()));
        return Optional.of(now);
    }

    void saved(String written) {
        saved = written;
        unsavedSince = Optional.empty();
    }

    Mirroring mirroring() {
        boolean late = unsavedSince
                .filter(since -> System.nanoTime() - since > UNNOTICED.toNanos())
                .isPresent();
        if (late) {
            return Mirroring.UNREACHABLE;
        }
        return saved.isEmpty() ? Mirroring.PENDING : Mirroring.MIRRORED;
    }

    /** Whether the reconciler is to tell it in the status; said once for each state, for one that can't be told would be said for ever. */
    boolean untold(Incident incident) {
        String state = incident.getMetadata().getResourceVersion() + mirroring().reason();
        if (tells(incident, mirroring()) || state.equals(wokenFor)) {
            return false;
        }
        wokenFor = state;
        return true;
    }

    private static boolean tells(Incident incident, Mirroring mirroring) {
        return Optional.ofNullable(incident.getStatus())
                .map(IncidentStatus::conditions)
                .filter(conditions -> conditions.stream()
                        .anyMatch(c -> c.getType().equals(IncidentStatusFactory.MIRRORED)
                                && c.getReason().equals(mirroring.reason())))
                .isPresent();
    }

    static Head head(Incident incident, Origin origin, String keeper, String now) {
        Optional<Course> course = CourseMapping.course(incident.getStatus());
        return new Head(
                origin.home(),
                keeper,
                origin.name(),
                origin.uid(),
                Optional.ofNullable(incident.getMetadata().getLabels())
                        .map(labels -> labels.get(IncidentDesk.CAUSE_LABEL))
                        .orElse(null),
                course.map(c -> c.phase().word()).orElse("Declared"),
                course.map(c -> c.steps().getLast().stamp().at().toString())
                        .orElse(incident.getSpec().declared().at()),
                false,
                now,
                new Headline(
                        course.map(c -> c.effective().name())
                                .orElse(incident.getSpec().severity()),
                        incident.getSpec().title(),
                        course.map(c -> c.openedAt().toString())
                                .orElse(incident.getSpec().declared().at())));
    }
}
