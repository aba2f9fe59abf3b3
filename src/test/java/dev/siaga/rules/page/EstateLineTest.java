package dev.siaga.rules.page;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.rules.words.Availability;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EstateLineTest {
    @ParameterizedTest
    @CsvSource({"orders, orders, orders-orders", "shop, eu-db, shop-eu--db", "shop-eu, db, shop--eu-db"})
    void estates_whose_names_are_alike_when_joined_have_places_of_their_own_on_the_page(
            String namespace, String name, String id) {
        var line = new EstateLine(
                namespace,
                name,
                0,
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                Optional.empty(),
                Availability.UNKNOWN,
                new OtherIncidents(List.of(), List.of()));

        assertEquals(id, line.id());
    }
}
