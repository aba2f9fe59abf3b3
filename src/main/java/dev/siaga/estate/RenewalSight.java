package dev.siaga.estate;

import dev.siaga.adapter.etcd.Revision;
import dev.siaga.operator.OperatorClock;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/** When the epoch's record was last written, by this replica's clock. The fence is counted from there. */
final class RenewalSight {
    /** A question that waits longer may wait for an election. */
    private static final Duration SLOW = Duration.ofMillis(250);

    /** One member had come so far at that time: all up to there was written before. */
    private record Glimpse(Revision revision, long at) {}

    private final OperatorClock clock;
    private long revision;
    private long seenAt;
    private long heardAt;
    /** When the first question was begun since the last answer. */
    private OptionalLong askedFirst = OptionalLong.empty();

    private Duration stalledBefore = Duration.ZERO;
    private Optional<Glimpse> glimpse = Optional.empty();

    RenewalSight(OperatorClock clock) {
        this.clock = clock;
        this.seenAt = clock.nanoTime();
        this.heardAt = seenAt;
    }

    void asked(long at) {
        stalledBefore = askedFirst.isPresent() ? stalledBefore : clock.stalled();
        askedFirst = OptionalLong.of(askedFirst.orElse(at));
    }

    /** For how long no question has been answered, although this replica was able to read an answer. */
    Duration unansweredFor() {
        return askedFirst.isEmpty()
                ? Duration.ZERO
                : since(askedFirst.getAsLong()).minus(clock.stalled().minus(stalledBefore));
    }

    /** Once for each wait: while there is no leader, nothing more is written. */
    boolean wantsGlimpse() {
        Duration waited = since(askedFirst.orElse(clock.nanoTime()));
        return glimpse.isEmpty() && waited.compareTo(SLOW) >= 0 && waited.compareTo(QuorumCache.ELECTION) < 0;
    }

    void glimpsed(Revision reached) {
        if (askedFirst.isPresent()) {
            glimpse = Optional.of(new Glimpse(reached, clock.nanoTime()));
        }
    }

    /** Takes an answer of the majority. True if the record was written since the one before. */
    boolean said(long askedAt, Revision now, QuorumReading said) {
        boolean written = said.epochRevision() != revision;
        if (written) {
            revision = said.epochRevision();
            seenAt = glimpse.filter(earlier -> shows(earlier, now))
                    .map(Glimpse::at)
                    .orElseGet(clock::nanoTime);
            heardAt = suspected(said) ? heardAt : beforeAll(askedAt);
        }
        askedFirst = OptionalLong.empty();
        glimpse = Optional.empty();
        return written;
    }

    /** A restored quorum gives old numbers to new writes. So an old glimpse, or one of another quorum, shows nothing. */
    private boolean shows(Glimpse earlier, Revision now) {
        return revision <= earlier.revision().number()
                && now.continues(earlier.revision())
                && since(earlier.at()).compareTo(QuorumCache.ELECTION) <= 0;
    }

    /**
     * While the quorum chooses another leader, an answer takes seconds, or none comes: the next may tell of a renewal
     * from before all questions that wait. Who was away for longer can't go by that.
     */
    private long beforeAll(long askedAt) {
        long first = askedFirst.orElse(askedAt);
        return askedAt - first > 0 && askedAt - first <= QuorumCache.ELECTION.toNanos() ? first : askedAt;
    }

    /**
     * Another city wrote that, and it is no sign of life of the holder's. A renewal may lie just before it: the fence
     * counts from here all the same.
     */
    private static boolean suspected(QuorumReading said) {
        return said.epoch().filter(epoch -> epoch.syncStandbys().suspected()).isPresent();
    }

    /** The quorum was rebuilt: its revisions can't be compared with earlier ones. */
    void forget() {
        revision = -1;
        glimpse = Optional.empty();
    }

    /** The record was written at least so long ago. */
    Duration age() {
        return since(seenAt);
    }

    /** The holder's last sign of life was about so long ago. Nothing is proved by that. */
    Duration silence() {
        return since(heardAt);
    }

    private Duration since(long nanos) {
        return Duration.ofNanos(clock.nanoTime() - nanos);
    }
}
