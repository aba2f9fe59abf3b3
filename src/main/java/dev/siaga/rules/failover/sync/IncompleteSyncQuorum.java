package dev.siaga.rules.failover.sync;

import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.FailoverDecision.Hold;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Quorum.Reachable;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.model.WalReceiverStopped;
import dev.siaga.rules.words.City;
import dev.siaga.rules.words.Longer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The last holder has stopped, and the cities that have answered may lack an acknowledged write. */
public final class IncompleteSyncQuorum {
    private IncompleteSyncQuorum() {}

    /** Empty where the failover goes on like any other. */
    static Optional<FailoverDecision> decide(Snapshot s, Reachable q, SyncQuorum told, List<City> awaited) {
        return awaited.isEmpty() || overdue(s, q, told.last())
                ? unlessPermitted(s, told)
                : Optional.of(new Hold(
                        Reason.HOLDER_SUSPECTED,
                        "%s has stopped: waiting up to %d s to learn what data is in %s"
                                .formatted(
                                        told.last().city(),
                                        timeout(s, told.last()).toSeconds(),
                                        awaited.stream().map(City::name).collect(Collectors.joining(" and ")))));
    }

    /** Who is heard of and hasn't said what it has, but for cities that have never followed the holder. */
    static List<City> unanswered(Snapshot s, Reachable q, SyncQuorum told) {
        return s.estate().cities().stream()
                .filter(q.heartbeats()::containsKey)
                .filter(city -> !told.from(city))
                .filter(city -> {
                    Heartbeat said = q.heartbeats().get(city);
                    return said.role() != Heartbeat.Role.READ_ONLY
                            || said.permitEpoch() >= told.last().epoch();
                })
                .toList();
    }

    /** Whether the others go on without this city's answer. It must take part then: they may choose it. */
    static boolean goesOnWithout(Snapshot s, Reachable q, EpochRecord last) {
        return overdue(s, q, last) && permitted(s, last);
    }

    /** Empty where commits didn't wait, or the policy permits their loss. */
    static Optional<FailoverDecision> unlessPermitted(Snapshot s, SyncQuorum told) {
        return permitted(s, told.last())
                ? Optional.empty()
                : Optional.of(new Hold(
                        Reason.RECOVERY_POINT_EXCEEDED,
                        "the cities that have answered may lack an acknowledged commit: bring back %s, or set onRpoBreach to Promote"
                                .formatted(wanted(told))));
    }

    /**
     * An operator can live on while its city's database never answers. Half of the rto leaves time to take over. A
     * city that works must have had time to answer, however short the rto is.
     */
    public static Duration timeout(Snapshot s, EpochRecord last) {
        return Longer.of(
                s.estate().timing().recoveryTime().dividedBy(2), last.lease().plus(last.fenceGrace()));
    }

    private static boolean overdue(Snapshot s, Reachable q, EpochRecord last) {
        return q.holderGoneFor().compareTo(timeout(s, last)) >= 0;
    }

    private static boolean permitted(Snapshot s, EpochRecord last) {
        return !last.syncStandbys().waits() || s.estate().onRpoBreach() == Estate.OnRpoBreach.PROMOTE;
    }

    /** Whose return ends the doubt. The other cities help only if it is known what they had from the holder. */
    private static String wanted(SyncQuorum told) {
        EpochRecord last = told.last();
        List<City> others = told.estate().others(last.city());
        String holder = lacking(told, last.city())
                .findFirst()
                .orElseGet(() -> last.city().name());
        String rest = others.stream().flatMap(city -> lacking(told, city)).collect(Collectors.joining(" and "));
        return rest.isEmpty() || !SyncFailover.couldBeCertain(told.estate(), last, Set.copyOf(others))
                ? holder
                : holder + ", or " + rest;
    }

    /** The members of a city that may have a commit alone, and for which it hasn't spoken. */
    private static Stream<String> lacking(SyncQuorum told, City city) {
        Set<String> has =
                told.receiverStopped(city).map(WalReceiverStopped::has).orElse(Set.of());
        return told.last().syncStandbys().members().getOrDefault(city, Set.of()).stream()
                .filter(member -> !has.contains(member))
                .sorted()
                .map(member -> member + " in " + city);
    }
}
