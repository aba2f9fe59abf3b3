package dev.siaga.estate;

import dev.siaga.operator.OperatorClock;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Streams;
import dev.siaga.rules.failover.model.SyncStandbySet;
import dev.siaga.rules.failover.model.WalReceiverStopped;
import dev.siaga.rules.words.City;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What this replica has learned, over several polls, of the replication from and to its city. */
public final class ReplicationTracker {
    /**
     * Patroni reads its configuration, renews its lock, and then applies what it read. The first renewal after a
     * change may belong to a loop that read the old configuration. At the third, a whole loop has applied the new one.
     */
    private static final int LOOPS = 3;

    private record StoppedReceiver(String member, Instant since) {}

    private final OperatorClock clock;
    private final DetourSight detours;
    private final StallSight stalls;
    private final CommitCheck commits;
    private final ConsumerCheck consumers = new ConsumerCheck();
    private Map<String, Lsn> counted = Map.of();
    private long countedOn;
    private final Absence ofReceivers;
    private Duration fewerThanNeeded = Duration.ZERO;
    private final Map<String, Long> streamedAt = new HashMap<>();
    private Optional<String> names = Optional.empty();
    private long namedAt;
    private Optional<Lsn> settled = Optional.empty();
    private Instant silencedAt = Instant.MIN;
    private Instant listensSince = Instant.MIN;
    private final LoopCount turning = new LoopCount();
    private final LoopCount naming = new LoopCount();
    private Instant namesReadAt = Instant.MAX;
    private Optional<StoppedReceiver> stoppedReceiver = Optional.empty();

    ReplicationTracker(OperatorClock clock) {
        this.clock = clock;
        this.detours = new DetourSight(clock);
        this.stalls = new StallSight(clock);
        this.commits = new CommitCheck(clock);
        this.ofReceivers = new Absence(clock.nanoTime());
    }

    public DetourSight detours() {
        return detours;
    }

    public StallSight stalls() {
        return stalls;
    }

    public ConsumerCheck consumers() {
        return consumers;
    }

    public CommitCheck commits() {
        return commits;
    }

    /**
     * @param stops within which a Patroni that stands still is ended, with its database
     * @param hasAgent whether an agent reads the settings from PostgreSQL
     */
    synchronized void seen(Observation poll, int cities, Duration stops, boolean hasAgent) {
        Optional<Member.Running> primary = poll.running(Member.Role.PRIMARY);
        long now = clock.nanoTime();
        detours.seen(poll);
        stalls.looked(poll);
        commits.seen(poll, hasAgent, stops);
        // What a standby had while commits didn't wait proves nothing: the proof begins again afterwards.
        count(primary.filter(_ -> commits.agrees()));
        settle(poll, primary, stops, now);
        settled = settled.filter(_ -> commits.agrees());
        Set<String> own = poll.members().stream().map(Member::name).collect(Collectors.toSet());
        List<String> others = primary.stream()
                .flatMap(p -> p.followers().caughtUp().stream())
                .filter(name -> !own.contains(name))
                .toList();
        others.forEach(name -> streamedAt.put(name, now));
        streamedAt.values().removeIf(at -> now - at > Streams.LATELY.toNanos());
        if (primary.isEmpty() || others.size() >= SyncStandbySet.needed(cities)) {
            ofReceivers.ends(now);
        } else {
            ofReceivers.seen(now);
        }
        fewerThanNeeded = ofReceivers.until(now);
        if (!poll.receivesNothing()
                && poll instanceof Observation.Observed look
                && look.at().isAfter(silencedAt)) {
            turning.begin();
            stoppedReceiver = Optional.empty();
        }
    }

    /**
     * Patroni reloads PostgreSQL in each loop. The names are in effect after enough loops, or after the time within
     * which a Patroni that makes no loop is stopped.
     */
    private void settle(Observation poll, Optional<Member.Running> primary, Duration stops, long now) {
        Optional<String> told =
                poll.settings().flatMap(settings -> settings.awaited().names());
        if (primary.isEmpty() || poll.settings().isPresent() && !told.equals(names)) {
            names = told;
            namedAt = now;
            settled = Optional.empty();
            naming.begin();
            namesReadAt = Instant.MAX;
        } else if (settled.isEmpty()
                && (now - namedAt > stops.toNanos()
                        || poll instanceof Observation.Observed look
                                && look.at().isAfter(namesReadAt))) {
            settled = primary.map(Member.Running::position);
        }
    }

