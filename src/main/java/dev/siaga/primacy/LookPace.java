package dev.siaga.primacy;

import dev.siaga.estate.CitySight;
import dev.siaga.estate.Crowd;
import dev.siaga.estate.EstateRuntime;
import dev.siaga.operator.Processors;
import dev.siaga.rules.words.Longer;
import dev.siaga.rules.words.Shorter;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;

/** How often each estate's own city is looked at, given what all the others need. */
record LookPace(int estates, Duration lookEvery, CitySight.Pace all, boolean sparing) {
    /**
     * So long lies between two looks at all members, of whichever estates, for each processor. When the quorum is silent
     * or a city is lost, all estates need them: an operator that did nothing else would lose the permits that it has.
     */
    private static final Duration CLOSE = Duration.ofMillis(80);

    /** The same while estates wait until others are taken up. */
    private static final Duration IN_LINE = Duration.ofMillis(150);

    private static final Duration IN_LINE_AT_LEAST = Duration.ofSeconds(3);
    private static final Duration IN_LINE_AT_MOST = Duration.ofSeconds(40);

    /**
     * What all estates need just now.
     *
     * @param sparing whether renewals are late. Looks cost more than all else, so those at rest then take turns too
     */
    static LookPace of(Collection<EstateRuntime> estates, Duration lookEvery, boolean sparing) {
        int close = 0;
        int pressing = 0;
        int inLine = 0;
        for (EstateRuntime estate : estates) {
            if (waits(estate, estates.size())) {
                inLine++;
            } else {
                close += sparing || estate.looks().close().isEmpty() ? 1 : 0;
                pressing += estate.looks().presses() ? 1 : 0;
            }
        }
        Duration apart = CLOSE.dividedBy(Math.clamp(Processors.count(), 2, 8));
        Duration usually = Longer.of(lookEvery, apart.multipliedBy(close));
        return new LookPace(
                estates.size(),
                lookEvery,
                new CitySight.Pace(
                        usually,
                        pressing <= 1 ? Duration.ZERO : apart.multipliedBy(pressing),
                        Longer.of(IN_LINE_AT_LEAST, IN_LINE.multipliedBy(inLine))),
                sparing);
    }

    /** However many there are, each that is guarded is seen often enough to be renewed. */
    CitySight.Pace of(EstateRuntime estate) {
        Duration permit = estate.estate().timing().permit();
        Duration inLine = Shorter.of(all.inLine(), IN_LINE_AT_MOST);
        Duration usually = Longer.of(lookEvery, Shorter.of(all.usually(), permit.dividedBy(inOnePermit(sparing))));
        return new CitySight.Pace(
                waits(estate, estates) ? inLine : usually, Shorter.of(all.pressing(), usually), inLine);
    }

    private static long inOnePermit(boolean sparing) {
        return sparing ? 2 : 3;
    }

    /** A replica that doesn't lead knows of no line, only that nobody guards the estate yet. */
    private static boolean waits(EstateRuntime estate, int estates) {
        return estate.looks().inLine()
                || new Crowd(estates).putsBehind(estate) && !estate.looks().presses();
    }

    /** How long each look may hold up the next, so that all estates have theirs in time for the shortest permit. */
    static Duration share(Collection<EstateRuntime> estates, boolean sparing) {
        return estates.stream()
                .map(estate -> estate.estate().timing().permit())
                .min(Comparator.naturalOrder())
                .orElse(Duration.ZERO)
                .dividedBy(inOnePermit(sparing) * Math.max(1, estates.size()));
    }
}
