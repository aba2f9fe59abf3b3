package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.lab.City;
import dev.siaga.lab.estate.EstateInGit.Part;
import dev.siaga.lab.maker.Maker;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** With Patroni in a StatefulSet. */
@Tag("slow")
class GitOpsIT extends GitOpsScenario {
    @Override
    Maker maker() {
        return Maker.MANIFESTS;
    }

    @Override
    String databaseKind() {
        return "statefulsets";
    }

    @Test
    @Order(1)
    @Fault("gitops")
    void flux_installs_an_estate_and_reverts_nothing_of_its_failover() {
        failOverAndReconcile("gitops");
    }

    @Test
    @Order(2)
    @Fault("gitops-prune")
    void a_prune_in_one_city_leaves_the_fence_or_opens_an_incident() {
        City primary = running().settle();
        City standby = running().lab().others(primary).getFirst();

        String manifests = prune(primary, "CityCluster");
        RunningEstate.last(Duration.ofSeconds(20)); // longer than the permit
        assertTrue(isFenced(primary));
        running().awaitWrites(List.of(primary), PATIENCE);
        restore(primary, manifests, primary);

        Duration inStandby = prunePolicy(standby, primary, standby + " is down", primary);
        Duration inPrimary = prunePolicy(primary, standby, "orders has lost its fence", primary);

        running()
                .judges()
                .tell("gitops-prune standby_incident_s=%d primary_incident_s=%d"
                        .formatted(inStandby.toSeconds(), inPrimary.toSeconds()));
        running().verifyHealed(PATIENCE);
    }

    /** Answers how long the other city took to open its Incident. */
    private Duration prunePolicy(City city, City other, String title, City primary) {
        var incidents = new Incidents(running().lab());
        Instant pruned = Instant.now();
        String manifests = prune(city, "FailoverPolicy");
        running()
                .until(
                        "the Incident '%s' in %s".formatted(title, other),
                        PATIENCE,
                        () -> incidents.in(other).stream()
                                .anyMatch(one -> one.getSpec().title().equals(title)
                                        && one.getSpec().severity().equals("SEV2")));
        Duration took = Duration.between(pruned, Instant.now());
        assertFalse(isFenced(city));
        restore(city, manifests, primary);
        return took;
    }

    /** Answers the manifests from before. */
    private String prune(City city, String kind) {
        say("Flux prunes each %s in %s".formatted(kind, city));
        // A policy without its CityClusters isn't ready, and Flux would wait for it instead of applying the repair.
        git().flux().change(Part.ESTATE.in(city), "{\"spec\": {\"prune\": true, \"wait\": false}}");
        return git().change(
                        Part.ESTATE,
                        city,
                        text -> Stream.of(text.split("(?m)^---\n"))
                                .filter(document -> !document.contains("\nkind: " + kind + "\n"))
                                .collect(Collectors.joining("---\n")));
    }

    private void restore(City city, String manifests, City primary) {
        git().change(Part.ESTATE, city, _ -> manifests);
        assertEquals(primary, running().settle());
        running().until("the fence of " + city, PATIENCE, () -> isFenced(city));
    }

    private boolean isFenced(City city) {
        return running()
                .lab()
                .kubectl(city.name())
                .run("get", "validatingadmissionpolicybinding", "siaga-primacy.orders.orders")
                .succeeded();
    }
}
