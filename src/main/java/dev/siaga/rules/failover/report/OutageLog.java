package dev.siaga.rules.failover.report;

import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.LastPrimary;
import dev.siaga.rules.failover.model.Outage;
import dev.siaga.rules.failover.model.OutageCause;
import dev.siaga.rules.failover.model.PrimaryChange;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Adds what an operator has seen in its epoch to the recorded outages, which are newest first. Each replica sees an
 * outage at slightly other times, and each may come to lead. So what overlaps a recorded outage is that outage.
 *
 * @param move what began the epoch; the time until its first write is its own
 */
public record OutageLog(EpochRecord record, PrimaryChange move, Instant now) {
    public static final int KEPT = 10;

    /** Most switchovers are over sooner, and their outage is in the row of the next epoch. */
    private static final Duration USUAL_SWITCHOVER = Duration.ofSeconds(5);
    /** A switchover stops the primary within this time of its beginning. */
    private static final Duration STOPS_WITHIN = Duration.ofSeconds(20);

    /**
     * @param seen oldest first
     * @param writable since when, and on which member, writes are possible; empty while they aren't
     */
    public List<Outage> with(List<Outage> recorded, List<Outage.Span> seen, Optional<Outage.End> writable) {
        if (move.completedAt().isEmpty()) {
            return recorded;
        }
        List<Outage> rows = new ArrayList<>(recorded);
        // An outage that another epoch ended is in that epoch's row.
        rows.removeIf(row -> row.open() && row.epoch() != record.epoch());
        seen.stream().filter(this::worthARow).forEach(span -> add(rows, span));
        writable.ifPresent(end -> addUnwatched(rows, end));
        while (rows.size() > KEPT) {
            rows.remove(leastImportant(rows));
        }
        return List.copyOf(rows);
    }

    private boolean worthARow(Outage.Span span) {
        return span.end().isPresent()
                || span.cause() != OutageCause.PRIMARY_SILENT
                        && (record.successor().isEmpty()
                                || span.since().plus(USUAL_SWITCHOVER).isBefore(now));
    }

    private void add(List<Outage> rows, Outage.Span span) {
        Optional<Outage> open = newest(rows).filter(Outage::open);
        if (open.isEmpty()) {
            if (!span.since().isBefore(writableSince(rows)) && !recorded(rows, span)) {
                rows.addFirst(row(span, primary(rows)));
            }
            return;
        }
        Outage.Span begun = open.get().span();
        if (span.end().filter(end -> !end.at().isAfter(begun.since())).isEmpty()) {
            // An operator that started during the outage has missed only its beginning, which is recorded.
            boolean timed = begun.timed() && (span.timed() || span.since().isAfter(begun.since()));
            var whole = new Outage.Span(begun.cause().or(span.cause()), begun.since(), timed, span.end());
            rows.set(0, row(whole, open.get().before()));
        }
    }

    private static boolean recorded(List<Outage> rows, Outage.Span span) {
        return rows.stream().anyMatch(row -> row.span().since().equals(span.since()));
    }

    /** While no operator watched, an outage may have ended, or the primary may have changed. */
    private void addUnwatched(List<Outage> rows, Outage.End end) {
        Optional<Outage> open = newest(rows).filter(Outage::open);
        if (open.isPresent()) {
            Outage.Span begun = open.get().span();
            if (end.at().isAfter(begun.since())) {
                var whole = new Outage.Span(begun.cause(), begun.since(), false, Optional.of(end));
                rows.set(0, row(whole, open.get().before()));
            }
        } else if (end.at().isAfter(writableSince(rows))
                && primary(rows).filter(end.primary()::replaces).isPresent()) {
            var unwatched = new Outage.Span(OutageCause.PRIMARY_DOWN, end.at(), false, Optional.of(end));
            rows.addFirst(row(unwatched, primary(rows)));
        }
    }

    private Outage row(Outage.Span span, Optional<LastPrimary> before) {
        Optional<LastPrimary> after = span.end().map(Outage.End::primary);
        boolean changed = after.flatMap(
                        next -> before.filter(old -> !old.member().equals(next.member())))
                .isPresent();
        boolean intact = after.flatMap(next -> before.filter(next::continues)).isPresent();
        OutageCause cause = changed ? OutageCause.LOCAL_FAILOVER : cause(span);
        return new Outage(
                record.epoch(),
                record.city(),
                new Outage.Span(cause, span.since(), span.timed() && cause != OutageCause.PRIMARY_SILENT, span.end()),
                before,
                intact ? OptionalLong.of(0) : OptionalLong.empty(),
                Optional.empty());
    }

    private OutageCause cause(Outage.Span span) {
        Optional<EpochRecord.Handover> switchover = record.handover()
                .filter(begun -> !begun.at().isBefore(record.since()))
                .filter(begun -> span.cause() == OutageCause.SWITCHING
                        || span.cause() == OutageCause.PRIMARY_DOWN && stoppedBy(begun, span));
        return switchover
                .map(begun -> begun.open() && span.end().isEmpty()
                        ? OutageCause.SWITCHING
                        : OutageCause.SWITCHOVER_CALLED_OFF)
                .orElse(span.cause());
    }

    private static boolean stoppedBy(EpochRecord.Handover begun, Outage.Span span) {
        return span.since().isBefore(begun.at().plus(STOPS_WITHIN))
                && span.end().filter(end -> end.at().isBefore(begun.at())).isEmpty();
    }

    private Optional<Outage> newest(List<Outage> rows) {
        return rows.stream()
                .limit(1)
                .filter(row -> row.epoch() == record.epoch())
                .findFirst();
    }

    private Instant writableSince(List<Outage> rows) {
        return newest(rows)
                .flatMap(row -> row.span().end())
                .map(Outage.End::at)
                .or(move::completedAt)
                .orElseThrow();
    }

    private Optional<LastPrimary> primary(List<Outage> rows) {
        return newest(rows).flatMap(Outage::after).or(move.primaries()::after);
    }

    /** The oldest of those that lost least. The newest row stays: it names the primary. */
    private static int leastImportant(List<Outage> rows) {
        List<Outage> oldestFirst = rows.subList(1, rows.size()).reversed();
        return rows.lastIndexOf(oldestFirst.stream()
                .min(Comparator.comparingInt(OutageLog::importance))
                .orElseThrow());
    }

    private static int importance(Outage outage) {
        if (outage.row().lostSomething()) {
            return 2;
        }
        return outage.lostBytes().isEmpty() ? 1 : 0;
    }
}
