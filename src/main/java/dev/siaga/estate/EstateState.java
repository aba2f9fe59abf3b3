package dev.siaga.estate;

import dev.siaga.adapter.etcd.Revision;
import dev.siaga.operator.OperatorClock;
import dev.siaga.operator.WorkQueue;
import dev.siaga.rules.failover.fencing.BrokenFence;
import dev.siaga.rules.failover.fencing.FenceCheck;
import dev.siaga.rules.failover.fencing.FreezeProtection;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.model.Streams;
import dev.siaga.rules.failover.report.HeartbeatFactory;
import dev.siaga.rules.watch.CityFindings;
import dev.siaga.rules.words.City;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * What this replica knows of one estate right now. Each field has one writer (observer, quorum reader, keeper, registry, reconciler);
 * readers take a {@link Snapshot} or a {@link Heartbeat}, which shows all of one look and nothing of the next. Nothing here outlives the process but the highest epoch and the quorum's ID, which the policy's status keeps.
 */
public final class EstateState {
    private final EstateKey key;
    private final City self;
    private final OperatorClock clock;
    private volatile EstateMapping.Mapped.Usable manifests;
    private final PermitSight permit;
    private final CityHealth affairs = new CityHealth();
    private final HighestEpoch highest = new HighestEpoch();
    private final ReadinessSight readiness = new ReadinessSight();
    private volatile boolean stopped;
    private final PositionHistory positions;
    private final PolledPositions polled = new PolledPositions();
    private final TimelineSight timeline;
    private final MemberTracker seen;
    private final PollSchedule schedule;
    private final QuorumCache sight;
    private final GuardSight guard;
    private final LastReign lastReign = new LastReign();
    private final Downtime downtime;
    private final PeerLatency ways = new PeerLatency();
    private final ReplicationTracker streams;
    private final EstateMemory memory = new EstateMemory();

    public EstateState(EstateKey key, City self, EstateMapping.Mapped.Usable manifests, OperatorClock clock) {
        this.key = key;
        this.self = self;
        this.manifests = manifests;
        this.clock = clock;
        this.permit = new PermitSight(clock);
        this.positions = new PositionHistory(clock::nanoTime);
        this.timeline = new TimelineSight(clock::nanoTime);
        this.seen = new MemberTracker(clock);
        this.schedule = new PollSchedule(clock, seen);
        this.sight = new QuorumCache(clock);
        this.guard = new GuardSight(clock);
        this.downtime = new Downtime(clock::nanoTime);
        this.streams = new ReplicationTracker(clock);
    }

    public OperatorClock clock() {
        return clock;
    }

    public EstateKey key() {
        return key;
    }

    public City self() {
        return self;
    }

    public Estate estate() {
        return manifests.estate();
    }

    /** With the members that the guard was set for, whatever the CityCluster says since. */
    public LocalCity local() {
        return guard.guarded(manifests.local());
    }

    /** What of the manifests isn't taken, with the remedy. */
    public Optional<String> refused() {
        return guard.refusedScope(key, self, manifests.local());
    }

    /** What is to be known of this city's users. */
    public TrafficPlan plan() {
        return manifests.traffic();
    }

    public Observation observation() {
        return seen.observation();
    }

    public QuorumReading reading() {
        return sight.reading();
    }

    public QuorumCache quorum() {
        return sight;
    }

    /** The cluster ID that the status is to have, given what it has. Where no epoch is known yet, no quorum can have forgotten one. */
    public Optional<String> quorumID(Optional<String> recorded) {
        return highestEpoch() == 0 ? recorded : sight.recordable(recorded);
    }

    public Permit permit() {
        return permit.permit();
    }

    public boolean stopped() {
        return stopped;
    }

    public PositionHistory positions() {
        return positions;
    }

    public PolledPositions polled() {
        return polled;
    }

    public void configure(EstateMapping.Mapped.Usable changed) {
        manifests = changed;
    }

    /** When this city was looked at, and since when it looks as it does. */
    public MemberTracker members() {
        return seen;
    }

    public PollSchedule schedule() {
        return schedule;
    }

