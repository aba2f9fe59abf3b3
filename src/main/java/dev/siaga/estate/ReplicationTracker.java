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

/** What this replica knows of the streams from and to its city, beyond the last look. */
public final class ReplicationTracker {
    /**
     * What Patroni reads at the beginning of a loop is in effect at its end, and the renewal of the lock lies in between. Of the loops that were seen to renew since a change,
     * the first may have read before it; when a third renews, the second has ended.
     */
    private static final int LOOPS = 3;

    private record Deaf(String member, Instant since) {}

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
    private Optional<Deaf> deaf = Optional.empty();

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
     * @param logsIn whether the CityCluster names a login for PostgreSQL
     */
    synchronized void seen(Observation looked, int cities, Duration stops, boolean logsIn) {
        Optional<Member.Running> primary = looked.running(Member.Role.PRIMARY);
        long now = clock.nanoTime();
        detours.seen(looked);
        stalls.looked(looked);
        commits.seen(looked, logsIn, stops);
        // What a standby had while commits didn't wait proves nothing: the proof begins again afterwards.
        count(primary.filter(_ -> commits.agrees()));
        settle(looked, primary, stops, now);
        settled = settled.filter(_ -> commits.agrees());
        Set<String> own = looked.members().stream().map(Member::name).collect(Collectors.toSet());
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
        if (!looked.receivesNothing()
                && looked instanceof Observation.Observed look
                && look.at().isAfter(silencedAt)) {
            turning.begin();
            deaf = Optional.empty();
        }
    }

    /**
     * Patroni has PostgreSQL read its configuration in each of its loops. If they weren't counted, one that makes none
     * doesn't last.
     */
    private void settle(Observation looked, Optional<Member.Running> primary, Duration stops, long now) {
        Optional<String> told =
                looked.settings().flatMap(settings -> settings.awaited().names());
        if (primary.isEmpty() || looked.settings().isPresent() && !told.equals(names)) {
            names = told;
            namedAt = now;
            settled = Optional.empty();
            naming.begin();
            namesReadAt = Instant.MAX;
        } else if (settled.isEmpty()
                && (now - namedAt > stops.toNanos()
                        || looked instanceof Observation.Observed look
                                && look.at().isAfter(namesReadAt))) {
            settled = primary.map(Member.Running::position);
        }
    }

    /** Whoever is counted has been since some position of this timeline; a primary that was started anew begins again. */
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

    /** From now on the configuration lets this city receive nothing: what was seen before says otherwise. */
    public synchronized void silenced() {
        silencedAt = clock.now();
    }

    /** The configuration has this city follow somebody, or will in a moment: what was seen or proved up to now of receiving nothing is over. */
    public synchronized void listens() {
        listensSince = clock.now();
        turning.begin();
        deaf = Optional.empty();
    }

    /** Whether the configuration lets this city receive nothing, as far as it hasn't been changed since that look. */
    public synchronized boolean silent(Observation looked) {
        return looked.receivesNothing()
                && looked instanceof Observation.Observed look
                && look.at().isAfter(listensSince);
    }

    /** Takes Patroni's lock as it is read now, once the configuration lets the city receive nothing. */
    public synchronized Loops turned(String leader, Object lock) {
        Loops loops = turning.read(leader, lock);
        if (loops.enough()) {
            receiverStopped(leader);
        }
        return loops;
    }

    /** Takes Patroni's lock as it is read now, while commits may not wait yet for whom the configuration names. */
    public synchronized Loops named(String primary, Object lock) {
        Loops loops = naming.read(primary, lock);
        if (loops.enough()) {
            namesLoaded();
        }
        return loops;
    }

    /** The engine has proved that this standby leader receives no more WAL. The next poll shows all that it has. */
    public synchronized void receiverStopped(String leader) {
        if (deaf.filter(d -> d.member().equals(leader)).isEmpty()) {
            deaf = Optional.of(new Deaf(leader, clock.now()));
        }
    }

    /** The engine has proved that the primary uses the configured names of synchronous standbys. */
    public synchronized void namesLoaded() {
        if (namesReadAt.equals(Instant.MAX)) {
            namesReadAt = clock.now();
        }
    }

    /** The member that leads a city which receives nothing, and doesn't stream. */
    static Optional<String> deaf(Observation observation) {
        return observation
                .running(Member.Role.STANDBY_LEADER)
                .filter(m -> !m.streaming() && observation.receivesNothing())
                .map(Member.Running::name);
    }

    /** Another replica may have seen to it that this city receives nothing: what it has said stands while that is so. */
    Optional<WalReceiverStopped> said(QuorumReading reading, City self, Observation observation) {
        return Optional.ofNullable(reading.beacons().get(self))
                .filter(_ -> silent(observation))
                .flatMap(Heartbeat::receiverStopped)
                .filter(said -> reading.epoch()
                        .filter(last -> last.syncStandbys().suspected() && said.answers(last))
                        .isPresent())
                .filter(said -> deaf(observation).filter(said.has()::contains).isPresent());
    }

    private Optional<String> certainlyDeaf(Observation observation) {
        return deaf.filter(d -> observation instanceof Observation.Observed seen
                        && seen.at().isAfter(d.since()))
                .flatMap(d -> deaf(observation).filter(d.member()::equals));
    }

    synchronized Streams streams(Observation observation, Optional<Duration> holderLost) {
        return new Streams(
                counted,
                fewerThanNeeded,
                streamedAt.keySet(),
                settled,
                since(namedAt),
                holderLost,
                certainlyDeaf(observation),
                detours.detours(),
                stalls.stalls(),
                commits.notWaiting());
    }

    private Duration since(long nanos) {
        return Duration.ofNanos(clock.nanoTime() - nanos);
    }
}
