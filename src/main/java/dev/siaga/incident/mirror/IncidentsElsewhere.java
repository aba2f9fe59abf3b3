package dev.siaga.incident.mirror;

import dev.siaga.api.v1alpha1.EstateSummary;
import dev.siaga.api.v1alpha1.EstateSummary.IncidentElsewhere;
import dev.siaga.estate.EstateView;
import dev.siaga.estate.PerEstate;
import dev.siaga.quorum.MirrorDocuments.Head;
import dev.siaga.quorum.MirrorDocuments.Headline;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.incident.Phase;
import dev.siaga.rules.words.City;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/**
 * The open incidents that other cities work on, as the quorum last showed them.
 *
 * @param current whether the quorum answered the last question
 */
public record IncidentsElsewhere(List<IncidentElsewhere> all, boolean current) {
    private static final PerEstate<AtomicReference<IncidentsElsewhere>> LAST =
            new PerEstate<>(_ -> new AtomicReference<>(new IncidentsElsewhere(List.of(), false)));

    /** One whose severity isn't reported may be the worst. */
    private static final Comparator<IncidentElsewhere> WORST_FIRST = Comparator.comparing(
                    (IncidentElsewhere incident) -> Objects.toString(incident.severity(), ""))
            .thenComparing(IncidentElsewhere::city)
            .thenComparing(IncidentElsewhere::name);

    public static IncidentsElsewhere of(EstateView estate) {
        return LAST.of(estate).get();
    }

    static IncidentsElsewhere of(Stream<Head> heads, String self, boolean current) {
        return new IncidentsElsewhere(
                heads.filter(head -> !head.over() && head.keeper() != null && head.name() != null)
                        .filter(head -> !head.keeper().equals(self) && !resolved(head))
                        .map(IncidentsElsewhere::incident)
                        .sorted(WORST_FIRST)
                        .toList(),
                current);
    }

    void remember(EstateView estate) {
        LAST.of(estate).set(this);
    }

    /** As many as a status takes. */
    public List<IncidentElsewhere> listed() {
        return all.stream().limit(EstateSummary.MOST_INCIDENTS).toList();
    }

    /** A city without a heartbeat can't tell the quorum of its incidents either. */
    public List<String> unknownIn(Snapshot seen) {
        return seen.otherCities()
                .filter(city -> !current
                        || !(seen.quorum() instanceof Quorum.Reachable q
                                && q.heartbeats().containsKey(city))
                        || all.stream()
                                .skip(EstateSummary.MOST_INCIDENTS)
                                .anyMatch(incident -> incident.city().equals(city.name())))
                .map(City::name)
                .toList();
    }

    private static boolean resolved(Head head) {
        return Arrays.stream(Phase.values())
                .anyMatch(phase -> !phase.unresolved() && phase.word().equals(head.phase()));
    }

    private static IncidentElsewhere incident(Head head) {
        Optional<Headline> headline = Optional.ofNullable(head.headline());
        return new IncidentElsewhere(
                head.keeper(),
                head.name(),
                head.phase(),
                headline.map(Headline::severity).orElse(null),
                headline.map(Headline::title).orElse(null),
                headline.map(Headline::openedAt).orElse(null));
    }
}
