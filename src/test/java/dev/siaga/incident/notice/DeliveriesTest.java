package dev.siaga.incident.notice;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.adapter.notify.Sink;
import dev.siaga.operator.QueueScheduler;
import dev.siaga.rules.incident.Courier.Receipt;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DeliveriesTest {
    @Test
    void a_namespace_has_its_share_of_deliveries_and_holds_up_no_other() {
        var deliveries = new Deliveries(null, new QueueScheduler(false));
        var begun = new AtomicInteger();
        var released = new CompletableFuture<Void>();
        Supplier<Sink> hanging = () -> {
            begun.incrementAndGet();
            released.join();
            throw new IllegalStateException("released");
        };
        int many = 2 * Deliveries.AT_ONCE;

        IntStream.range(0, many).forEach(i -> deliveries.start("shop/" + i, hanging, null));
        await().until(() -> begun.get() >= Deliveries.AT_ONCE);
        Receipt other = deliveries.attempt(
                "orders/1",
                () -> {
                    throw new IllegalStateException("its turn");
                },
                null);

        assertEquals(new Receipt.Later("its turn", Optional.empty()), other);
        assertEquals(Optional.empty(), deliveries.claim("shop/0", Duration.ofMillis(200)));
        assertEquals(Deliveries.AT_ONCE, begun.get());
        released.complete(null);
        await().until(() -> begun.get() == many);
    }
}
