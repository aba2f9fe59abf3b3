package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.lab.City;
import java.util.Set;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the cities keep of their log for each other, and what becomes of those that ask for nothing of the kind. */
@Tag("slow")
class SlotsIT extends FaultScenario {

    @Test
    @Order(1)
    @Fault("slots")
    void standby_cities_hold_back_no_log_and_no_city_is_cloned_anew_when_the_primary_moves() {
        awaitSlotsAt(old());
        var data = DataFolders.of(running());

        lab().cutOff(old().name());
        var next = takenOver("slots-failover");
        lab().healAll();
        running().settle();
        awaitSlotsAt(next);

        running().policies().askToMove(old(), "slots");
        running()
                .until(
                        "the planned move",
                        PATIENCE,
                        () -> running()
                                .estate()
                                .primary()
                                .filter(p -> p.city().equals(old()))
                                .isPresent());
        running().settle();
        awaitSlotsAt(old());

        assertEquals(Set.of(), data.clonedSince(), "databases that were made anew");
        System.out.printf(
                "RESULT name=slots cloned_anew=0 held_in_standby_cities=0 dual_writer_ms=%d%n",
                running().judges().probe().dualWriterMillis());
    }

    @Test
    @Order(2)
    @Fault("no-slot")
    void an_old_primary_follows_and_its_members_start_where_no_city_has_a_slot() {
        City.ALL.forEach(this::takeSlotsOut);

        lab().powerCut(old().name());
        var next = takenOver("no-slot-takeover");
        lab().restore(old().name());

        assertEquals(next, running().settle());
        System.out.printf(
                "RESULT name=no-slot started_members=%d primary=%s dual_writer_ms=%d%n",
                running().estate().members(old()).stream()
                        .filter(member -> member.status().isStreaming())
                        .count(),
                next,
                running().judges().probe().dualWriterMillis());
    }

    private void takeSlotsOut(City city) {
        City.ALL.forEach(
                of -> new CityClusters(lab()).change(city, of, "{\"spec\": {\"streaming\": {\"slot\": null}}}"));
    }

    /** Each other city's slot is there where the primary is, and none is anywhere else. */
    private void awaitSlotsAt(City primary) {
        running().until("slots in " + primary + " only", PATIENCE, () -> {
            for (City city : City.ALL) {
                for (DatabaseMember member : running().estate().members(city)) {
                    var slots = Superuser.ask(
                            member, "SELECT count(*) FROM pg_replication_slots WHERE slot_name LIKE 'siaga%'");
                    if (!slots.equals(city.equals(primary) ? "2" : "0")) {
                        return false;
                    }
                }
            }
            return true;
        });
    }
}
