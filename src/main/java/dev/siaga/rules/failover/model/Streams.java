package dev.siaga.rules.failover.model;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a replica knows of the streams between cities from more than one look.
 *
 * @param counted in a city that runs the primary: whose receipt PostgreSQL counts, and up to where its log went when it was first seen to
 * @param fewerThanNeeded for how long fewer members of other cities than a commit needs had streamed from it at the last look
 * @param lately who of other cities has streamed from it lately
 * @param settled up to where its log went when commits had certainly come to wait for the members that the configuration names, and for no others
 * @param named for how long the configuration has named the members for whom commits wait now
 * @param holderLost for how long the holder hasn't been heard of, where its database had answered this replica and doesn't any more
 * @param stoppedReceiver the member of a city that stands by which certainly receives nothing any more, and leads there
 * @param cascades who streams from a replica of a city that runs the primary
 * @param stalls the members of this city that receive no WAL
 * @param notWaiting why the primary's commits don't wait as Patroni's configuration says, with the remedy
 */
public record Streams(
        Map<String, Lsn> counted,
        Duration fewerThanNeeded,
        Set<String> lately,
        Optional<Lsn> settled,
        Duration named,
        Optional<Duration> holderLost,
        Optional<String> stoppedReceiver,
        List<UnintendedCascade> cascades,
        List<Stall> stalls,
        Optional<String> notWaiting) {
    /** Who hasn't streamed for longer is away. */
    public static final Duration LATELY = Duration.ofSeconds(10);

    public static final Streams UNKNOWN = new Streams(
            Map.of(),
            Duration.ZERO,
            Set.of(),
            Optional.empty(),
            Duration.ZERO,
            Optional.empty(),
            Optional.empty(),
            List.of(),
            List.of(),
            Optional.empty());

    public Streams {
        counted = Map.copyOf(counted);
        lately = Set.copyOf(lately);
        cascades = List.copyOf(cascades);
        stalls = List.copyOf(stalls);
    }
}