    /** Keeps the position from which each synchronous standby has been counted. A new timeline begins again. */
    private void count(Optional<Member.Running> primary) {
        Map<String, Lsn> now = new HashMap<>();
        Map<String, Lsn> before = primary.filter(p -> p.timeline() == countedOn).isPresent() ? counted : Map.of();
        primary.ifPresent(p ->
                p.followers().counted().forEach(name -> now.put(name, before.getOrDefault(name, p.position()))));
        countedOn = primary.map(Member.Running::timeline).orElse(0L);
        counted = Map.copyOf(now);
    }

    /** Patroni's loops since something was configured; {@code another}: one more than at the last call. */
    public record Loops(int seen, boolean another) {
        /** Whether all that was configured before them is in effect. */
        public boolean enough() {
            return seen >= LOOPS;
        }
    }

    /** The configuration has just disconnected this city. Earlier polls don't show that yet. */
    public synchronized void silenced() {
        silencedAt = clock.now();
    }

    /** The city is configured to follow again, or is about to be. Any proof that it receives no WAL is void. */
    public synchronized void listens() {
        listensSince = clock.now();
        turning.begin();
        stoppedReceiver = Optional.empty();
    }

    /** Whether a poll shows the city disconnected, and it hasn't been configured to follow since. */
    public synchronized boolean silent(Observation poll) {
        return poll.receivesNothing()
                && poll instanceof Observation.Observed look
                && look.at().isAfter(listensSince);
    }

    /** Counts Patroni's loops by the renewals of its lock, after the city was disconnected. */
    public synchronized Loops turned(String leader, Object lock) {
        Loops loops = turning.read(leader, lock);
        if (loops.enough()) {
            receiverStopped(leader);
        }
        return loops;
    }

    /** Counts Patroni's loops by the renewals of its lock, after the synchronous standbys were changed. */
    public synchronized Loops named(String primary, Object lock) {
        Loops loops = naming.read(primary, lock);
        if (loops.enough()) {
            namesLoaded();
        }
        return loops;
    }

    /** The engine has proved that this standby leader receives no more WAL. The next poll shows all that it has. */
    public synchronized void receiverStopped(String leader) {
        if (stoppedReceiver.filter(d -> d.member().equals(leader)).isEmpty()) {
            stoppedReceiver = Optional.of(new StoppedReceiver(leader, clock.now()));
        }
    }

    /** The engine has proved that the primary uses the configured names of synchronous standbys. */
    public synchronized void namesLoaded() {
        if (namesReadAt.equals(Instant.MAX)) {
            namesReadAt = clock.now();
        }
    }

    /** The standby leader of a disconnected city, if it doesn't stream. */
    static Optional<String> disconnectedLeader(Observation observation) {
        return observation
                .running(Member.Role.STANDBY_LEADER)
                .filter(m -> !m.streaming() && observation.receivesNothing())
                .map(Member.Running::name);
    }

    /** Another replica may have disconnected this city. Its report stays valid while the city stays disconnected. */
    Optional<WalReceiverStopped> said(QuorumReading reading, City self, Observation observation) {
        return Optional.ofNullable(reading.beacons().get(self))
                .filter(_ -> silent(observation))
                .flatMap(Heartbeat::receiverStopped)
                .filter(said -> reading.epoch()
                        .filter(last -> last.syncStandbys().suspected() && said.answers(last))
                        .isPresent())
                .filter(said -> disconnectedLeader(observation)
                        .filter(said.has()::contains)
                        .isPresent());
    }

    private Optional<String> provenDisconnected(Observation observation) {
        return stoppedReceiver
                .filter(d -> observation instanceof Observation.Observed seen
                        && seen.at().isAfter(d.since()))
                .flatMap(d -> disconnectedLeader(observation).filter(d.member()::equals));
    }

    synchronized Streams streams(Observation observation, Optional<Duration> holderLost) {
        return new Streams(
                counted,
                fewerThanNeeded,
                streamedAt.keySet(),
                settled,
                since(namedAt),
                holderLost,
                provenDisconnected(observation),
                detours.detours(),
                stalls.stalls(),
                commits.notWaiting());
    }

    private Duration since(long nanos) {
        return Duration.ofNanos(clock.nanoTime() - nanos);
    }
}
