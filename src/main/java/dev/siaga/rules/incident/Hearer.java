package dev.siaga.rules.incident;

import dev.siaga.rules.words.Severity;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A sink that was told of an incident.
 *
 * @param severity the incident's when the sink was told last; empty once it was told that it is over
 * @param pages the entries that called somebody there, oldest first: a pager has an alert for each
 */
public record Hearer(String sink, Optional<Severity> severity, List<Integer> pages) {
    /** The entry that declares an incident, which is always there. */
    static final int DECLARATION = 1;

    private static final int MOST_PAGES = 100;

    public Hearer {
        pages = List.copyOf(pages);
    }

    static Hearer unheard(String sink) {
        return new Hearer(sink, Optional.empty(), List.of());
    }

    /** Of whom nothing is kept but that it was told: all its notices belonged to one alert. */
    public static Hearer earlier(String sink, Optional<Severity> severity) {
        return new Hearer(sink, severity, List.of(DECLARATION));
    }

    /** Whether it was told that the incident lasts, and nothing else since. */
    public boolean concerned() {
        return severity.isPresent();
    }

    /** Without the pages of earlier openings: who answered one of those hasn't answered this one. */
    public Hearer inOpening(Course course) {
        int opening = course.timeline().opening();
        return new Hearer(
                sink, severity, pages.stream().filter(page -> page >= opening).toList());
    }

    Hearer told(Purpose purpose, int entry, Severity now) {
        return switch (purpose) {
            case NEWS -> new Hearer(sink, Optional.of(now), pages);
            case END -> new Hearer(sink, Optional.empty(), pages);
            case PAGE ->
                new Hearer(
                        sink,
                        Optional.of(now),
                        Stream.concat(pages.stream().skip(Math.max(0, pages.size() + 1 - MOST_PAGES)), Stream.of(entry))
                                .toList());
        };
    }
}
