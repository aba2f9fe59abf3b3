package dev.siaga.rules.failover.model;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * What a city that was primary has beyond the point where the estate's log left its own, counted before it is rewound. Where its members show only in
 * which segment its log ended, {@code shown} and {@code end} differ.
 *
 * @param left where the estate's log left this timeline
 * @param shown what was certainly written
 * @param end beyond which nothing was
 * @param lastCommit when the last transaction was committed, by that city's clock
 */
public record Divergence(long timeline, Lsn left, Lsn shown, Lsn end, Optional<Instant> lastCommit) {
    /** In bytes; zero: nothing was lost. */
    public long atLeast() {
        return shown.aheadOf(left);
    }

    public long atMost() {
        return end.aheadOf(left);
    }

    public boolean exact() {
        return atLeast() == atMost();
    }

    /**
     * The same, when somebody has read in the old primary's WAL where it ended. An end at the fork says that nothing was
     * lost. An end before the fork proves nothing: it was read at an earlier start.
     */
    public Divergence ended(long on, Lsn at) {
        boolean better = !exact()
                && on == timeline
                && at.compareTo(left) >= 0
                && at.compareTo(end) <= 0
                && atLeast() <= at.aheadOf(left);
        return better ? new Divergence(timeline, left, at, at, lastCommit) : this;
    }

    /** Of a primary that had stopped at this position. */
    public static Divergence at(long timeline, Lsn position, Lsn left) {
        return position.opensSegment()
                ? new Divergence(timeline, left, left, position.segment(), Optional.empty())
                : new Divergence(timeline, left, position, position, Optional.empty());
    }

    /**
     * Whether this is the end of the last primary's own WAL. A primary that ends before
     * the fork has lost WAL that it had sent, as on an older volume.
     */
    public boolean isOf(Member.Running lastPrimary) {
        return lastPrimary.timeline() == timeline
                && at(timeline, lastPrimary.position(), left).end().equals(end)
                && lastPrimary.position().compareTo(left) >= 0;
    }

    /** Other members of the city than the furthest may show what it had when they lost it. */
    public static Divergence of(Member.Running furthest, List<Member> members, Lsn left) {
        List<Member.Running> alike = members.stream()
                .filter(Member.Running.class::isInstance)
                .map(Member.Running.class::cast)
                .filter(m -> m.timeline() == furthest.timeline())
                .toList();
        boolean hidden = furthest.position().opensSegment();
        Lsn end = hidden ? furthest.position().segment() : furthest.position();
        Lsn shown = hidden
                ? alike.stream()
                        .map(Member.Running::position)
                        .filter(at -> at.compareTo(end) < 0)
                        .max(Comparator.naturalOrder())
                        .orElse(left)
                : end;
        return new Divergence(
                furthest.timeline(),
                left,
                shown,
                end,
                alike.stream().flatMap(m -> m.lastCommit().stream()).max(Comparator.naturalOrder()));
    }
}
