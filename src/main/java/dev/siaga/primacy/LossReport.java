package dev.siaga.primacy;

import dev.siaga.engine.Engines;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.PerEstate;
import dev.siaga.quorum.Moves;
import dev.siaga.rules.failover.model.Divergence;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.LastPrimary;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Outage;
import dev.siaga.rules.failover.model.PrimaryChange;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.model.TimelineHistory;
import dev.siaga.rules.failover.report.OldPrimary;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An old primary's city reports how much WAL only it had. Its running members show that until they are rewound. */
final class LossReport {
    /** Longer than a StatefulSet needs to make a deleted Pod again. */
    private static final Duration CONFIRMED_AFTER = Duration.ofSeconds(2);

    private record Candidate(long epoch, Divergence divergence, long since) {}

    private final Engines engines;
    private final Moves moves;
    private final PerEstate<AtomicReference<Candidate>> candidates = new PerEstate<>(_ -> new AtomicReference<>());

    LossReport(Engines engines, Moves moves) {
        this.engines = engines;
        this.moves = moves;
    }

    /** Answers what stands in the way: the city must not follow before this is at the quorum. */
    Optional<String> beforeRewind(EstateState estate, long epoch, Optional<Divergence> divergence) {
        return divergence
                .filter(shown ->
                        !moves.diverged(estate, epoch, engines.of(estate).refine(estate, shown), isAll(estate, shown)))
                .map(_ -> "the quorum did not take the note of what only this city had");
    }

    /** Whether the last primary itself was measured, from a position that it had. */
    private static boolean isAll(EstateState estate, Divergence shown) {
        Snapshot now = estate.snapshot(estate.clock().now());
        long lost = now.permit().lastKnown().epoch();
        TimelineHistory timelines =
                estate.reading().epoch().map(EpochRecord::timelines).orElse(TimelineHistory.UNKNOWN);
        return OldPrimary.running(now, estate.reading().lastPrimary(lost))
                        .filter(shown::isOf)
                        .isPresent()
                && OldPrimary.sharesTheFork(timelines, lost, estate.timeline().lastBegun(), shown);
    }

    /**
     * For a city that had to follow before a member ran, or before the engine knew the end. It needs no memory of that
     * moment, so it also works after a restart of the operator.
     */
    void afterwards(EstateState estate) {
        long now = estate.clock().nanoTime();
        Optional<Candidate> found = estate.reading().moves().stream()
                .filter(move ->
                        move.failover() && !move.sameCity() && move.from().equals(Optional.of(estate.self())))
                .findFirst()
                .filter(move -> move.loss().known().isEmpty())
                .flatMap(move -> estate.reading()
                        .epoch()
                        .flatMap(last -> last.timelines().leftAfter(move.epoch() - 1))
                        .flatMap(
                                fork -> engines.of(estate).divergenceAt(estate, fork, mayHaveBeenPrimary(estate, move)))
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

    /** Patroni may have promoted another member after the last one was recorded. The recorded one counts also if its Pod is gone. */
    private static Set<String> mayHaveBeenPrimary(EstateState estate, PrimaryChange move) {
        return Stream.concat(
                        estate.observation().members().stream().map(Member::name),
                        move.primaries().before().map(LastPrimary::member).stream())
                .collect(Collectors.toSet());
    }

    /** For the city that has the primary role: what its own old primaries had, when another of its members was promoted. */
    void insideTheCity(EstateState estate, TimelineHistory timelines) {
        for (PrimaryChange move : estate.reading().moves()) {
            if (move.to().equals(estate.self())
                    && (move.sameCity() || move.from().isEmpty())
                    && move.loss().known().isEmpty()) {
                timelines
                        .leftAfter(move.epoch() - 1)
                        .filter(fork -> fork.epoch() == move.epoch())
                        .flatMap(fork -> byTag(estate, replaced(move), fork).or(() -> atTheElection(move, fork)))
                        .ifPresent(divergence -> moves.measured(estate, move.epoch(), divergence));
            }
        }
        for (Outage outage : estate.reading().outages()) {
            if (outage.city().equals(estate.self()) && outage.lostBytes().isEmpty()) {
                timelines.branches().stream()
                        .filter(outage::leftAt)
                        .forEach(fork -> byTag(estate, outage.before(), fork)
                                .ifPresent(exact -> moves.outages().measured(estate, fork, exact.atLeast())));
            }
        }
    }

    /** A member that goes on always ends at the fork, also on an older volume. So its tag proves nothing. */
    private static Optional<LastPrimary> replaced(PrimaryChange move) {
        return move.primaries().before().filter(_ -> move.primaries().changed());
    }

    private Optional<Divergence> byTag(EstateState estate, Optional<LastPrimary> old, TimelineHistory.Branch fork) {
        return old.filter(primary -> primary.timeline() == fork.parent())
                .flatMap(primary -> engines.of(estate).divergenceAt(estate, fork, Set.of(primary.member())));
    }

    /** This may be only a range, so it is noted once. */
    private static Optional<Divergence> atTheElection(PrimaryChange move, TimelineHistory.Branch fork) {
        return move.primaries()
                .before()
                .filter(primary -> !move.reported() && primary.timeline() == fork.parent())
                .flatMap(primary ->
                        move.primaries().end().map(end -> Divergence.at(primary.timeline(), end, fork.begunAt())));
    }
}
