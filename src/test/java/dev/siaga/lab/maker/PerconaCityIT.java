package dev.siaga.lab.maker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.adapter.patroni.ConfigPatch;
import dev.siaga.adapter.patroni.MemberRecord;
import dev.siaga.city.EstatePods;
import dev.siaga.estate.GivenEstate;
import dev.siaga.lab.City;
import dev.siaga.lab.Patience;
import dev.siaga.lab.SingleCity;
import dev.siaga.lab.estate.LabImages;
import dev.siaga.patroni.OperatorResource;
import dev.siaga.patroni.PatroniAnnotations;
import dev.siaga.patroni.PatroniMembers;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One city whose database Percona's operator keeps. It writes Patroni's whole configuration again and again, and a change of Siaga's must outlast that. */
@Tag("slow")
class PerconaCityIT {
    private static final dev.siaga.adapter.patroni.Maker PERCONA = dev.siaga.adapter.patroni.Maker.PERCONA;
    private static final Duration TO_START = Duration.ofSeconds(120);
    private static final Duration TO_MOVE = Duration.ofSeconds(60);

    @TempDir
    private Path folder;

    @Test
    void a_city_that_leaves_primacy_and_comes_back_to_it_stays_what_it_is() throws IOException {
        var maker = Maker.named("percona");
        try (var city = SingleCity.startWithNodes(folder.resolve("run"), LabImages.withSiaga(maker), 3)) {
            maker.manifests(City.JAKARTA, List.of(City.JAKARTA), folder.resolve("estate"))
                    .forEach(manifest -> city.applyManifests(manifest.toString()));
            Patience.until("a primary", TO_START, () -> roles(city).equals(List.of("primary", "replica")));
            var estate = GivenEstate.of(GivenEstate.KEY, GivenEstate.JAKARTA);
            GivenEstate.rescope(estate, PERCONA.scopeLabel(), "orders-db-ha");
            var members = new PatroniMembers(city.client(), new EstatePods(city.client()));
            var resources = new OperatorResource(city.client(), new PatroniAnnotations(city.client()), members);

            var elsewhere = ConfigPatch.follow("10.20.254.10", 5432, Optional.of("siaga_jakarta"));
            assertEquals(Optional.empty(), resources.change(estate.local(), PERCONA, elsewhere.document()));
            staysLed(city, "standby_leader");

            assertEquals(
                    Optional.empty(),
                    resources.change(
                            estate.local(), PERCONA, ConfigPatch.promote().document()));
            staysLed(city, "primary");
        }
    }

    /** Also when their operator has written once more. */
    private static void staysLed(SingleCity city, String role) {
        Patience.until("a " + role, TO_MOVE, () -> roles(city).contains(role));
        var log = MakersLog.ofPercona(city.logs());
        long written = log.rounds(City.JAKARTA);
        city.kubectl().run("-n", "orders", "annotate", "--overwrite", "postgrescluster", "orders-db", "lab=" + written);
        Patience.until(
                "their operator to write again", TO_MOVE.multipliedBy(2), () -> log.rounds(City.JAKARTA) > written);
        Patience.until("a " + role, TO_MOVE, () -> roles(city).contains(role));
    }

    private static List<String> roles(SingleCity city) {
        return members(city)
                .flatMap(pod -> MemberRecord.role(pod.getMetadata().getAnnotations()).stream())
                .sorted()
                .toList();
    }

    private static Stream<Pod> members(SingleCity city) {
        return city
                .client()
                .pods()
                .inNamespace("orders")
                .withLabel(PERCONA.scopeLabel(), "orders-db-ha")
                .list()
                .getItems()
                .stream();
    }
}
