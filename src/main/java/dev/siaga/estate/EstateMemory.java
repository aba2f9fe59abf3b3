package dev.siaga.estate;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/**
 * What the workers keep for one estate. It ends with the policy, however that is deleted. So the next policy of the
 * same name begins as it would with an operator that has just started.
 */
public final class EstateMemory {
    private static final Logger LOG = Logger.getLogger(EstateMemory.class);

    private final Map<PerEstate<?>, Object> values = new ConcurrentHashMap<>();
    private final Map<Object, Runnable> removals = new HashMap<>();
    private boolean ended;

    EstateMemory() {}

    /** Not by computeIfAbsent: one value may be made from another. */
    @SuppressWarnings("unchecked") // A key is only stored with a value of its own type.
    <T> T value(PerEstate<T> key, Supplier<T> first) {
        Object known = values.get(key);
        if (known == null) {
            T made = first.get();
            known = Objects.requireNonNullElse(values.putIfAbsent(key, made), made);
        }
        return (T) known;
    }

    /**
     * Writes something that is kept elsewhere, such as a metric, and removes it when the estate ends. A turn that comes
     * later writes nothing. Neither step may wait for a network: the end waits for them.
     *
     * @param what equal ones are removed once
     */
    public synchronized void untilTheEnd(Object what, Runnable write, Runnable remove) {
        if (!ended) {
            removals.putIfAbsent(what, remove);
            write.run();
        }
    }

    /** Throws nothing: the next estate of this name can't begin until this one has ended. */
    synchronized void end() {
        ended = true;
        removals.forEach((what, remove) -> {
            try {
                remove.run();
            } catch (RuntimeException e) {
                LOG.warnf(e, "not removed with its estate: %s", what);
            }
        });
        removals.clear();
    }
}
