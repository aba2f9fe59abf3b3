package dev.siaga.rules.failover;

import dev.siaga.rules.failover.FailoverDecision.Contend;
import dev.siaga.rules.failover.FailoverDecision.Hold;
import dev.siaga.rules.words.City;
import java.util.List;

/**
 * The first epoch of an estate, the first after it was {@link Unguarded}, and the first after the quorum's data was lost. Primacy
 * goes to the city that already is primary, never to another: with an empty quorum nobody knows what a promotion would cost.
 */
final class Adoption {
    private Adoption() {}

    static FailoverDecision decide(Snapshot s, Quorum.Reachable q) {
        long known = s.highestEpochReported(q);
        long recorded = q.epoch().map(EpochRecord::epoch).orElse(0L);
        return known > recorded ? afterWipe(s, q, known) : first(s, q, recorded + 1);
    }

    

    /** A city that isn't heard of may have held a later epoch and more data, and may still be writing: without it nobody goes on. */
    private static FailoverDecision afterWipe(Snapshot s, Quorum.Reachable q, long highest) {
        List<City> missing = missing(s, q);
        if (!missing.isEmpty()) {
            return new Hold(
                    Reason.QUORUM_WIPED,
                    "the quorum lost data: waiting for %s, which may have held a later epoch than %d"
                            .formatted(missing, highest));
        }
        if (s.highestEpoch() != highest
                || s.lastHolder().filter(s.self()::equals).isEmpty()) {
            return new Hold(
                    Reason.QUORUM_WIPED,
                    "the quorum lost data: only the city that held epoch %d may go on".formatted(highest));
        }
        return OtherDatabase.notAdopted(q, s.self())
                .or(() -> OlderData.afterWipe(s, q, highest))
                .<FailoverDecision>map(why -> new Hold(Reason.QUORUM_WIPED, "the quorum lost data; " + why))
                .orElseGet(() -> new Contend(
                        highest + 1,
                        Reason.QUORUM_WIPED,
                        "the quorum lost data; this city held the highest epoch, %d, and goes on".formatted(highest)));
    }

    /** The primary of an estate that isn't guarded, not yet or no more, writes without anybody's leave. */
    static boolean wasGuarded(Snapshot s, Quorum.Reachable q) {
        long recorded = q.epoch().map(EpochRecord::epoch).orElse(0L);
        return s.highestEpochReported(q) > recorded
                || q.epoch().filter(last -> !Unguarded.since(last, s, q)).isPresent();
    }

    /**
     * Whether the estate's database has no primary that anybody knows of, since the last holder's policy is gone.
     * Its namespace or its cluster may have gone with it, and no other city takes over from a primary without a fence.
     */
    static boolean orphaned(Snapshot s, Quorum.Reachable q) {
        return q.holder().isEmpty()
                && q.epoch().filter(last -> Unguarded.since(last, s, q)).isPresent()
                && q.beacons().values().stream().anyMatch(b -> b.role() == Beacon.Role.STANDBY)
                && q.beacons().values().stream().allMatch(b -> switch (b.role()) {
                    case PRIMARY -> OtherDatabase.notAdopted(q, b.city()).isPresent();
                    case STANDBY -> b.standing().unsteady();
                    case READ_ONLY, UNKNOWN -> true;
                });
    }

    static List<City> primaries(Snapshot s, Quorum.Reachable q) {
        return s.estate().cities().stream()
                .filter(c -> q.beacons().containsKey(c) && q.beacons().get(c).role() == Beacon.Role.PRIMARY)
                .toList();
    }

    static List<City> missing(Snapshot s, Quorum.Reachable q) {
        return s.estate().cities().stream()
                .filter(c -> !q.beacons().containsKey(c))
                .toList();
    }

    private static FailoverDecision first(Snapshot s, Quorum.Reachable q, long epoch) {
        List<City> missing = missing(s, q);
        if (!missing.isEmpty()) {
            return new Hold(
                    Reason.ADOPTION_AWAITS_CITIES,
                    orphaned(s, q)
                            ? orphanedBy(q.epoch().orElseThrow())
                            : "the estate is not guarded yet: waiting for the operators of " + missing);
        }
        List<City> primaries = primaries(s, q);
        if (primaries.isEmpty()) {
            return new Hold(
                    Reason.ADOPTION_AWAITS_PRIMARY,
                    "the estate is not guarded yet: waiting until one city runs a primary"
                            + Silence.cause(s.evidence()));
        }
        if (primaries.size() > 1) {
            return new Hold(
                    Reason.TWO_PRIMARIES,
                    primaries + " each run a primary: make all but one a standby cluster, then Siaga takes over");
        }
        return OtherDatabase.notAdopted(q, primaries.getFirst())
                .<FailoverDecision>map(why -> new Hold(Reason.OTHER_DATABASE, why))
                .orElseGet(() -> adopt(s, primaries.getFirst(), epoch));
    }

    private static String orphanedBy(EpochRecord last) {
        String why = last.retired()
                ? "the policy was deleted in %s, and no city streams from there: apply it there again"
                : "the permits are gone, and no city streams from %s: start its database and its operator";
        return why.formatted(last.city()) + ", or promote another city by hand if that database is gone";
    }

    private static FailoverDecision adopt(Snapshot s, City primary, long epoch) {
        return primary.equals(s.self())
                ? new Contend(
                        epoch,
                        Reason.ADOPTED,
                        "this city runs the estate's only primary: taking primacy under epoch " + epoch)
                : new Hold(Reason.YIELDING, primary + " runs the estate's primary and takes epoch " + epoch);
    }
}
