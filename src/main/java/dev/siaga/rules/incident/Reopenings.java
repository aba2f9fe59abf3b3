package dev.siaga.rules.incident;

import dev.siaga.rules.incident.FactCheck.Problem;
import dev.siaga.rules.incident.Facts.Deed;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Which of an incident's reopenings is next. None can be removed, so none may keep a later one from calling people. */
public final class Reopenings {
    /** A manifest takes no more. From then on the last one gets a new time whenever the cause returns. */
    public static final int MOST = 20;

    private Reopenings() {}

    static Optional<IncidentDecision> decide(Facts facts, Course course, Instant now) {
        List<Deed> waiting = waiting(facts, course);
        if (!course.phase().next().contains(Phase.REOPENED)
                || waiting.stream().noneMatch(deed -> FactCheck.counts(deed.stamp(), course, now))) {
            return Optional.empty();
        }
        Deed first = waiting.getFirst();
        return Optional.of(
                FactCheck.counts(first.stamp(), course, now)
                        ? new IncidentDecision.Advance(Phase.REOPENED, first.stamp(), first.text())
                        : new IncidentDecision.PassReopening());
    }

    static Optional<Problem> problem(Facts facts, Course course) {
        return waiting(facts, course).stream()
                .findFirst()
                .flatMap(deed -> remedy(deed, course))
                .map(remedy -> new Problem("spec.reopenings", "NotReopenable", remedy));
    }

    private static Optional<String> remedy(Deed deed, Course course) {
        if (!course.phase().next().contains(Phase.REOPENED)) {
            return Optional.of("an incident that is %s can't be reopened: %s"
                    .formatted(
                            course.phase().word(),
                            course.phase().unresolved() ? "it is open, so go on with it" : "declare a new one"));
        }
        return deed.stamp().at().isBefore(course.openedAt())
                ? Optional.of("%s lies before the last opening, %s: write when it came back"
                        .formatted(deed.stamp().at(), course.openedAt()))
                : Optional.empty();
    }

    private static List<Deed> waiting(Facts facts, Course course) {
        List<Deed> all = facts.reopenings();
        if (all.size() > course.reopenings()) {
            return all.subList(course.reopenings(), all.size());
        }
        return all.size() >= MOST && all.getLast().stamp().at().isAfter(course.openedAt())
                ? List.of(all.getLast())
                : List.of();
    }
}
