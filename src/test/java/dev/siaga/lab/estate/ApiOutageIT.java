package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.lab.City;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A city that loses its own API server for so long that everything which waits for it has given up, or
 * whose API server stays slow. */
@Tag("slow")
class ApiOutageIT extends FaultScenario {
    private static final Duration OUTAGE = Duration.ofSeconds(100);
    private static final String API_SERVER = "kube-apiserver";
    private static final Duration ASLEEP = Duration.ofMillis(5500);
    private static final Duration AWAKE = Duration.ofMillis(500);

    @Test
    @Fault("api-down-100s")
    void a_primary_city_without_an_api_server_for_a_long_time_is_replaced_once_and_returns_as_a_standby() {
        var restarts = new FenceWatch(running()).restarts(old());
        lab().stopApiServer(old().name());
        var primary = takenOver("api-down-100s");

        running()
                .until(
                        "the outage to last",
                        OUTAGE.plus(PATIENCE),
                        () -> Instant.now().isAfter(begun().plus(OUTAGE)));
        assertEquals(epochBefore() + 1, running().policies().epoch(), "nothing moved again");
        lab().startApiServer(old().name());
        var back = Instant.now();

        assertEquals(primary, running().settle());
        running().awaitWrites(City.ALL, PATIENCE);
        System.out.printf(
                "RESULT name=api-down-100s-healed healed_s=%.1f epochs=%d member_restarts=%d%n",
                Duration.between(back, Instant.now()).toMillis() / 1000.0,
                running().policies().epoch() - epochBefore(),
                new FenceWatch(running()).restarts(old()) - restarts);
        assertEquals(epochBefore() + 1, running().policies().epoch(), "one move in all");
    }

    @Test
    @Fault("api-stays-slow")
    void a_primary_city_whose_api_server_stays_slow_does_not_take_primacy_back_for_ever() {
        running().until("another city to write", PATIENCE.multipliedBy(2), () -> {
            answerLate();
            return moves() > 0;
        });

        assertNotEquals(old(), running().settle());
        long epochs = running().policies().epoch() - epochBefore();
        tell("api-stays-slow epochs=" + epochs);
        assertTrue(epochs <= 4, "the slow city won again and again: " + epochs + " epochs");
    }

    /** So late that permits run out, but soon enough that the city is still heard of. */
    private void answerLate() {
        lab().stopProcess(old().name(), API_SERVER);
        try {
            RunningEstate.last(ASLEEP);
        } finally {
            lab().continueProcess(old().name(), API_SERVER);
        }
        RunningEstate.last(AWAKE);
    }
}
