package dev.siaga.primacy;

import dev.siaga.estate.EstateKey;
import dev.siaga.rules.words.Longer;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Estates are taken up for the first time a few at once, and one more with each whose permit is then renewed: an operator that is given hundreds together, or has
 * just started on a busy machine, would win them all and then be too busy to keep them. What is no adoption never waits here.
 */
@Singleton
public class Adoptions {
    private static final int FIRST = 4;
    private static final int MOST = 24;
    /** One that doesn't come to its first renewal holds up nobody for longer. */
    private static final Duration GIVEN = Duration.ofSeconds(15);
    /** An estate that isn't guarded yet goes on as it did: until the operator keeps pace, it is better off. */
    private static final Duration CALM = Duration.ofSeconds(10);

    /**
     * How long none begins, for each estate that has a permit, after two slow rounds in a row that no adoption
     * explains. One round proves nothing, quick or slow. An operator without room loses all permits in the quorum's
     * next election.
     */
    private static final Duration FULL = Duration.ofMillis(150);

    private final Map<EstateKey, Long> renewedAt = new HashMap<>();
    private final Map<EstateKey, Long> underWay = new HashMap<>();
    private int atOnce = FIRST;
    private OptionalLong begunAt = OptionalLong.empty();
    /** When the last round of renewals began that was slow. */
    private OptionalLong slowRound = OptionalLong.empty();
    /** From then on the next round of renewals is late. */
    private OptionalLong lateAt = OptionalLong.empty();
    /** Until then none begins. */
    private OptionalLong calmAt = OptionalLong.empty();

    /** Whether it is this estate's turn, at an instant of a clock that never goes back. */
    public synchronized boolean begin(EstateKey estate, long now) {
        if (underWay.values().removeIf(begun -> now - begun > GIVEN.toNanos())) {
            fallBehind(now);
        }
        boolean calm = calmAt.isEmpty() || now - calmAt.getAsLong() >= 0;
        if (calm && !roundIsLate(now) && underWay.size() < atOnce) {
            underWay.putIfAbsent(estate, now);
            begunAt = OptionalLong.of(now);
        }
        return underWay.containsKey(estate);
    }

    /** A first permit would then be nearly over when it is written. After long, there may be none to renew any more. */
    private boolean roundIsLate(long now) {
        long late = now - lateAt.orElse(now);
        return late > 0 && late < GIVEN.toNanos();
    }

    /**
     * A permit was renewed. If that took two thirds of the time until the next renewal, the operator has no room for more estates just now.
     *
     * @param took since the session that allows it was renewed
     */
    synchronized void renewed(EstateKey estate, Duration took, Duration every, long now) {
        renewedAt.put(estate, now);
        long round = now - took.toNanos();
        lateAt = OptionalLong.of(round + every.multipliedBy(3).dividedBy(2).toNanos());
        boolean begun = underWay.remove(estate) != null;
        if (took.multipliedBy(3).compareTo(every.multipliedBy(2)) > 0) {
            renewedAt.values().removeIf(last -> now - last > GIVEN.toNanos());
            boolean unexplained = begunAt.isEmpty()
                    || now - begunAt.getAsLong() > every.multipliedBy(2).toNanos();
            boolean full = unexplained && followsSlowRound(round, every);
            slowRound = OptionalLong.of(round);
            rest(now, full ? Longer.of(every, FULL.multipliedBy(renewedAt.size())) : every);
            atOnce = Math.max(FIRST, atOnce / 2);
        } else if (begun && atOnce < MOST) {
            atOnce++;
        }
    }

    /** A renewal has had its turn. One that waits for longer than a round misses the next, which a first permit would need. */
    synchronized void waited(long since, Duration every, long now) {
        if (now - since > every.toNanos()) {
            rest(now, every);
        }
    }

    private boolean followsSlowRound(long round, Duration every) {
        return slowRound.isPresent() && Math.round((double) (round - slowRound.getAsLong()) / every.toNanos()) == 1;
    }

    /** A renewal failed, or didn't come: for a while none begins, and then a few. */
    synchronized void fallBehind(long now) {
        rest(now, CALM);
        atOnce = FIRST;
    }

    private void rest(long now, Duration time) {
        long until = now + time.toNanos();
        if (calmAt.isEmpty() || until - calmAt.getAsLong() > 0) {
            calmAt = OptionalLong.of(until);
        }
    }
}
