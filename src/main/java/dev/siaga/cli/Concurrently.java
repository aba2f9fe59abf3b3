package dev.siaga.cli;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Gatherers;

/** Many requests that don't depend on each other. One after the other, each would cost the user a round trip to the city. */
public final class Concurrently {
    /** Each needs a connection of its own, and the API server also has permits to renew. */
    static final int AT_ONCE = 8;

    private Concurrently() {}

    /** The answers are in the order of the questions. The first failure in that order is thrown, and ends the others. */
    public static <T, R> List<R> map(Collection<T> all, Function<T, R> ask) {
        return all.stream().gather(Gatherers.mapConcurrent(AT_ONCE, ask)).toList();
    }

    /** Those that pass the test, in their order. */
    static <T> List<T> filter(Collection<T> all, Predicate<T> test) {
        return map(all, one -> Optional.of(one).filter(test)).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    static <T> void forEach(Collection<T> all, Consumer<T> act) {
        map(all, one -> {
            act.accept(one);
            return one;
        });
    }
}
