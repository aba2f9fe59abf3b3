package dev.siaga.rules.failover;

import static dev.siaga.rules.failover.Given.BANDUNG;
import static dev.siaga.rules.failover.Given.JAKARTA;
import static dev.siaga.rules.failover.Given.SURABAYA;

import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.model.Streams;
import dev.siaga.rules.failover.model.SyncStandbySet;
import dev.siaga.rules.failover.model.WalReceiverStopped;
import dev.siaga.rules.words.City;
import dev.siaga.simulation.Altered;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Snapshots of an estate whose commits wait for other cities; Jakarta holds primacy, and each city's member has its name. */
public final class SynchronousGiven {
    public static final SyncStandbySet PROVED = new SyncStandbySet(
            true,
            Map.of(JAKARTA, Set.of("member-0"), BANDUNG, Set.of("bandung-0"), SURABAYA, Set.of("surabaya-0")),
            0,
            false);
    public static final SyncStandbySet SUSPECTED = PROVED.suspect();

    private SynchronousGiven() {}

    public static EpochRecord record(SyncStandbySet syncStandbys) {
        return Given.record(1, JAKARTA).received(syncStandbys);
    }

    /** The same look, but that commits wait for these. */
    public static Observation lookAwaiting(Observation seen, Observation.SyncStandbyNames awaited) {
        return new Observation.Observed(
                ((Observation.Observed) seen).at(), seen.members(), awaiting(seen, awaited), Duration.ZERO);
    }

    /** What the evidence says of Patroni's configuration, but that commits wait for these. */
    public static Optional<Observation.Settings> awaiting(Observation seen, Observation.SyncStandbyNames awaited) {
        return seen.settings()
                .map(s -> new Observation.Settings(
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
    public static Observation receivingNothing() {
        Observation.Observed seen = (Observation.Observed) Given.standbyOf(JAKARTA);
        return new Observation.Observed(
                seen.at(),
                seen.members(),
                seen.settings()
                        .map(s -> new Observation.Settings(
                                s.timing(),
                                false,
                                false,
                                Optional.of(new Observation.Following(
                                        Optional.of(Estate.Upstream.NOWHERE), Optional.empty())),
                                s.clockSkew(),
                                s.oldestVersion())),
                Duration.ZERO);
    }

    /** A city that has sealed itself off, and how far its log goes. */
    public static Heartbeat stoppedReceiving(City city, long position) {
        return Given.heartbeat(city, Heartbeat.Role.STANDBY, position)
                .receiving(
                        Optional.of(city + "-0"),
                        Optional.of(new WalReceiverStopped(1, 1, Set.of(city + "-0"), false)));
    }

    /** The same, of a city that may not be promoted. */
    public static Heartbeat unfit(City city, long position) {
        return Given.heartbeat(city, Heartbeat.Role.UNKNOWN, position)
                .receiving(Optional.empty(), stoppedReceiving(city, position).receiverStopped());
    }

    /** A primary that hasn't been reached since it was last heard of. */
    public static Streams lost(Optional<String> stoppedReceiver) {
        return new Streams(
                Map.of(),
                Duration.ZERO,
                Set.of(),
                Optional.empty(),
                Duration.ZERO,
                Optional.of(Duration.ZERO),
                stoppedReceiver,
                List.of(),
                List.of(),
                Optional.empty());
    }

    public static FailoverDecision decision(Given given, Streams streams) {
        return decision(given, streams, Estate.Commits.WAIT);
    }

    public static FailoverDecision decision(Given given, Streams streams, Estate.Commits commits) {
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
                streams.stoppedReceiver(),
                streams.cascades(),
                List.of(),
                streams.notWaiting());
    }

    public static Snapshot snapshot(Given given, Streams streams, Estate.Commits commits) {
        Snapshot s = given.snapshot();
        return new Altered(s).with(commits).with(silentAsSeen(s, streams)).snapshot();
    }
}
