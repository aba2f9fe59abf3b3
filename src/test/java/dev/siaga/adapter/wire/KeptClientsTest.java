package dev.siaga.adapter.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.operator.TurnedClock;
import java.io.Closeable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class KeptClientsTest {
    private final TurnedClock clock = new TurnedClock();
    private final KeptClients<Integer, Closeable> clients = new KeptClients<>(clock::nanoTime);
    private final List<Integer> closed = new ArrayList<>();
    private int made;

    private void usedFor(int minutes, int from, int to) {
        for (int minute = 0; minute < minutes; minute++) {
            clock.passes(Duration.ofMinutes(1));
            IntStream.range(from, to).forEach(way -> clients.by(way, this::client));
        }
    }

    private Closeable client(int way) {
        made++;
        return () -> closed.add(way);
    }

    @Test
    void a_hundred_estates_with_secrets_of_their_own_each_keep_their_client() {
        usedFor(10, 0, 100);

        assertEquals(100, made);
        assertEquals(List.of(), closed);
    }

    @Test
    void that_of_a_rotated_secret_is_closed() {
        usedFor(1, 0, 100);
        usedFor(6, 1, 101);

        assertEquals(List.of(0), closed);
    }
}
