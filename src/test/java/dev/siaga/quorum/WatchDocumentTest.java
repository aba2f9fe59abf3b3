package dev.siaga.quorum;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.rules.watch.CityFindings;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WatchDocumentTest {
    @Test
    void what_the_primary_keeps_is_written_as_it_is_read() {
        String text = "{\"walFrom\":16777216}";

        assertEquals(Optional.of(1L << 24), read(text).walFrom());
        assertEquals(text, QuorumDocuments.write(WatchDocument.of(read(text), List.of())));
    }

    @Test
    void without_a_possible_position_it_is_unknown() {
        assertEquals(Optional.empty(), read("{}").walFrom());
        assertEquals(Optional.empty(), read("{\"walFrom\":-1}").walFrom());
    }

    private static CityFindings read(String text) {
        return QuorumDocuments.read(text, WatchDocument.class).orElseThrow().parse();
    }
}
