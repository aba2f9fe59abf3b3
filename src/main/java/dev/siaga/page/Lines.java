package dev.siaga.page;

import dev.siaga.api.v1alpha1.EstateSummary;
import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.api.v1alpha1.FailoverPolicyStatus;
import dev.siaga.api.v1alpha1.Incident;
import dev.siaga.api.v1alpha1.IncidentSpec;
import dev.siaga.api.v1alpha1.IncidentStatus;
import dev.siaga.api.v1alpha1.ServiceSLO;
import dev.siaga.api.v1alpha1.ServiceSLOStatus;
import dev.siaga.estate.ReportedLosses;
import dev.siaga.operator.DurationText;
import dev.siaga.operator.Freshness;
import dev.siaga.rules.incident.Phase;
import dev.siaga.rules.incident.ResponseTimes;
import dev.siaga.rules.incident.Situation;
import dev.siaga.rules.incident.Timeline;
import dev.siaga.rules.page.BudgetLine;
import dev.siaga.rules.page.CourseLeg;
import dev.siaga.rules.page.IncidentLine;
import dev.siaga.rules.page.MoveLine;
import dev.siaga.rules.page.OtherIncidents;
import dev.siaga.rules.words.Severity;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/** Resources and documents as lines of the page. */
final class Lines {
    private Lines() {}

    /** Empty once it is resolved. */
    static Optional<IncidentLine> incident(Incident incident) {
        IncidentSpec spec = incident.getSpec();
        Optional<IncidentStatus> status = Optional.ofNullable(incident.getStatus());
        Phase phase = status.map(IncidentStatus::phase).flatMap(Lines::phase).orElse(Phase.DECLARED);
        if (!phase.unresolved()) {
            return Optional.empty();
        }
        Severity named = Severity.valueOf(spec.severity());
        Severity severity =
                status.map(IncidentStatus::severity).map(Severity::valueOf).orElse(named);
        ResponseTimes times = times(spec, named, severity);
        Instant opened = Instant.parse(
                status.map(IncidentStatus::openedAt).orElse(spec.declared().at()));
        Duration milder = status.flatMap(Lines::gotWorse)
                .filter(opened::isBefore)
                .map(at -> Duration.between(opened, at))
                .orElse(Duration.ZERO);
        return Optional.of(new IncidentLine(
                incident.getMetadata().getName(),
                spec.title(),
                severity.name(),
                phase.word(),
                spec.declared().by(),
                opened,
                milder.plus(times.respond()),
                milder.plus(times.resolve()),
                !phase.awaitsAnswer()));
    }

    /** When it was given the worst severity that it has had, if it still has that: the times count from there. */
    private static Optional<Instant> gotWorse(IncidentStatus status) {
        return Stream.ofNullable(status.timeline())
                .flatMap(List::stream)
                .filter(entry -> entry.kind().equals(Timeline.Kind.SEVERITY_CHANGED.word()))
                .map(entry -> Instant.parse(entry.at()))
                .max(Comparator.naturalOrder())
                .filter(_ -> Objects.equals(status.namedSeverity(), status.worstSeverity()));
    }

    /** What was agreed for the severity that was named; once it is raised, what holds for the higher one. */
    private static ResponseTimes times(IncidentSpec spec, Severity named, Severity severity) {
        ResponseTimes usual = Arrays.stream(Situation.values())
                .filter(row -> row.word().equals(spec.situation()) && row.severity() == severity)
                .findFirst()
                .map(Situation::times)
                .orElseGet(() -> ResponseTimes.usual(severity));
        return severity.worseThan(named)
                ? ResponseTimes.usual(severity)
                : new ResponseTimes(
                        duration("respondWithin", spec.respondWithin()).orElse(usual.respond()),
                        duration("resolveWithin", spec.resolveWithin()).orElse(usual.resolve()));
    }

