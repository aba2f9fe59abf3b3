package dev.siaga.estate;

import static dev.siaga.estate.GivenEstate.record;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.dice.Tries;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.watch.Lag;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class PositionArrivalsTest {
    private static final Duration RECOVERY_POINT = Duration.ofSeconds(10);

    private final AtomicLong nanos = new AtomicLong(-7);
    private final PositionArrivals arrivals = new PositionArrivals(nanos::get);

    @Test
    void whoHasTheLatestPositionIsNotBehindHoweverLongItIsTheLatest() {
        at(0, 100);
        at(60, 100);

        assertEquals(Optional.of(Lag.NONE), arrivals.lag(new Lsn(100)));
        assertEquals(Optional.of(Lag.NONE), arrivals.lag(new Lsn(101)));
    }

    @Test
    void ageCountsFromTheLastMomentAtWhichThePositionWasAllThereWas() {
        at(0, 100);
        at(60, 100);
        at(63, 200);

        assertEquals(Optional.of(new Lag(Duration.ofSeconds(3), false)), arrivals.lag(new Lsn(150)));
        at(70, 300);
        assertEquals(Optional.of(new Lag(Duration.ofSeconds(10), false)), arrivals.lag(new Lsn(150)));
        assertEquals(Optional.of(new Lag(Duration.ofSeconds(7), false)), arrivals.lag(new Lsn(200)));
    }

    @Test
    void whatIsOlderThanAnythingKnownIsAtLeastAsOldAsThat() {
        assertEquals(Optional.empty(), arrivals.lag(new Lsn(1)));
        at(0, 100);
        at(8, 200);

        assertEquals(Optional.of(new Lag(Duration.ofSeconds(8), true)), arrivals.lag(new Lsn(99)));
    }

    @Test
    void whatHasBeenKnownForSomeTimeIsTheLatestOfThenOrElseTheEarliest() {
        assertEquals(Optional.empty(), arrivals.knownFor(Duration.ZERO));
        at(0, 100);
        at(4, 200);
        at(8, 300);

        assertEquals(Optional.of(new Lsn(300)), arrivals.knownFor(Duration.ZERO));
        assertEquals(Optional.of(new Lsn(200)), arrivals.knownFor(Duration.ofSeconds(4)));
        assertEquals(Optional.of(new Lsn(100)), arrivals.knownFor(Duration.ofMinutes(1)));
    }

    /** Nobody writes without a holder: what the standbys lack grows no older. */
    @Test
    void withoutRenewalsNothingAges() {
        at(0, 100);
        at(2, 200);
        nanos.addAndGet(Duration.ofHours(1).toNanos());

        assertEquals(Optional.of(new Lag(Duration.ofSeconds(2), false)), arrivals.lag(new Lsn(100)));
    }

    @Test
    void anotherHoldersPositionsAreComparedWithNothingOfBefore() {
        at(0, 100);
        renew(20, 50, 2);

        assertEquals(Optional.of(new Lag(Duration.ZERO, true)), arrivals.lag(new Lsn(40)));
        assertEquals(OptionalDouble.empty(), arrivals.bytesPerSecond());
    }

    @Test
    void theLogsGrowthIsThatOfTheLastMinute() {
        at(0, 1000);
        assertEquals(OptionalDouble.empty(), arrivals.bytesPerSecond());
        at(10, 2000);
        assertEquals(OptionalDouble.empty(), arrivals.bytesPerSecond());
        at(20, 3000);
        assertEquals(OptionalDouble.of(100), arrivals.bytesPerSecond());
        at(200, 3000);
        assertEquals(OptionalDouble.of(0), arrivals.bytesPerSecond());
        at(203, 9000);
        assertEquals(OptionalDouble.of(100), arrivals.bytesPerSecond());
    }

    /** The decision whether a city may be promoted goes by the holder's floor; what is shown of its age is the same measure. */
    @Test
    void whoMayNotBePromotedForTheRecoveryPointIsShownToBeBeyondIt() {
        Tries.of(300, dice -> {
            List<Integer> written = dice.list(5, 40, () -> dice.between(0, 500));
            int everySeconds = dice.between(1, 4);
            int reached = dice.between(0, 20_000);
            var clock = new AtomicLong();
            var holder = new PositionHistory(clock::get);
            var seen = new PositionArrivals(clock::get);
            long position = 0;
            Lsn floor = Lsn.ZERO;
            for (int bytes : written) {
                clock.addAndGet(Duration.ofSeconds(everySeconds).toNanos());
                position += bytes;
                floor = holder.floor(new Lsn(position), RECOVERY_POINT);
                seen.renewed(record(1, position));
            }

            Lag lag = seen.lag(new Lsn(reached)).orElseThrow();
            boolean promotable = new Lsn(reached).compareTo(floor) >= 0;
            boolean within = !lag.beyond(RECOVERY_POINT) && !lag.more();
            assertTrue(
                    !within || promotable, "shown within the recovery point and refused: " + lag + " floor " + floor);
            assertTrue(
                    !promotable || !lag.beyond(RECOVERY_POINT), "promotable and shown beyond it: " + lag + " " + floor);
        });
    }

    @Test
    void aReplicaThatRenewsByAnOlderLookTakesNothingAway() {
        at(0, 1000);
        at(20, 3000);
        at(21, 2900);

        assertEquals(OptionalDouble.of(100), arrivals.bytesPerSecond());
        assertEquals(Optional.of(new Lsn(1000)), arrivals.knownFor(RECOVERY_POINT));
        assertEquals(Optional.of(new Lag(Duration.ofSeconds(20), false)), arrivals.lag(new Lsn(2000)));
    }

    @Test
    void aLogThatStaysShorterForALeaseIsAnotherOne() {
        at(20, 3000);
        at(23, 50);
        at(26, 60);

        assertEquals(Optional.of(new Lsn(60)), arrivals.knownFor(RECOVERY_POINT));
    }

    @Test
    void soIsAShorterOneOfAnotherTimeline() {
        at(20, 3000);
        var last = record(1, 2900);
        arrivals.renewed(
                last.renewed(2, last.position(), last.floor(), last.fenceGrace(), last.lease(), last.timelines()));

        assertEquals(Optional.of(last.position()), arrivals.knownFor(RECOVERY_POINT));
    }

    private void at(int second, long position) {
        renew(second, position, 1);
    }

    private void renew(int second, long position, long epoch) {
        nanos.set(Duration.ofSeconds(second).toNanos());
        arrivals.renewed(record(epoch, position));
    }
}
