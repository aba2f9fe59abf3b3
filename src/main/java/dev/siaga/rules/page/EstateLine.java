package dev.siaga.rules.page;

import dev.siaga.rules.words.SiagaLevel;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One estate. Red at Siaga 1 (writes have stopped or data is at risk) or with a SEV1 or SEV2 incident open; orange at Siaga 2 or 3, with any other
 * incident open, or when its manifests can't be worked with; green otherwise. A city may be red in an orange estate: then its users are served by another.
 *
 * @param level 0 for Normal, else that of Siaga 3, 2 or 1
 * @param quorumSilentSince since when no majority of the quorum answers; what other cities told is as old
 */
public record EstateLine(
        String namespace,
        String name,
        int level,
        List<String> levelReasons,
        Optional<Primary> primary,
        Optional<Instant> quorumSilentSince,
        Optional<String> unusable,
        Optional<String> doing,
        List<CityLine> cities,
        List<BudgetLine> budgets,
        List<IncidentLine> incidents,
        List<MoveLine> moves,
        Optional<String> witness) {
    private static final int WRITES_STOPPED = 1;

    /**
     * Who holds primacy.
     *
     * @param until when its permit ends unless it is renewed; of another city that is the latest moment at which it can end
     * @param exact whether the permit itself was read
     */
    public record Primary(String city, long epoch, Optional<Instant> until, boolean exact) {
        /** A permit that ended and is still shown: the city may write no more. */
        public boolean ended(Instant now) {
            return until.filter(end -> !end.isAfter(now)).isPresent();
        }
    }

    /** Whether this replica has looked at it. If not, nobody here knows that all is well, or that no city is primary. */
    public boolean seen() {
        return !cities.isEmpty();
    }

    public List<Because> because() {
        List<Because> all = new ArrayList<>();
        if (level == WRITES_STOPPED) {
            all.add(Because.WRITESSTOPPED);
        }
        if (incidents.stream().anyMatch(IncidentLine::severe)) {
            all.add(Because.SEVEREINCIDENT);
        }
        if (level > WRITES_STOPPED) {
            all.add(level == SiagaLevel.SIAGA_2.number() ? Because.ATRISK : Because.DEGRADED);
        }
        if (incidents.stream().anyMatch(i -> !i.severe())) {
            all.add(Because.INCIDENTOPEN);
        }
        if (unusable.isPresent()) {
            all.add(Because.UNUSABLE);
        }
        return List.copyOf(all);
    }

    public Light light() {
        return Because.worst(because());
    }

    public CityPicture picture() {
        return CityPicture.of(cities, primary.map(Primary::city));
    }

    /** What a day of all its cities costs. */
    public List<DayCost> costs() {
        return DayCost.sum(cities);
    }

    /** For the page's own elements. A dash that is alone parts two names: {@code shop/eu-db} isn't {@code shop-eu/db}. */
    public String id() {
        return namespace.replace("-", "--") + "-" + name.replace("-", "--");
    }
}