    static Optional<BudgetLine> budget(ServiceSLO slo) {
        Optional<ServiceSLOStatus> status = Optional.ofNullable(slo.getStatus());
        Optional<ServiceSLOStatus.Budget> budget = status.map(ServiceSLOStatus::budget);
        Optional<ServiceSLOStatus.Firing> firing = status.map(ServiceSLOStatus::firing);
        return Optional.of(new BudgetLine(
                slo.getMetadata().getName(),
                slo.getSpec().service(),
                "Global".equals(slo.getSpec().scope()),
                optional(slo.getSpec().objective()),
                optional(budget.map(ServiceSLOStatus.Budget::remainingRatio).orElse(null)),
                optional(budget.map(ServiceSLOStatus.Budget::remainingMinutes).orElse(null)),
                firing.map(ServiceSLOStatus.Firing::severity).filter(s -> s.startsWith("SEV")),
                firing.map(ServiceSLOStatus.Firing::tier),
                holds(status, "Evaluated"),
                holds(status, "ReleaseAllowed"),
                status.map(ServiceSLOStatus::exhaustedIn),
                status.map(ServiceSLOStatus::lastEvaluation).map(Instant::parse),
                Freshness.of(slo)));
    }

    /** The rows that {@code kubectl siaga history} prints. */
    static List<MoveLine> moves(FailoverPolicy policy, LongFunction<CourseLeg.Marks> marks) {
        return Stream.ofNullable(policy.getStatus())
                .flatMap(status -> Stream.ofNullable(status.history()))
                .flatMap(List::stream)
                .flatMap(move -> instant(move.startedAt()).map(began -> move(move, began, marks)).stream())
                .toList();
    }

    private static MoveLine move(FailoverPolicyStatus.Move m, Instant began, LongFunction<CourseLeg.Marks> marks) {
        long epoch = Objects.requireNonNullElse(m.epoch(), 0L);
        return new MoveLine(
                epoch,
                Optional.ofNullable(m.from()),
                Objects.toString(m.to(), ""),
                Objects.toString(m.reason(), ""),
                began,
                instant(m.completedAt()),
                optional(m.rtoSeconds()),
                ReportedLosses.of(m),
                m.divergedBytes() == null ? OptionalLong.empty() : OptionalLong.of(m.divergedBytes()),
                marks.apply(epoch));
    }

    /** Only the leading replica reads them at the quorum, so all replicas take them from the status. */
    static OtherIncidents elsewhere(FailoverPolicy policy, String self, boolean quorumAnswers) {
        Optional<EstateSummary> summary =
                Optional.ofNullable(policy.getStatus()).map(FailoverPolicyStatus::summary);
        return new OtherIncidents(
                summary.map(EstateSummary::incidentsElsewhere).stream()
                        .flatMap(List::stream)
                        .map(incident -> new OtherIncidents.Line(
                                Objects.toString(incident.city(), ""),
                                Objects.toString(incident.name(), ""),
                                Objects.toString(incident.phase(), ""),
                                Optional.ofNullable(incident.severity()),
                                Optional.ofNullable(incident.title()),
                                instant(incident.openedAt())))
                        .toList(),
                summary.filter(_ -> quorumAnswers)
                        .map(known -> Objects.requireNonNullElse(known.incidentsUnknownIn(), List.<String>of()))
                        .orElseGet(() -> policy.getSpec().cities().stream()
                                .filter(city -> !city.equals(self))
                                .toList()));
    }

    /** One estate's bad status must not take the page from all others. */
    private static Optional<Instant> instant(String text) {
        try {
            return Optional.ofNullable(text).map(Instant::parse);
        } catch (DateTimeParseException _) {
            return Optional.empty();
        }
    }

    static OptionalDouble optional(Number value) {
        return value == null ? OptionalDouble.empty() : OptionalDouble.of(value.doubleValue());
    }

    private static boolean holds(Optional<ServiceSLOStatus> status, String type) {
        return status.map(ServiceSLOStatus::conditions).stream()
                .flatMap(List<Condition>::stream)
                .anyMatch(c -> type.equals(c.getType()) && "True".equals(c.getStatus()));
    }

    private static Optional<Phase> phase(String word) {
        return Arrays.stream(Phase.values()).filter(p -> p.word().equals(word)).findFirst();
    }

    private static Optional<Duration> duration(String field, String text) {
        return Optional.ofNullable(text).map(t -> DurationText.parse(field, t));
    }
}