    /** True while the operator has just started, and hasn't seen the quorum, the permit or the members yet. That is no fault to report. */
    public boolean isStarting() {
        return sight.isNew()
                && (sight.unreachable().filter(Quorum::untried).isPresent() || !permit.known() || !seen.polledOnce());
    }

    /** What ends this city's members when they freeze, without an operator. */
    public FreezeProtection freezeProtection() {
        return seen.freezeProtection(estate().timing());
    }

    /** No thread touches the quorum or the permit of this estate any more. */
    public void stop() {
        stopped = true;
    }

    public EstateMemory memory() {
        return memory;
    }

    public ReadinessSight readiness() {
        return readiness;
    }

    public synchronized void observed(Observation looked) {
        polled.seen(looked, estate().timing().recoveryPoint());
        lastReign.seen(looked, permit(), clock.nanoTime());
        downtime.seen(looked, clock.now());
        seen.seen(lastReign.lackingPrimary(looked, permit(), clock.now()));
        boolean logsIn = local().readsSettings();
        streams.seen(looked, estate().cities().size(), estate().timing().fenceGrace(looked), logsIn);
    }

    public LastReign lastReign() {
        return lastReign;
    }

    /** How long this city has been without a primary, since it last had one or came by primacy. */
    public Duration downtime() {
        return downtime.soFar();
    }

    public CityHealth health() {
        return affairs;
    }

    public CityFindings findings() {
        return affairs.findings()
                .streams(observation().streaming(), ways.seen())
                .paused(estate().paused());
    }

    /** The ways to the other cities. */
    public PeerLatency peers() {
        return ways;
    }

    public TimelineSight timeline() {
        return timeline;
    }

    /** A city writes itself a permit only under an epoch that it has won. */
    public synchronized void permitSeen(Permit read) {
        permitBecomes(read, stored -> permit.seen(stored, estate().timing()));
    }

    private void permitBecomes(Permit read, Consumer<Permit> note) {
        Permit before = permit.permit();
        Permit stored = read instanceof Permit.Absent ? before.deleted() : read;
        if (stored.epoch() > before.epoch() && permit.known()) {
            seen.resetPrimaryTimer();
            seen.starts().turned();
            downtime.begins();
        }
        if (permit.closes(stored)) {
            seen.permitCloses();
        }
        note.accept(stored);
        if (stored instanceof Permit.Primary won) {
            remember(won.epoch(), Optional.of(self));
        }
    }

    /** What was read before anybody else knew of a permit. */
    public synchronized void permitLearned(Permit read) {
        if (!permit.known()) {
            permitSeen(read);
        }
    }

    public synchronized void permitSealed(Permit.Primary last, Permit.Primary over) {
        permitBecomes(last, _ -> permit.sealed(last, over, estate().timing()));
    }

    /** What else is known of the permit. */
    public PermitSight permitSight() {
        return permit;
    }

    public GuardSight guard() {
        return guard;
    }

    /** Takes over what the policy's status remembers, or another city tells; epochs only grow. */
    public void remember(long epoch, Optional<City> holder) {
        highest.remember(epoch, holder);
    }

    public synchronized void quorumSaid(long askedAt, Revision revision, QuorumReading said) {
        if (sight.said(askedAt, revision, said)) {
            said.epoch().ifPresent(e -> remember(e.epoch(), Optional.of(e.city())));
            for (Heartbeat b : said.beacons().values()) {
                b.highestHolder().ifPresent(holder -> remember(b.highestEpoch(), Optional.of(holder)));
            }
            sight.heard(estate().cities(), estate().timing().quiet(observation()));
        }
    }

    public synchronized void quorumSilent(String why) {
        sight.silent(why);
    }

    /** Why this city can't be relied on, its fence or its promotion, with the remedy. */
    public Optional<String> unsound() {
        if (permit() instanceof Permit.Recloning) {
            return Optional.of("it is being cloned again: wait until it streams");
        }
        return local().bar(self)
                .or(() -> local().cloudNativePg()
                        ? affairs.engineFault()
                        : affairs.unsound(observation().settings(), estate().timing()))
                .or(affairs::locked)
                .or(() -> permit() instanceof Permit.Absent ? Optional.empty() : guard.fault());
    }

