package dev.siaga.operator;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * Work that a loop begins again and again, each in a thread of its own. Unlike {@link Errands}, what is asked for
 * while the last one is under way is left out: the loop will ask again.
 *
 * @param <K> whose work it is
 */
public final class Chores<K> {
    private final Set<K> underWay = ConcurrentHashMap.newKeySet();
    private final Executor inTurn;

    /** All at once. */
    public Chores() {
        this.inTurn = Runnable::run;
    }

    public Chores(Turnstile turnstile) {
        this.inTurn = turnstile::run;
    }

    /** Also while it waits for its turn. */
    public boolean underWay(K whose) {
        return underWay.contains(whose);
    }

    public void begin(K whose, Runnable work) {
        if (underWay.add(whose)) {
            Thread.startVirtualThread(() -> {
                try {
                    inTurn.execute(work);
                } finally {
                    underWay.remove(whose);
                }
            });
        }
    }
}
