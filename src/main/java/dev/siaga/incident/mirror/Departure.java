package dev.siaga.incident.mirror;

import dev.siaga.adapter.etcd.QuorumAnswer.Answered;
import dev.siaga.adapter.etcd.Revision;
import dev.siaga.estate.EstateView;
import dev.siaga.quorum.IncidentStore;
import dev.siaga.quorum.IncidentStore.Held;
import dev.siaga.quorum.IncidentStore.Reading;
import dev.siaga.quorum.MirrorDocuments.Head;
import dev.siaga.rules.incident.Keeping;
import dev.siaga.rules.words.City;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jboss.logging.Logger;

/** What is left to do at the quorum once an estate is deleted in this city: what a human deleted with it isn't to come back. */
final class Departure {
    private static final Logger LOG = Logger.getLogger(Departure.class);
    /** A quorum that is deleted as well never answers, and each try holds up the other estates. */
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private final EstateView estate;
    private final IncidentStore store;
    private final LocalIncidents locals;
    private final long begun = System.nanoTime();
    private boolean done;

    Departure(EstateView estate, IncidentStore store, LocalIncidents locals) {
        this.estate = estate;
        this.store = store;
        this.locals = locals;
    }

    /** To be called until nothing is kept in this city's name. */
    void turn() {
        if (done || System.nanoTime() - begun > PATIENCE.toNanos()) {
            return;
        }
        if (store.read(estate.key()) instanceof Answered<Reading>(Reading read, Revision _)) {
            List<Held<Head>> kept = read.heads().values().stream()
                    .filter(held ->
                            !held.value().over() && held.value().keeper().equals(self()))
                    .toList();
            kept.forEach(this::leave);
            done = kept.isEmpty();
        }
    }

    private void leave(Held<Head> held) {
        Head head = held.value();
        switch (Keeping.leave(
                new Keeping.Kept(head.home(), head.keeper(), head.over()), locals.state(head.uid()), sight())) {
            case Keeping.Forget _ -> {
                store.forget(estate.key(), head.uid(), held.revision());
                LOG.infof(
                        "estate=%s incident=%s the estate is deleted: the quorum forgets it",
                        estate.key(), head.name());
            }
            case Keeping.Bury _ ->
                store.bury(
                        estate.key(),
                        head.buried(Instant.now().truncatedTo(ChronoUnit.MILLIS).toString()),
                        held.revision());
            default -> {}
        }
    }

    private Keeping.Sight sight() {
        List<String> cities = estate.estate().cities().stream().map(City::name).toList();
        return new Keeping.Sight(self(), cities, Optional.empty(), Set.of(), Set.of());
    }

    private String self() {
        return estate.self().name();
    }
}
