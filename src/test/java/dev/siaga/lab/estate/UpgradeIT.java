package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.siaga.api.v1alpha1.Incident;
import dev.siaga.lab.City;
import dev.siaga.lab.Layout;
import dev.siaga.lab.Patience;
import dev.siaga.lab.Release;
import dev.siaga.lab.Tools;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An estate under load is upgraded from an earlier release and goes back, as docs/upgrade.md says. */
@Tag("slow")
class UpgradeIT extends FaultScenario {
    private Duration longestOutage = Duration.ZERO;

    @Override
    Layout layout() {
        return super.layout().withOperators(2).with(Release.EARLIER);
    }

    @Test
    @Fault("upgrade")
    void an_upgrade_moves_no_primary_and_mixed_versions_fail_over_in_both_directions() {
        failOver("upgrade-earlier-release");
        var storedByEarlier = stored();

        City.ALL.forEach(
                city -> lab().applyManifests(city.name(), Tools.repository().resolve("crds")));
        var upgraded = RunningEstate.except(running().settle()).getFirst();
        rollOut(Release.THIS, upgraded);
        failOver("upgrade-from-earlier");
        int switchovers = running().settle().equals(upgraded) ? 0 : 1;
        running().bringPrimary(upgraded, PATIENCE);
        running().policies().withdrawMove();
        failOver("upgrade-from-upgraded");

        // The earlier release is primary again, and writes the records of synchronous replication.
        running().commitsWait(true);
        primaryLast().forEach(city -> rollOut(Release.THIS, city));
        awaitKept(storedByEarlier);
        var storedByThis = stored();
        primaryLast().forEach(city -> rollOut(Release.EARLIER, city));
        awaitKept(storedByThis);

        running()
                .judges()
                .tell("upgrade from=%s moves=%d rollout_outage_s=%.1f kept_records=%d"
                        .formatted(
                                Release.EARLIER.tag(), moves(), Verdict.seconds(longestOutage), storedByThis.size()));

        running().commitsWait(false);
        assertEquals(3 + switchovers, moves(), "only the failovers and the switchover move the primary");
    }

    private void failOver(String name) {
        var from = running().settle();
        var fault = Instant.now();
        lab().cutOff(from.name());
        var seen = Replacement.await(
                running(), from, fault, RunningEstate.except(from).getLast(), PATIENCE);
        running()
                .judges()
                .tell("%s first_write_s=%.1f primary=%s"
                        .formatted(name, Verdict.seconds(seen.firstWrite()), seen.primary()));
        running().settle();
        running().awaitWrites(City.ALL, PATIENCE);
    }

    private void rollOut(Release release, City city) {
        var primary = running().settle();
        long epoch = running().policies().epoch();
        var since = Instant.now();

        OperatorInstall.rollOut(lab(), release, city);

        assertEquals(primary, running().settle());
        assertEquals(epoch, running().policies().epoch(), "the epoch after the rollout in " + city);
        longestOutage = Collections.max(List.of(longestOutage, longestOutage(since)));
        System.out.printf("%s runs %s%n", city, release.image());
    }

    private List<City> primaryLast() {
        var primary = running().settle();
        return Stream.concat(RunningEstate.except(primary).stream(), Stream.of(primary))
                .toList();
    }

    private void awaitKept(Set<String> before) {
        assertFalse(before.isEmpty());
        Patience.until(
                "all moves and Incidents that were stored",
                PATIENCE,
                () -> stored().containsAll(before),
                () -> ": " + before + ", but there are " + stored());
    }

    /** The moves come from the quorum's documents, and the Incidents from each city's API server. */
    private Set<String> stored() {
        var stored = new TreeSet<String>();
        for (City city : City.ALL) {
            History.moves(status(city))
                    .forEach(move -> stored.add("%s: epoch %d from %s to %s, %s"
                            .formatted(city, move.epoch(), move.from(), move.to(), move.reason())));
            for (Incident incident : new Incidents(lab()).in(city)) {
                stored.add("%s: %s %s"
                        .formatted(
                                city,
                                incident.getMetadata().getName(),
                                incident.getSpec().title()));
            }
        }
        return stored;
    }
}
