package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.siaga.lab.City;
import dev.siaga.lab.ClusterBackup;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A city's Kubernetes is restored from a snapshot of its etcd, while its Pods run on. The permit and Patroni's
 * configuration go back in time, and the data doesn't.
 */
@Tag("slow")
class RestoredClusterIT extends FaultScenario {
    @Test
    @Order(1)
    @Fault("cluster-restored")
    void the_primary_city_returns_as_a_standby_with_its_data() {
        var backup = backUp(old());
        var data = DataFolders.of(running());

        faultBegins();
        lab().stopApiServer(old().name());
        City next = takenOver("cluster-restored-takeover");
        backup.restore();

        assertWhole("cluster-restored", next);
        assertEquals(Set.of(), data.clonedSince());
    }

    @Test
    @Order(2)
    @Fault("former-primary-restored")
    void a_standby_city_that_was_primary_in_the_snapshot_is_cloned_and_reports_no_loss() throws SQLException {
        var backup = backUp(old());
        City next = moved();
        var data = DataFolders.of(running());

        backup.restore();

        running().until(old() + " to be cloned", PATIENCE, () -> announces(old(), "Forked"));
        assertWhole("former-primary-restored", next);
        assertEquals(data.podsOf(List.of(old())), data.clonedSince());
        assertEquals(0, History.moves(status(next)).getFirst().lostBytes());
        assertEquals(List.of(), lost());
    }

    @Test
    @Order(3)
    @Fault("former-standby-restored")
    void a_primary_city_that_stood_by_in_the_snapshot_is_replaced_and_follows() {
        var backup = backUp(others().getFirst());
        City restored = moved();

        lab().stopApiServer(restored.name());
        running().until("another city to take over", PATIENCE, () -> moves() > 1);
        backup.restore();

        City next = running().settle();
        assertNotEquals(restored, next);
        assertWhole("former-standby-restored", next);
    }

    private ClusterBackup backUp(City city) {
        return lab().city(city.name()).backUp();
    }

    private City moved() {
        City next = others().getFirst();
        running().policies().askToMove(next, "since-" + epochBefore());
        running().awaitWhole(next, PATIENCE);
        running().policies().withdrawMove();
        running().until("the former primary to stand by", PATIENCE, () -> decides(old(), "Following"));
        return next;
    }

    private void assertWhole(String scenario, City primary) {
        running().awaitWhole(primary, PATIENCE.multipliedBy(2));
        running().awaitWrites(City.ALL, PATIENCE);
        running().awaitSameRows(PATIENCE);
        tell(scenario);
    }
}
