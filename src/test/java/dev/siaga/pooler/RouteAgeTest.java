package dev.siaga.pooler;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.rules.words.City;
import dev.siaga.traffic.WriterRoute;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RouteAgeTest {
    private final RouteAge age = new RouteAge();

    @Test
    void a_new_route_counts_only_after_the_period_of_kube_proxy() {
        assertFalse(at(0, to("jakarta", "db-0")));
        assertTrue(at(5_000, to("jakarta", "db-0")));
        assertFalse(at(6_000, new WriterRoute.To(new City("bandung"), Optional.empty())));
        assertFalse(at(7_000, to("bandung", "db-1")));
        assertTrue(at(7_500, to("bandung", "db-1")));
    }

    @Test
    void a_route_that_comes_back_is_a_new_one() {
        at(0, to("jakarta", "db-0"));

        assertFalse(at(5_000, new WriterRoute.Closed()));
        assertFalse(at(9_000, new WriterRoute.Closed()));
        assertFalse(at(10_000, to("jakarta", "db-0")));
    }

    @Test
    void a_moment_without_a_known_primary_changes_nothing_but_another_member_does() {
        at(0, to("bandung", "db-0"));
        at(1_000, new WriterRoute.Unknown());

        assertTrue(at(1_500, to("bandung", "db-0")));
        assertFalse(at(2_000, to("bandung", "db-1")));
    }

    private boolean at(long millis, WriterRoute route) {
        age.saw(route, Instant.ofEpochMilli(millis));
        return age.onAllNodes(Instant.ofEpochMilli(millis));
    }

    private static WriterRoute to(String city, String member) {
        return new WriterRoute.To(new City(city), Optional.of(member));
    }
}
