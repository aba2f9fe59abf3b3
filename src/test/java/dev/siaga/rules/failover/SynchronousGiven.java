package dev.siaga.rules.failover;

import static dev.siaga.rules.failover.Given.BANDUNG;
import static dev.siaga.rules.failover.Given.JAKARTA;
import static dev.siaga.rules.failover.Given.SURABAYA;

import dev.siaga.rules.words.City;
import dev.siaga.simulation.Altered;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Snapshots of an estate whose commits wait for other cities; Jakarta holds primacy, and each city's member has its name. */
final class SynchronousGiven {
    static final Receipts PROVED = new Receipts(
            true,
            Map.of(JAKARTA, Set.of("member-0"), BANDUNG, Set.of("bandung-0"), SURABAYA, Set.of("surabaya-0")),
            0,
            false);
    static final Receipts SUSPECTED = PROVED.suspect();

    private SynchronousGiven() {}

    static EpochRecord record(Receipts receipts) {
        return Given.record(1, JAKARTA).received(receipts);
    }

    /** The same look, but that commits wait for these. */
    static Evidence lookAwaiting(Evidence seen, Evidence.Awaited awaited) {
        return new Evidence.Observed(
                ((Evidence.Observed) seen).at(), seen.members(), awaiting(seen, awaited), Duration.ZERO);
    }

    /** What the evidence says of Patroni's configuration, but that commits wait for these. */
    static Optional<Evidence.Settings> awaiting(Evidence seen, Evidence.Awaited awaited) {
        return seen.settings()
                .map(s -> new Evidence.Settings(
                        s.timing(),
                        false,
                        false,
                        s.standbyOf(),
                        s.clockSkew(),
                        s.oldestVersion(),
                        s.writes(),
                        awaited));
    }

    /** A city that stands by, and is told to follow nobody. */
    static Evidence receivingNothing() {
        Evidence.Observed seen = (Evidence.Observed) Given.standbyOf(JAKARTA);
        return new Evidence.Observed(
                seen.at(),
                seen.members(),
                seen.settings()
                        .map(s -> new Evidence.Settings(
                                s.timing(),
                                false,
                                false,
                                Optional.of(
                                        new Evidence.Following(Optional.of(Estate.Upstream.NOWHERE), Optional.empty())),
                                s.clockSkew(),
                                s.oldestVersion())),
                Duration.ZERO);
    }

    /** A city that has sealed itself off, and how far its log goes. */
    static Beacon sealed(City city, long position) {
        return Given.beacon(city, Beacon.Role.STANDBY, position)
                .receiving(Optional.of(city + "-0"), Optional.of(new Seal(1, 1, Set.of(city + "-0"), false)));
    }

    /** The same, of a city that may not be promoted. */
    static Beacon unfit(City city, long position) {
        return Given.beacon(city, Beacon.Role.UNKNOWN, position)
                .receiving(Optional.empty(), sealed(city, position).seal());
    }

    /** A primary that hasn't been reached since it was last heard of. */
    static Streams lost(Optional<String> deaf) {
        return new Streams(
                Map.of(),
                Duration.ZERO,
                Set.of(),
                Optional.empty(),
                Duration.ZERO,
                Optional.of(Duration.ZERO),
                deaf,
                List.of(),
                List.of(),
                Optional.empty());
    }

    static FailoverDecision decision(Given given, Streams streams) {
        return decision(given, streams, Estate.Commits.WAIT);
    }

    static FailoverDecision decision(Given given, Streams streams, Estate.Commits commits) {
        return FailoverDecider.decide(snapshot(given, streams, commits));
    }

    /** The holder was last heard of when its last renewal was seen. */
    private static Streams silentAsSeen(Snapshot s, Streams streams) {
        return new Streams(
                streams.counted(),
                streams.fewerThanNeeded(),
                streams.lately(),
                streams.settled(),
                streams.named(),
                streams.holderLost()
                        .flatMap(_ -> s.quorum() instanceof Quorum.Reachable q
                                ? Optional.of(q.lastRenewalSeen())
                                : Optional.empty()),
                streams.deaf(),
                streams.detours(),
                List.of(),
                streams.notWaiting());
    }

    static Snapshot snapshot(Given given, Streams streams, Estate.Commits commits) {
        Snapshot s = given.snapshot();
        return new Altered(s).with(commits).with(silentAsSeen(s, streams)).snapshot();
    }
}
