package dev.siaga.primacy;

import java.util.Optional;
import java.util.function.Supplier;

/** What became of a decision. A blocked one is made again from a new observation. */
public sealed interface Outcome {
    Outcome DONE = new Done();

    record Done() implements Outcome {}

    record Blocked(String reason) implements Outcome {}

    static Outcome of(Optional<String> obstacle) {
        return obstacle.<Outcome>map(Blocked::new).orElse(DONE);
    }

    static Outcome doneIf(boolean done, String otherwise) {
        return done ? DONE : new Blocked(otherwise);
    }

    default boolean isDone() {
        return this instanceof Done;
    }

    default Optional<String> obstacle() {
        return this instanceof Blocked(String reason) ? Optional.of(reason) : Optional.empty();
    }

    /** Takes the next step only if this one is done. */
    default Outcome then(Supplier<Outcome> next) {
        return isDone() ? next.get() : this;
    }
}
