package dev.siaga.pooler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.pooler.Reconnects.Step;
import dev.siaga.rules.words.City;
import dev.siaga.traffic.WriterRoute;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReconnectsTest {
    private static final WriterRoute JAKARTA = to("jakarta", "db-0");
    private static final WriterRoute BANDUNG = to("bandung", "db-0");

    private final Reconnects reconnects = new Reconnects();

    @Test
    void an_operator_that_starts_disconnects_no_client() {
        assertEquals(Step.NONE, at(0, new WriterRoute.Unknown()));
        assertEquals(Step.RECONNECT, at(1, JAKARTA));
    }

    @Test
    void another_city_or_member_drops_the_connections_once_and_reconnects_three_times() {
        settleAt(JAKARTA);

        assertEquals(Step.DROP, at(100, to("jakarta", "db-1")));
        assertEquals(Step.DROP, at(200, BANDUNG));
        assertEquals(
                List.of(201, 203, 210),
                IntStream.range(200, 300)
                        .filter(second -> at(second, BANDUNG) == Step.RECONNECT)
                        .boxed()
                        .toList());
    }

    @Test
    void a_lost_primary_is_dropped_at_once_and_the_clients_of_the_next_one_are_spared() {
        settleAt(JAKARTA);

        assertEquals(Step.DROP, at(100, new WriterRoute.Closed()));
        assertEquals(Step.NONE, at(100, new WriterRoute.Closed()));
        assertEquals(Step.RECONNECT, at(100, BANDUNG));
    }

    @Test
    void a_primary_that_is_unknown_for_a_while_keeps_its_clients() {
        settleAt(JAKARTA);

        assertEquals(Step.NONE, at(100, new WriterRoute.Unknown()));
        assertEquals(Step.NONE, at(101, new WriterRoute.To(new City("jakarta"), Optional.empty())));
        assertEquals(Step.NONE, at(102, JAKARTA));
    }

    @Test
    void after_a_pause_no_connection_is_closed_even_if_the_new_primary_is_named_late() {
        settleAt(JAKARTA);

        reconnects.resumed(
                new WriterRoute.To(new City("bandung"), Optional.empty()), false, Instant.ofEpochSecond(100));

        assertEquals(List.of(), secondsOfSteps());
        assertEquals(Step.DROP, at(200, to("bandung", "db-1")));
    }

    @Test
    void after_a_pause_the_old_primary_city_reconnects_once() {
        settleAt(JAKARTA);

        reconnects.resumed(BANDUNG, true, Instant.ofEpochSecond(100));

        assertEquals(List.of(110), secondsOfSteps());
    }

    private List<Integer> secondsOfSteps() {
        return IntStream.range(100, 200)
                .filter(second -> at(second, BANDUNG) != Step.NONE)
                .boxed()
                .toList();
    }

    private void settleAt(WriterRoute route) {
        at(0, route);
        at(60, route);
    }

    private Step at(int second, WriterRoute route) {
        return reconnects.next(route, Instant.ofEpochSecond(second));
    }

    private static WriterRoute to(String city, String member) {
        return new WriterRoute.To(new City(city), Optional.of(member));
    }
}
