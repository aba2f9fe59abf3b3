package dev.siaga.patroni;

import dev.siaga.adapter.patroni.LogEnd;
import dev.siaga.estate.EstateView;
import dev.siaga.rules.failover.model.Divergence;
import dev.siaga.rules.failover.model.TimelineHistory;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Of a database that was killed, Patroni shows only the WAL segment. The tag {@code siaga_log_end} has the exact
 * position, and stays for as long as that Patroni runs.
 */
final class WalEndTags {
    private WalEndTags() {}

    static Map<String, Optional<LogEnd>> of(PatroniMembers members, EstateView estate) {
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
     * A primary's WAL is all that its timeline has, and Patroni promotes it to a new one if it runs again. So the end of a
     * fenced primary counts also if a replica is the furthest member now.
     */
    static Divergence byFencedPrimary(Divergence shown, List<Pod> pods) {
        return pods.stream()
                .flatMap(pod -> LogEnd.ofFencedPrimary(pod.getMetadata().getAnnotations()).stream())
                .map(end -> shown.ended(end.timeline(), end.at()))
                .filter(Divergence::exact)
                .findFirst()
                .orElse(shown);
    }

    /**
     * Any member may have been the primary, so each needs a tag of the timeline that was left. An end that opens a
     * segment comes from a database that was recovered and killed again.
     */
    static Optional<Divergence> byTags(TimelineHistory.Branch fork, Collection<Optional<LogEnd>> tags) {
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
