package dev.siaga.lab.estate;

import dev.siaga.lab.City;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two of the quorum's three members stand still: nobody writes, and everybody is to go on reading. */
@Tag("slow")
class NoMajorityIT extends FaultScenario {
    @Test
    @Fault("no-majority")
    void readers_stay_with_their_members_and_follow_one_whose_pod_is_replaced() {
        var city = others().getFirst();
        var replaced = running().estate().replica(city);
        running().until("readers to be led to both members", PATIENCE, () -> readsEveryMember(city));
        others().forEach(other -> lab().quorum().stop(other.name()));
        running()
                .until(
                        "the primary to stop",
                        PATIENCE,
                        () -> running().estate().role(city).equals("standby, not streaming"));

        client(city)
                .pods()
                .inNamespace(Estate.NAMESPACE)
                .withName(replaced.pod())
                .delete();

        running()
                .until(
                        "readers to be led to the leader and to the new Pod",
                        PATIENCE,
                        () -> readsEveryMember(city) && hasAnotherAddress(replaced));
        others().forEach(other -> lab().quorum().resume(other.name()));
        running().judges().tell("no-majority");
    }

    private boolean hasAnotherAddress(DatabaseMember before) {
        return running().estate().members(before.city()).stream()
                .anyMatch(now -> now.pod().equals(before.pod()) && !now.ip().equals(before.ip()));
    }

    private boolean readsEveryMember(City city) {
        List<String> all = running().estate().members(city).stream()
                .map(DatabaseMember::ip)
                .toList();
        return running().estate().led(city, "orders-ro").equals(all);
    }
}
