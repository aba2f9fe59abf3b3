package dev.siaga.operator;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class RightOfWayTest {
    @Test
    void others_wait_until_the_renewal_is_over() {
        var way = new RightOfWay(Duration.ofHours(1));
        Thread other = Thread.ofVirtual().unstarted(way::give);

        way.take(() -> {
            other.start();
            await().during(Duration.ofMillis(200)).until(other::isAlive);
        });

        await().until(() -> !other.isAlive());
    }

    @Test
    void a_renewal_that_hangs_stops_nobody() {
        var way = new RightOfWay(Duration.ofMillis(100));

        way.take(() -> assertTimeoutPreemptively(Duration.ofSeconds(30), way::give));
    }
}
