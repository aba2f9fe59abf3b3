package dev.siaga.primacy;

import dev.siaga.engine.Engine;
import dev.siaga.estate.EstateRuntime;
import dev.siaga.estate.Remembered;
import dev.siaga.quorum.Moves;
import dev.siaga.rules.failover.model.Divergence;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** An old primary's city reports how much WAL only it had. Its running members show that until they are rewound. */
final class LossReport {
    /** Longer than a StatefulSet needs to make a deleted Pod again. */
    private static final Duration CONFIRMED_AFTER = Duration.ofSeconds(2);

    private record Candidate(long epoch, Divergence divergence, long since) {}

    private final Engine engine;
    private final Moves moves;
    private final Remembered<AtomicReference<Candidate>> candidates = new Remembered<>(_ -> new AtomicReference<>());

    LossReport(Engine engine, Moves moves) {
        this.engine = engine;
        this.moves = moves;
    }

    /** Answers what stands in the way: the city must not follow before this is at the quorum. */
    Optional<String> beforeRewind(EstateRuntime estate, long epoch, Optional<Divergence> divergence) {
        return divergence
                .map(shown -> engine.refine(estate, shown))
                .filter(measured -> !moves.diverged(estate, epoch, measured))
                .map(_ -> "the quorum did not take the note of what only this city had");
    }

    /**
     * For a city that had to follow before a member ran, or before the engine knew the end. It needs no memory of that
     * moment, so it also works after a restart of the operator.
     */
    void afterwards(EstateRuntime estate) {
        long now = estate.clock().nanoTime();
        Optional<Candidate> found = estate.reading().moves().stream()
                .filter(move -> move.failover() && move.from().equals(Optional.of(estate.self())))
                .findFirst()
                .filter(move -> move.loss().known().isEmpty())
                .flatMap(move -> estate.reading()
                        .epoch()
                        .flatMap(last -> last.timelines().leftAfter(move.epoch() - 1))
                        .flatMap(fork -> engine.divergenceAt(estate, fork))
                        .map(divergence -> new Candidate(move.epoch(), divergence, now)));
        Candidate first = candidates
                .of(estate)
                .updateAndGet(before -> found.map(
                                next -> before != null && before.divergence().equals(next.divergence()) ? before : next)
                        .orElse(null));
        if (first != null && now - first.since() >= CONFIRMED_AFTER.toNanos()) {
            moves.measured(estate, first.epoch(), first.divergence());
        }
    }
}
