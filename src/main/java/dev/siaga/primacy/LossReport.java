package dev.siaga.primacy;

import dev.siaga.adapter.patroni.LogEnd;
import dev.siaga.city.PatroniMembers;
import dev.siaga.estate.EstateRuntime;
import dev.siaga.estate.Remembered;
import dev.siaga.quorum.Moves;
import dev.siaga.rules.failover.Divergence;
import dev.siaga.rules.failover.Lineage;
import dev.siaga.rules.failover.Member;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;

/**
 * An old primary's city reports how much WAL only it had. Running members show that until they are rewound. Of a
 * database that was killed, Patroni shows only the segment: the tag {@code siaga_log_end} has the position, and stays
 * as long as that Patroni runs.
 */
final class LossReport {
    /** Longer than a StatefulSet needs to make a deleted Pod again. */
    private static final Duration CONFIRMED_AFTER = Duration.ofSeconds(2);

    private record Candidate(long epoch, Divergence divergence, long since) {}

    private final PatroniMembers members;
    private final Moves moves;
    private final Remembered<AtomicReference<Candidate>> candidates = new Remembered<>(_ -> new AtomicReference<>());

    LossReport(PatroniMembers members, Moves moves) {
        this.members = members;
        this.moves = moves;
    }

    /** Answers what stands in the way: the city must not follow before this is at the quorum. */
    Optional<String> beforeRewind(EstateRuntime estate, long epoch, Optional<Divergence> divergence) {
        return divergence
                .map(shown -> exact(shown, estate.evidence().furthest().map(Member.Running::name), tags(estate)))
                .filter(measured -> !moves.diverged(estate, epoch, measured))
                .map(_ -> "the quorum did not take the note of what only this city had");
    }

    /**
     * For a city that had to follow before a member ran, or before the tags were seen. It needs no memory of that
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
                        .flatMap(last -> last.lineage().leftAfter(move.epoch() - 1))
                        .flatMap(fork -> byTags(fork, tags(estate).values()))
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

    private Map<String, Optional<LogEnd>> tags(EstateRuntime estate) {
        return members.pods(estate.local()).stream()
                .flatMap(List::stream)
                .collect(Collectors.toMap(
                        pod -> pod.getMetadata().getName(),
                        pod -> LogEnd.in(pod.getMetadata().getAnnotations())));
    }

    /**
     * The furthest member was the primary. It began its timeline after its Patroni had started, so a tag of that timeline
     * can't be from before the failure.
     */
    static Divergence exact(Divergence shown, Optional<String> furthest, Map<String, Optional<LogEnd>> tags) {
        return furthest.flatMap(name -> tags.getOrDefault(name, Optional.empty()))
                .map(end -> shown.ended(end.timeline(), end.at()))
                .orElse(shown);
    }

    /**
     * Any member may have been the primary, so each needs a tag of the timeline that was left. An end that opens a
     * segment comes from a database that was recovered and killed again.
     */
    static Optional<Divergence> byTags(Lineage.Branch fork, Collection<Optional<LogEnd>> tags) {
        if (!tags.stream()
                .allMatch(tag ->
                        tag.filter(end -> end.timeline() == fork.parent()).isPresent())) {
            return Optional.empty();
        }
        return tags.stream()
                .map(tag -> tag.orElseThrow().at())
                .max(Comparator.naturalOrder())
                .filter(end -> end.equals(fork.begunAt()) || end.compareTo(fork.begunAt()) > 0 && !end.opensSegment())
                .map(end -> new Divergence(fork.parent(), fork.begunAt(), end, end, Optional.empty()));
    }
}
