package dev.siaga.incident.notice;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.notify.Sink;
import dev.siaga.rules.incident.Courier.Receipt;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class DeliveriesTest {
    private static final Duration SOON = Duration.ofSeconds(10);

    private final Deliveries postman = new Deliveries(null);
    private final List<String> ended = new CopyOnWriteArrayList<>();

    @Test
    void a_slow_sink_is_told_in_order_and_holds_up_no_other() {
        var answer = new CompletableFuture<Boolean>();
        assertTrue(start("pager", "Siaga 1", answer::join));
        assertTrue(start("pager", "Siaga 1", answer::join), "its receipt may be asked for again");

        assertFalse(start("pager", "Normal", () -> {}));
        assertTrue(start("chat", "Normal", () -> {}));
        assertTrue(postman.claim("chat Normal", SOON).isPresent());

        answer.complete(true);

        await().atMost(SOON).until(() -> start("pager", "Normal", () -> {}));
        assertTrue(postman.claim("pager Normal", SOON).isPresent());
        assertEquals(List.of("chat Normal", "pager Siaga 1", "pager Normal"), ended);
    }

    /** Each delivery ends where its sink is built, so that no courier is needed. */
    private boolean start(String sink, String level, Runnable answer) {
        String key = sink + " " + level;
        Supplier<Sink> missing = () -> {
            answer.run();
            ended.add(key);
            throw new IllegalStateException("its Secret is missing");
        };
        return postman.startInLine(sink, key, missing, _ -> new Receipt.Later("not reached", Optional.empty()));
    }
}
