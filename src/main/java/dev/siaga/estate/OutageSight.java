package dev.siaga.estate;

import dev.siaga.rules.failover.model.LastPrimary;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Outage;
import dev.siaga.rules.failover.model.OutageCause;
import dev.siaga.rules.failover.report.Writability;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** When this city's clients could not commit in the permit's epoch, by this replica's polls. Nothing is decided by it. */
public final class OutageSight {
    /** After a longer time between two polls, nobody knows when a change came. */
    private static final Duration BLIND_AFTER = Duration.ofSeconds(10);

    private static final int REMEMBERED = 20;

    /**
     * @param outages oldest first; the last one may last
     * @param writable since when, and on which member, writes are possible; empty while they aren't
     */
    public record Seen(List<Outage.Span> outages, Optional<Outage.End> writable) {}

    private final List<Outage.Span> ended = new ArrayList<>();
    private long epoch;
    private Optional<Instant> polledAt = Optional.empty();
    private Optional<Observation.Settings> settings = Optional.empty();
    private Optional<LastPrimary> lastWriter = Optional.empty();
    private Optional<Outage.End> writable = Optional.empty();
    private Optional<Outage.Span> open = Optional.empty();
    private int failedPolls;

    OutageSight() {}

    /** Nothing for another epoch than the permit's. */
    public synchronized Seen in(long wanted) {
        if (wanted != epoch) {
            return new Seen(List.of(), Optional.empty());
        }
        List<Outage.Span> all = new ArrayList<>(ended);
        open.ifPresent(all::add);
        return new Seen(List.copyOf(all), writable);
    }

    synchronized void seen(Observation observation, long permitEpoch) {
        if (permitEpoch != epoch) {
            epoch = permitEpoch;
            ended.clear();
            polledAt = Optional.empty();
            lastWriter = Optional.empty();
            writable = Optional.empty();
            open = Optional.empty();
        }
        Optional<Member.Running> primary = observation.running(Member.Role.PRIMARY);
        boolean stalled = primary.isEmpty() && observation.members().stream().anyMatch(Member::missedInStall);
        if (!(observation instanceof Observation.Observed poll) || stalled) {
            return;
        }
        settings = poll.settings().or(() -> settings);
        Writability.obstacle(poll, settings, lastWriter)
                .ifPresentOrElse(cause -> stopped(cause, poll.at()), () -> writes(primary.orElseThrow(), poll.at()));
        polledAt = Optional.of(poll.at());
    }

    private void stopped(OutageCause cause, Instant at) {
        failedPolls = open.isPresent() ? failedPolls + 1 : 1;
        writable = Optional.empty();
        open = Optional.of(
                open.map(span -> new Outage.Span(span.cause().or(cause), span.since(), span.timed(), Optional.empty()))
                        .orElseGet(() -> new Outage.Span(cause, changedAt(at), watched(at), Optional.empty())));
    }

    private void writes(Member.Running primary, Instant at) {
        var now = new LastPrimary(primary.name(), primary.timeline());
        // A change of member or of timeline proves an outage, also one that lay between two polls.
        boolean replaced = lastWriter.filter(now::replaces).isPresent();
        Instant until = open.isPresent() ? changedAt(at) : at;
        if (replaced) {
            stopped(OutageCause.PRIMARY_DOWN, at);
        }
        open.filter(span -> span.cause() != OutageCause.PRIMARY_SILENT || failedPolls > 1)
                .map(span -> new Outage.Span(
                        span.cause(),
                        span.since(),
                        span.timed() && watched(at),
                        Optional.of(new Outage.End(until, now))))
                .ifPresent(ended::add);
        if (ended.size() > REMEMBERED) {
            ended.removeFirst();
        }
        open = Optional.empty();
        lastWriter = Optional.of(now);
        writable = Optional.of(new Outage.End(writable.map(Outage.End::at).orElse(at), now));
    }

    /** What a poll shows first came about since the last one. The middle is the least wrong. */
    private Instant changedAt(Instant at) {
        Instant earliest = at.minus(PollSchedule.LONGEST_INTERVAL);
        Instant last = polledAt.map(before -> before.isAfter(earliest) ? before : earliest)
                .orElse(at);
        return last.plus(Duration.between(last, at).dividedBy(2));
    }

    private boolean watched(Instant at) {
        return polledAt.filter(last -> last.plus(BLIND_AFTER).isAfter(at)).isPresent();
    }
}
