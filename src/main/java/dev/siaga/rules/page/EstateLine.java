package dev.siaga.rules.page;

import dev.siaga.rules.words.Availability;
import dev.siaga.rules.words.Availability.Writes;
import dev.siaga.rules.words.SiagaLevel;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One estate. Red at Siaga 1, when writes have stopped without a switchover, or with a SEV1 or SEV2 incident open in any city. Green only at Normal,
 * while writes are accepted, a failover is possible and no incident is open. Orange otherwise. A city may be red in an orange estate: then its users are served by another.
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
        Optional<Decision> doing,
        List<CityLine> cities,
        List<BudgetLine> budgets,
        List<IncidentLine> incidents,
        List<MoveLine> moves,
        Optional<String> witness,
        Availability availability,
        OtherIncidents elsewhere) {
    private static final int WRITES_STOPPED = 1;

    /** What the operator decided last: the word of its reason, and its message in English. */
    public record Decision(String reason, String message) {}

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
        Writes writes = availability.writes();
        if (level == WRITES_STOPPED || writes.stopped() && writes != Writes.SWITCHING) {
            all.add(Because.WRITESSTOPPED);
        } else if (writes != Writes.ACCEPTED) {
            all.add(writes == Writes.SWITCHING ? Because.SWITCHING : Because.WRITESUNKNOWN);
        }
        Light ofIncidents = Light.worst(Stream.concat(
                incidents.stream().map(IncidentLine::light),
                elsewhere.lines().stream().map(OtherIncidents.Line::light)));
        if (ofIncidents != Light.GREEN) {
            all.add(ofIncidents == Light.RED ? Because.SEVEREINCIDENT : Because.INCIDENTOPEN);
        }
        // Siaga 3 says that writes are safe. The level lags, so it isn't repeated while they aren't accepted.
        if (level == SiagaLevel.SIAGA_2.number() && !writes.stopped()) {
            all.add(Because.ATRISK);
        } else if (level == SiagaLevel.SIAGA_3.number() && writes == Writes.ACCEPTED) {
            all.add(Because.DEGRADED);
        }
        if (writes == Writes.ACCEPTED && availability.failover() != Availability.Failover.POSSIBLE) {
            all.add(Because.NOFAILOVER);
        }
        if (unusable.isPresent()) {
            all.add(Because.UNUSABLE);
        }
        if (all.isEmpty() && !elsewhere.unknownIn().isEmpty()) {
            all.add(Because.INCIDENTSUNKNOWN);
        }
        return List.copyOf(all);
    }

    /** In all cities, as far as they are known. */
    public int openIncidents() {
        return incidents.size() + elsewhere.lines().size();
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