    /**
     * Why a primary of this city may go on writing after its permit has expired.
     *
     * @param recorded what the quorum knows. It stands until a poll shows the whole fence working: a primary that doesn't
     *     answer may not have read a change of the configuration
     */
    public Optional<String> fenceFault(Optional<String> recorded) {
        Observation seen = observation();
        Optional<String> ofGuard = permit() instanceof Permit.Absent ? Optional.empty() : guard.fault();
        boolean checked = !FenceCheck.unchecked(ofGuard);
        boolean complete = checked
                && seen.settings().isPresent()
                && (seen.running(Member.Role.PRIMARY).isPresent() || seen.certainlyReadOnly());
        return seen.settings()
                .flatMap(settings -> local().cloudNativePg()
                        ? affairs.agentFault()
                        : affairs.failsToStop(settings, estate().timing()))
                .or(() -> ofGuard.filter(_ -> checked))
                .or(() -> recorded.filter(_ -> !complete));
    }

    /** The permit, unless nothing can be concluded from its end. */
    private Permit provablePermit(Instant now) {
        boolean provable = reading()
                .epoch()
                .filter(last -> !last.fenceWorks() && !BrokenFence.allowsReport(snapshot(now), last))
                .isEmpty();
        return provable ? permit.provable() : new Permit.Primary(permit().epoch(), Instant.MAX);
    }

    /** How long an answer of the quorum is waited for: three must fit into a lease. */
    public Duration patience() {
        return estate().timing().lease().dividedBy(3);
    }

    /** An estate that no city has adopted yet has no permit to lose, so it comes after the others. */
    public WorkQueue.Priority priority() {
        return highestEpoch() == 0 ? WorkQueue.Priority.BACKGROUND : WorkQueue.Priority.FAILOVER;
    }

    public long highestEpoch() {
        return highest.known().epoch();
    }

    public synchronized Heartbeat report(Instant now) {
        HighestEpoch.Known known = highest.known();
        Heartbeat heartbeat = HeartbeatFactory.of(
                        self, estate().timing(), provablePermit(now), observation(), now, known.epoch(), unsound())
                .standing(affairs.standing()
                        .failedAsPrimary(
                                lastReign.balked(this, now) || seen.starts().hasOlderData())
                        .primaryUnreachable(primaryUnreachable())
                        .unsteady(HeartbeatFactory.unsteady(observation(), local().slot())))
                .highestHolder(known.holder());
        return heartbeat.receiving(
                observation().leader(ledBefore()),
                estate().commits().synchronous()
                        ? HeartbeatFactory.says(snapshot(now), heartbeat, streams.said(reading(), self, observation()))
                        : Optional.empty());
    }

    /** Only where commits wait is the primary's address probed often enough to tell. */
    private boolean primaryUnreachable() {
        return estate().commits().synchronous()
                && !observation().streaming().orElse(false)
                && reading()
                        .holder()
                        .filter(h -> ways.lostFor(h.city()).compareTo(Streams.LATELY) >= 0)
                        .isPresent();
    }

    /** What is known of the streams from and to this city. */
    public ReplicationTracker replication() {
        return streams;
    }

    /** The only member that could be primary here in the last epoch. */
    public Optional<String> ledBefore() {
        return reading().epoch().flatMap(e -> e.syncStandbys().leader(self));
    }

    public synchronized Snapshot snapshot(Instant now) {
        HighestEpoch.Known known = highest.known();
        return new Snapshot(
                self,
                estate(),
                now,
                sight.quorum(estate().timing()),
                permit(),
                permit.known()
                        ? seen.within(estate().timing().permit())
                        : new Observation.Missing("this city's permit has not been read yet"),
                unsound(),
                known.epoch(),
                known.holder(),
                lastReign.primary(permit()),
                local().slot(),
                streams.streams(observation(), sight.holderLost(ways)),
                seen.starts().starts(observation()),
                affairs.storage().known(),
                sight.silence(estate().others(self)));
    }
}
