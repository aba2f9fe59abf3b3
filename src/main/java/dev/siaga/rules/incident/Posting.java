package dev.siaga.rules.incident;

import dev.siaga.rules.incident.Timeline.Entry;
import dev.siaga.rules.incident.Timeline.Kind;
import dev.siaga.rules.words.Severity;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds who hears of what is new on a timeline, and whom it calls:
 *
 * <ul>
 *   <li>who is to answer and wasn't called yet, as long as nobody has answered;
 *   <li>who is to answer a reopening, also when an earlier opening called it;
 *   <li>the contact whose turn it is in an escalation, also when it was called before;
 *   <li>everybody who is responsible for a severity that is worse than the one before, also after an acknowledgement.
 * </ul>
 *
 * What came at once calls nobody twice. Whoever was told hears that it got better, and that it ended.
 */
public final class Posting {
    private final RoutingTable routes;
    private final Facts facts;
    private final Course course;
    private final boolean worse;
    private final Set<String> called = new HashSet<>();

    private Posting(RoutingTable routes, Facts facts, Course course, Outbox stored) {
        this.routes = routes;
        this.facts = facts;
        this.course = course;
        Optional<Severity> before = stored.hearers().stream()
                .flatMap(hearer -> hearer.severity().stream())
                .max(Comparator.naturalOrder());
        this.worse = before.map(course.effective()::worseThan).orElse(true);
    }

    /** The outbox with a delivery for each entry that nobody was found for yet. */
    public static Outbox post(RoutingTable routes, Facts facts, Course course, Outbox stored, Instant now) {
        // What was over before anybody could be told is history, not news.
        boolean history = stored.posted() == 0 && course.phase().ended();
        Posting posting = new Posting(routes, facts, course, stored);
        Outbox filled = stored;
        for (Entry entry : course.timeline().entries()) {
            if (entry.number() > filled.posted()) {
                Map<String, Purpose> told = history ? Map.of() : posting.told(entry, filled);
                filled = filled.post(entry.number(), told, course.effective(), now);
            }
        }
        return filled;
    }

    private Map<String, Purpose> told(Entry entry, Outbox outbox) {
        Set<String> fitting = routes.recipients(entry.kind(), facts, course);
        Set<String> turn =
                entry.kind() == Kind.ESCALATED ? routes.contact(facts, course, course.escalations()) : Set.of();
        Map<String, Purpose> told = new LinkedHashMap<>();
        fitting.forEach(sink -> told.put(sink, purpose(entry, outbox.hearer(sink), turn.contains(sink))));
        outbox.hearers().stream()
                .filter(hearer -> hearsBesides(entry.kind(), hearer))
                .forEach(hearer -> told.putIfAbsent(hearer.sink(), besides(entry)));
        return told;
    }

    private static boolean hearsBesides(Kind kind, Hearer hearer) {
        return kind.ends() || hearer.concerned() && (kind.milestone() || kind.rates());
    }

    /** To whom it was told as long as it concerned them. */
    private Purpose besides(Entry entry) {
        return entry.kind().rates() || !course.phaseAt(entry).unresolved() ? Purpose.END : Purpose.NEWS;
    }

    private Purpose purpose(Entry entry, Hearer hearer, boolean turn) {
        Phase phase = course.phaseAt(entry);
        if (!phase.unresolved()) {
            return Purpose.END;
        }
        boolean calls = turn
                || entry.kind() == Kind.REOPENED
                || worse && entry.kind().rates()
                || phase.awaitsAnswer() && !hearer.concerned();
        return calls && entry.number() >= course.timeline().opening() && called.add(hearer.sink())
                ? Purpose.PAGE
                : Purpose.NEWS;
    }
}
