package dev.siaga.rules.failover;

import dev.siaga.rules.failover.Quorum.Reachable;
import dev.siaga.rules.words.City;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * When the last holder's city leaves the next epoch to the others, where commits waited for them. It does that by not
 * saying what it has, so the others need no rule for it. What it may have beyond them was never acknowledged.
 */
final class Abstention {
    private Abstention() {}

    /** Why it does; empty unless the others can go on without it, and lose no acknowledged write. */
    static Optional<String> why(Snapshot s) {
        return s.quorum() instanceof Reachable q
                ? q.epoch()
                        .filter(last -> last.city().equals(s.self()) && othersGoOn(s, q, last))
                        .flatMap(last -> unfit(s, last))
                : Optional.empty();
    }

    /**
     * A city that could not promote its database is ranked last, but it speaks first and would choose itself again and
     * again. So it waits for the others, though not for ever: one of them may be unable to speak.
     */
    static boolean letsOthersSpeak(Snapshot s, Reachable q, EpochRecord last) {
        Beacon own = q.beacons().get(s.self());
        return last.city().equals(s.self())
                && own != null
                && own.standing().balked()
                && q.holderGoneFor().compareTo(s.estate().timing().lease()) < 0;
    }

    /** In a pause no other city takes over, but this one may take its own primacy back. */
    private static boolean othersGoOn(Snapshot s, Reachable q, EpochRecord last) {
        Map<City, Beacon> others = new HashMap<>(Sealing.told(q, last));
        others.remove(s.self());
        return !s.estate().paused()
                && !s.estate().dryRun()
                && Sealing.certain(s, last, others)
                && Sealing.best(s, last, others).isPresent();
    }

    /**
     * What keeps the primary from starting, such as a full disk, often ends the next member's promotion too. Nobody
     * knows then whether that one acknowledged a write, and a human must decide.
     */
    private static Optional<String> unfit(Snapshot s, EpochRecord last) {
        if (s.unsound().isPresent()
                || s.evidence().furthest().filter(Member.Running::canLead).isEmpty()) {
            return Optional.of("this city may not be promoted");
        }
        return last.receipts()
                .leader(s.self())
                .filter(s.starts().failed()::contains)
                .map(primary -> primary + " doesn't start, and the cause may stop this city's other members too");
    }
}
