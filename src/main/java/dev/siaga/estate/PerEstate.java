package dev.siaga.estate;

import java.util.function.Function;

/**
 * One value for each estate, in that estate's {@link EstateMemory}.
 *
 * @param <T> what is remembered
 */
public final class PerEstate<T> {
    private final Function<EstateView, T> first;

    /** @param first makes an estate's value. If two threads do so at once, both get the same one */
    public PerEstate(Function<EstateView, T> first) {
        this.first = first;
    }

    public T of(EstateView estate) {
        return estate.memory().value(this, () -> first.apply(estate));
    }
}
