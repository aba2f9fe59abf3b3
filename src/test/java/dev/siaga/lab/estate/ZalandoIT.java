package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.lab.City;
import dev.siaga.lab.maker.Maker;
import dev.siaga.lab.maker.MakersLog;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Databases that Zalando's operator makes, and syncs up to six times a minute all the while: Siaga moves the primary,
 * that operator keeps the rest, and neither undoes what the other did.
 */
@Tag("slow")
class ZalandoIT extends FaultScenario {
    private static final Duration WATCHED = Duration.ofSeconds(27);
    private static final String CONFIGURES = "patching Postgres config";
    private static final Map<String, String> CLUSTER = Map.of("cluster-name", Estate.SCOPE);

    private Map<String, String> poolers;

    @Override
    Maker maker() {
        return Maker.named("zalando");
    }

    @BeforeEach
    void rememberPoolers() {
        poolers = poolers();
    }

    @AfterEach
    void poolers_are_left_alone_and_backups_run() {
        running().settle();
        assertEquals(poolers, poolers());
        City.ALL.forEach(city -> assertTrue(
                pods(city, "spilo-logical-backup")
                        .anyMatch(pod -> pod.getMetadata().getDeletionTimestamp() == null),
                () -> "no backup in " + city));
    }

    @Test
    @Order(1)
    @Fault("zalando-stays")
    void what_both_operators_have_made_stays_as_it_is() {
        var configured = log().lines(CONFIGURES);
        var objects = generations();

        log().awaitRounds(2, PATIENCE);
        awaitNothingMovesFor(WATCHED);

        assertEquals(configured, log().lines(CONFIGURES), "their operator found Patroni's settings as it wants them");
        assertEquals(objects, generations());
        tell("zalando-stays");
    }

    @Test
    @Order(2)
    @Fault("zalando-power-cut")
    void a_city_that_loses_power_is_replaced_and_rejoins() {
        lab().powerCut(old().name());

        var primary = takenOver("zalando-power-cut");

        lab().restore(old().name());
        staysWith(primary);
    }

    @Test
    @Order(3)
    @Fault("zalando-cut-off")
    void a_city_that_is_cut_off_turns_read_only_and_is_rewound() {
        lab().cutOff(old().name());

        var primary = takenOver("zalando-cut-off");
        assertEquals("read-only", running().estate().role(old()));

        lab().healAll();
        staysWith(primary);
    }

    @Test
    @Order(4)
    @Fault("zalando-switchover")
    void a_planned_move_loses_no_row_and_stays() throws Exception {
        var to = others().getFirst();
        running().policies().askToMove(to, "planned");

        running().awaitWhole(to, PATIENCE);
        staysWith(to);
        assertEquals(List.of(), lost());
        tell("zalando-switchover");
        running().policies().withdrawMove();
    }

    @Test
    @Order(5)
    @Fault("zalando-cloned")
    void a_standby_city_whose_data_is_gone_is_cloned_from_nothing() {
        var city = others().getFirst();
        var before = claims(city);
        before.forEach(claim -> client(city).resource(claim).delete());
        pods(city, "spilo").forEach(pod -> client(city).resource(pod).delete());

        running()
                .until(
                        "new claims in " + city,
                        PATIENCE,
                        () -> claims(city).size() == before.size()
                                && uids(claims(city))
                                        .noneMatch(uid -> uids(before).anyMatch(uid::equals)));
        staysWith(old());
        assertUnnoticed();
        tell("zalando-cloned");
    }

    @Test
    @Order(6)
    @Fault("zalando-patroni-crashed")
    void a_primary_that_outlives_its_patroni_is_ended_before_another_city_writes() {
        var primary = running().estate().awaitPrimary();
        lab().runInPod(old().name(), Estate.NAMESPACE, primary.pod(), "pkill -KILL -x patroni");
        lab().cutOff(old().name());

        takenOver("zalando-patroni-crashed");
    }

    /** The estate is whole with this primary, and is still when every operator has synced since. */
    private void staysWith(City primary) {
        assertEquals(primary, running().settle());
        log().awaitRounds(1, PATIENCE);
        assertEquals(primary, running().settle());
    }

    private MakersLog log() {
        return MakersLog.ofZalando(lab().logs());
    }

    private Map<String, String> poolers() {
        return City.ALL.stream()
                .flatMap(city -> pods(city, "db-connection-pooler")
                        .map(Pod::getMetadata)
                        .map(pod -> Map.entry(city + "/" + pod.getName(), pod.getUid())))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, (one, _) -> one, TreeMap::new));
    }

    private Stream<Pod> pods(City city, String application) {
        return client(city)
                .pods()
                .inNamespace(Estate.NAMESPACE)
                .withLabels(CLUSTER)
                .withLabel("application", application)
                .list()
                .getItems()
                .stream();
    }

    private List<PersistentVolumeClaim> claims(City city) {
        return client(city)
                .persistentVolumeClaims()
                .inNamespace(Estate.NAMESPACE)
                .withLabels(CLUSTER)
                .list()
                .getItems();
    }

    private static Stream<String> uids(List<PersistentVolumeClaim> claims) {
        return claims.stream().map(claim -> claim.getMetadata().getUid());
    }

    /** How often the objects of their operator were changed, whoever did. */
    private Map<String, Long> generations() {
        return City.ALL.stream()
                .flatMap(city -> Stream.of(
                                client(city)
                                        .apps()
                                        .statefulSets()
                                        .inNamespace(Estate.NAMESPACE)
                                        .withLabels(CLUSTER)
                                        .list()
                                        .getItems(),
                                client(city)
                                        .apps()
                                        .deployments()
                                        .inNamespace(Estate.NAMESPACE)
                                        .withLabels(CLUSTER)
                                        .list()
                                        .getItems())
                        .flatMap(List::stream)
                        .map(HasMetadata::getMetadata)
                        .map(object -> Map.entry(city + "/" + object.getName(), generation(object))))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, (one, _) -> one, TreeMap::new));
    }

    private static long generation(ObjectMeta object) {
        return object.getGeneration();
    }
}
