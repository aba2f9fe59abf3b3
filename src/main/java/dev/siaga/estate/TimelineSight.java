package dev.siaga.estate;

import dev.siaga.adapter.patroni.HistoryEntry;
import dev.siaga.rules.failover.model.TimelineHistory;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Where the timeline of this city's primary began, as Patroni's history tells. That is written anew only in the loop after a promotion; until then
 * its last entry is where an earlier timeline began. PostgreSQL leaves out numbers that its archive knows, so the entry before may have any
 * lower number: then it is believed once Patroni has had the time to write.
 */
public final class TimelineSight {
    private final LongSupplier nanoTime;
    private volatile Optional<TimelineHistory.Beginning> began = Optional.empty();
    private volatile Optional<TimelineHistory.Beginning> lastBegun = Optional.empty();
    private long asked;
    private long askedSince;

    TimelineSight(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    public Optional<TimelineHistory.Beginning> began() {
        return began;
    }

    /** The same of this city's last primary, also after it has stopped. */
    public Optional<TimelineHistory.Beginning> lastBegun() {
        return began.or(() -> lastBegun);
    }

    public boolean knows(long timeline) {
        return began.filter(b -> b.timeline() == timeline).isPresent();
    }

    /** For an engine that reads PostgreSQL's own history file. */
    public void began(Optional<TimelineHistory.Beginning> read) {
        lastBegun = lastBegun();
        began = read;
    }

    /** While the city has no primary. Its next one may give the same number to another timeline, as after a clone. */
    public void forget() {
        lastBegun = lastBegun();
        began = Optional.empty();
        asked = 0;
    }

    /** @param settled how long Patroni may take to write what it knows */
    public void told(long timeline, List<HistoryEntry> history, Duration settled) {
        if (timeline != asked) {
            asked = timeline;
            askedSince = nanoTime.getAsLong();
        }
        boolean written = nanoTime.getAsLong() - askedSince >= settled.toNanos();
        began = history.stream()
                .filter(entry -> written ? entry.timeline() < timeline : entry.timeline() == timeline - 1)
                .max(Comparator.comparingLong(HistoryEntry::timeline))
                .map(entry -> new TimelineHistory.Beginning(timeline, entry.timeline(), entry.end()));
    }
}
