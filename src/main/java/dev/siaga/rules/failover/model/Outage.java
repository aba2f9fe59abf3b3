package dev.siaga.rules.failover.model;

import dev.siaga.rules.words.City;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A time without writes inside one epoch.
 *
 * @param before the member that wrote until then
 * @param lostBytes absent while the outage lasts, and after a change of member until the old primary is measured
 */
public record Outage(
        long epoch,
        City city,
        Span span,
        Optional<LastPrimary> before,
        OptionalLong lostBytes,
        Optional<PrimaryChange.Transactions> transactions) {

    /**
     * An outage as the polls of one operator show it.
     *
     * @param timed false if no operator watched its beginning or its end, or if clients may have been served
     */
    public record Span(OutageCause cause, Instant since, boolean timed, Optional<End> end) {}

    /** When writes were possible again, and on which member. */
    public record End(Instant at, LastPrimary primary) {}

    public boolean open() {
        return span.end().isEmpty();
    }

    public Optional<LastPrimary> after() {
        return span.end().map(End::primary);
    }

    public boolean changedMember() {
        return span.cause() == OutageCause.LOCAL_FAILOVER;
    }

    /** Whether the old primary's WAL was left at this fork. */
    public boolean leftAt(TimelineHistory.Branch fork) {
        return fork.epoch() == epoch
                && before.filter(old -> old.timeline() == fork.parent()).isPresent()
                && after().filter(next -> next.timeline() == fork.timeline()).isPresent();
    }

    public Outage measured(long bytes) {
        return new Outage(epoch, city, span, before, OptionalLong.of(bytes), transactions);
    }

    public Outage listed(PrimaryChange.Transactions lost) {
        return new Outage(epoch, city, span, before, lostBytes, Optional.of(lost));
    }

    /** As a row of the history. */
    public PrimaryChange row() {
        Optional<Instant> until = span.end().map(End::at);
        return new PrimaryChange(
                epoch,
                Optional.of(city),
                city,
                span.cause().word(),
                span.since(),
                until,
                lostBytes.isPresent() ? new Loss.Known(lostBytes.getAsLong()) : Loss.Unknown.UNBOUNDED,
                Optional.empty(),
                changedMember() && lostBytes.isPresent(),
                Optional.empty(),
                transactions,
                span.timed(),
                new PrimaryChange.Primaries(before, Optional.empty(), after(), until, changedMember()));
    }
}
