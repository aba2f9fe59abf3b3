package dev.siaga.operator;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Work that nobody waits for, one turn at a time for each key. Of all that is asked for during a turn only the newest comes after it: it knows the most.
 *
 * @param <K> whose work it is
 */
public final class Errands<K> {
    /** Each has an identity, also where two ask for the same. */
    private static final class Turn {
        private final Runnable work;

        Turn(Runnable work) {
            this.work = work;
        }
    }

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Map<K, Turn> newest = new ConcurrentHashMap<>();
    private final Turnstile turnstile;

    public Errands(Turnstile turnstile) {
        this.turnstile = turnstile;
    }

    public void run(K whose, Runnable work) {
        if (newest.put(whose, new Turn(work)) == null) {
            threads.execute(() -> serve(whose));
        }
    }

    private void serve(K whose) {
        Turn turn;
        try {
            do {
                turn = turnstile.get(() -> {
                    Turn next = newest.get(whose);
                    next.work.run();
                    return next;
                });
            } while (!newest.remove(whose, turn));
        } catch (RuntimeException | Error e) {
            newest.remove(whose); // the next who asks begins anew
            throw e;
        }
    }
}
