package dev.siaga.adapter.patroni;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.rules.failover.model.Lsn;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogEndTest {
    @Test
    void timeline_and_position_are_read_from_the_tag_that_patroni_writes_onto_its_pod() {
        assertEquals(
                Optional.of(new LogEnd(3, new Lsn(0x1_0601_4718L))),
                of("{\"role\":\"replica\",\"tags\":{\"siaga_log_end\":\"3:1/6014718\"}}"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "[",
                "{\"tags\":{\"siaga_log_end\":\"\"}}",
                "{\"tags\":{\"siaga_log_end\":7}}",
                "{\"tags\":{\"siaga_log_end\":\"3:1/6014718 \"}}",
                "{\"tags\":{\"siaga_log_end\":\"3:FFFFFFFF/0\"}}",
                "{\"tags\":[]}"
            })
    void whatever_else_stands_there_tells_nothing(String status) {
        assertEquals(Optional.empty(), of(status));
    }

    private static Optional<LogEnd> of(String status) {
        return LogEnd.in(Map.of("status", status));
    }
}
