package dev.siaga.rules.failover.report;

import dev.siaga.rules.failover.FailoverDecider;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.model.Streams;
import dev.siaga.rules.failover.model.SyncStandbySet;
import dev.siaga.rules.failover.model.Timing;
import dev.siaga.rules.failover.sync.IncompleteSyncQuorum;
import dev.siaga.rules.failover.sync.SyncFailover;
import dev.siaga.rules.words.City;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What would be decided if a city were lost this moment, by the same decider on the same snapshot with that city taken out of it. The fence is
 * taken for certain; {@code within} is the longest that takes. A city from which nothing is heard counts as one whose part of the quorum is lost, too.
 */
public record Forecast(City lost, Optional<City> successor, Duration within, Reason reason, String message) {
    /** Where commits wait for other cities: from the suspicion to the first write. */
    private static final Duration TAKE_OVER = Duration.ofSeconds(3);

    /** By then every fence is certain and every right of way is over. */
    private static final Duration LATER = Duration.ofDays(1);

    /** How long a synchronous failover takes, which doesn't wait for the fence. */
    public static Duration withoutFence(Timing timing) {
        return timing.suspectAfter().plus(TAKE_OVER);
    }

    /** One for each city in policy order, and one for the witness; empty while the quorum can't be asked or nobody has held primacy yet. */
    public static List<Forecast> of(Snapshot s) {
        return s.quorum() instanceof Quorum.Reachable q
                ? q.epochForReports().stream()
                        .flatMap(last -> Stream.concat(s.estate().cities().stream(), s.estate().witness().stream())
                                .map(lost -> without(lost, s, q, last)))
                        .toList()
                : List.of();
    }

    private static Forecast without(City lost, Snapshot s, Quorum.Reachable q, EpochRecord last) {
        Map<City, Heartbeat> living = new HashMap<>(q.heartbeats());
        living.remove(lost);
        living.keySet().retainAll(s.estate().cities());
        boolean witnessVotes =
                s.estate().witness().filter(witness -> !witness.equals(lost)).isPresent()
                        && s.citiesWithoutWitness(q).stream().noneMatch(living::containsKey);
        int votes = living.size() + (witnessVotes ? 1 : 0);
        if (votes <= s.estate().votes() / 2) {
            return new Forecast(
                    lost,
                    Optional.empty(),
                    Duration.ZERO,
                    Reason.QUORUM_UNREACHABLE,
                    "%d of %d %s would be reachable: without a majority of the quorum nobody writes and nobody is promoted"
                            .formatted(
                                    votes,
                                    s.estate().votes(),
                                    s.estate().witness().isPresent() ? "places" : "cities"));
        }
        Optional<City> holder = q.holder().map(Quorum.Holder::city);
        if (holder.filter(h -> !h.equals(lost)).isPresent()) {
            String why = s.estate().cities().contains(lost)
                    ? "the loss of a standby city doesn't stop writes"
                    : "the cities are a majority without the witness";
            return withTooFewStandbys(
                    s,
                    living,
                    new Forecast(lost, holder, Duration.ZERO, Reason.SERVING, holder.get() + " stays primary: " + why),
                    holder.get() + " stays primary");
        }
        Set<City> answering = living.values().stream()
                .filter(Heartbeat::showsLog)
                .map(Heartbeat::city)
                .collect(Collectors.toSet());
        boolean stoppedReceiving = SyncFailover.couldBeCertain(s.estate(), last, answering);
        boolean awaited = s.estate().commits().synchronous() && answering.size() < living.size();
        Duration within = stoppedReceiving && !s.estate().alwaysWaitForFence()
                ? withoutFence(s.estate().timing())
                : s.estate().timing().lease().plus(awaited ? IncompleteSyncQuorum.timeout(s, last) : last.fenceGrace());
        living.replaceAll((_, said) -> answered(said, last));
        // Who has sealed itself off is ranked like anybody else: what commits waited for stops nobody then.
        EpochRecord found = stoppedReceiving ? last.received(SyncStandbySet.NONE) : last;
        Quorum.View view = q.setBack() ? Quorum.View.SET_BACK : Quorum.View.CURRENT;
        var vacant = new Quorum.Reachable(
                Optional.empty(), Optional.of(found), Map.copyOf(living), LATER, LATER, view, Optional.empty());
        Map<City, FailoverDecision> decisions = new HashMap<>();
        living.values().forEach(b -> decisions.put(b.city(), FailoverDecider.decide(as(b, s, vacant, last))));
        return s.estate().cities().stream()
                .filter(city -> decisions.get(city) instanceof FailoverDecision.AcquireEpoch)
                .findFirst()
                .map(next -> new Forecast(
                        lost,
                        Optional.of(next),
                        within,
                        decisions.get(next).reason(),
                        next + " takes over: " + decisions.get(next).message()))
                .map(usual ->
                        withTooFewStandbys(s, living, usual, usual.successor().orElseThrow() + " takes over"))
                .orElseGet(() -> nobody(lost, s, decisions));
    }

    /** An even number of cities can keep the quorum and still have too few left to receive each commit. */
    private static Forecast withTooFewStandbys(
            Snapshot s, Map<City, Heartbeat> living, Forecast usual, String primary) {
        if (!s.estate().commits().synchronous()
                || living.size() > SyncStandbySet.needed(s.estate().cities().size())) {
            return usual;
        }
        return s.estate().commits() == Estate.Commits.WAIT
                ? new Forecast(
                        usual.lost(),
                        usual.successor(),
                        usual.within(),
                        Reason.COMMITS_AWAITED,
                        "%s, but its commits wait until %s is back, because onReplicasLost is Wait"
                                .formatted(primary, usual.lost()))
                : new Forecast(
                        usual.lost(),
                        usual.successor(),
                        usual.within().plus(Streams.LATELY),
                        usual.reason(),
                        "%s, and after %d s its commits stop waiting, because onReplicasLost is Degrade"
                                .formatted(primary, Streams.LATELY.toSeconds()));
    }

    /** So that a hold names only those that won't answer. */
    private static Heartbeat answered(Heartbeat said, EpochRecord last) {
        return said.showsLog() && !said.city().equals(last.city())
                ? said.receiving(said.leader(), Optional.of(SyncFailover.expected(last, said.city())))
                : said;
    }

    /** Of those that don't yield to another one, the first says why. */
    private static Forecast nobody(City lost, Snapshot s, Map<City, FailoverDecision> decisions) {
        FailoverDecision why = s.estate().cities().stream()
                .filter(decisions::containsKey)
                .map(decisions::get)
                .filter(decision -> decision.reason() != Reason.YIELDING)
                .findFirst()
                .orElseGet(() -> decisions.values().iterator().next());
        return new Forecast(lost, Optional.empty(), Duration.ZERO, why.reason(), why.message());
    }

    /** The moment as a surviving city would see it once the fence is certain. Nothing of the city's inside counts for who is next. */
    private static Snapshot as(Heartbeat survivor, Snapshot s, Quorum.Reachable vacant, EpochRecord last) {
        return new Snapshot(
                survivor.city(),
                s.estate(),
                Instant.EPOCH,
                vacant,
                new Permit.Standby(last.epoch()),
                new Observation.Missing("only thought of"),
                survivor.ineligibleReason(),
                Math.min(survivor.highestEpoch(), last.epoch()),
                Optional.of(last.city()),
                Optional.empty(),
                Optional.empty());
    }
}
