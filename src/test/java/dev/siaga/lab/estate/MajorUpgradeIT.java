package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.lab.City;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** pg_upgrade in the primary city, and then a failover to a city that was cloned from it. */
@Tag("slow")
class MajorUpgradeIT extends FaultScenario {
    /** Follows the steps of docs/operations.md. */
    @Test
    @Order(1)
    @Fault("upgraded")
    void an_upgraded_estate_is_adopted_again() throws SQLException {
        var primary = new CityDatabase(running(), old());
        primary.letGoEverywhere();

        primary.upgrade();
        cloneTheOthers();
        City.ALL.forEach(city -> OperatorInstall.applyEstate(lab(), city));

        failsOver("upgraded");
    }

    @Test
    @Order(2)
    @Fault("paused-upgraded")
    void so_is_one_whose_policy_was_only_paused() throws SQLException {
        patchPolicy("{\"paused\": true}");

        new CityDatabase(running(), old()).upgrade();
        awaitDecision(others(), "OtherDatabase");
        cloneTheOthers();
        patchPolicy("{\"paused\": false}");

        failsOver("paused-upgraded");
    }

    private void cloneTheOthers() {
        for (City city : others()) {
            var database = new CityDatabase(running(), city);
            database.remove();
            database.install(old());
        }
    }

    private void failsOver(String scenario) throws SQLException {
        running().awaitWhole(old(), PATIENCE);
        running().awaitWrites(City.ALL, PATIENCE);
        assertEquals(List.of(), lost());

        faultBegins();
        lab().powerCut(old().name());

        takenOver(scenario);
    }
}
