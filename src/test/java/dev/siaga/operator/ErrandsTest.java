package dev.siaga.operator;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ErrandsTest {
    private static final String ORDERS = "orders";
    private static final String STOCK = "stock";

    private final Errands<String> errands = new Errands<>(Turnstile.brisk());
    private final AtomicInteger ended = new AtomicInteger();
    private final CountDownLatch begun = new CountDownLatch(1);
    private final CountDownLatch held = new CountDownLatch(1);

    private void turn() {
        begun.countDown();
        try {
            held.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        ended.incrementAndGet();
    }

    @Test
    void what_is_asked_for_during_a_turn_has_one_more_after_it_and_holds_up_no_other_estate() {
        errands.run(ORDERS, this::turn);
        await().until(() -> begun.getCount() == 0);
        errands.run(ORDERS, this::turn);
        errands.run(ORDERS, this::turn);
        var other = new CountDownLatch(1);
        errands.run(STOCK, other::countDown);
        await().until(() -> other.getCount() == 0);
        assertEquals(0, ended.get());

        held.countDown();

        await().until(() -> ended.get() == 2);
    }

    @Test
    void no_more_than_so_many_have_a_turn_at_once_and_the_newest_is_done() {
        var few = new Errands<String>(new Turnstile(1, Duration.ofMinutes(1)));
        var done = new CopyOnWriteArrayList<String>();
        few.run(ORDERS, this::turn);
        await().until(() -> begun.getCount() == 0);
        few.run(STOCK, () -> done.add("old"));
        few.run(STOCK, () -> done.add("new"));
        assertEquals(List.of(), done);

        held.countDown();

        await().until(() -> done.equals(List.of("new")));
    }

    @Test
    void after_a_turn_that_failed_there_are_others() {
        errands.run(ORDERS, () -> {
            throw new IllegalStateException("as a test wants it");
        });
        held.countDown();

        await().dontCatchUncaughtExceptions().until(() -> {
            errands.run(ORDERS, this::turn);
            return ended.get() > 0;
        });
    }
}
