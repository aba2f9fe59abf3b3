package dev.siaga.estate;

import dev.siaga.adapter.etcd.Revision;
import dev.siaga.adapter.patroni.PatroniFence;
import dev.siaga.api.v1alpha1.KeptCopy;
import dev.siaga.operator.OperatorClock;
import dev.siaga.operator.WorkQueue;
import dev.siaga.rules.failover.eligibility.AnnouncedRestore;
import dev.siaga.rules.failover.eligibility.OlderData;
import dev.siaga.rules.failover.fencing.AgentFence;
import dev.siaga.rules.failover.fencing.BrokenFence;
import dev.siaga.rules.failover.fencing.FenceCheck;
import dev.siaga.rules.failover.level.AlertLevel;
import dev.siaga.rules.failover.level.DebouncedAlertLevel;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.model.Streams;
import dev.siaga.rules.failover.model.Timing;
import dev.siaga.rules.failover.report.HeartbeatFactory;
import dev.siaga.rules.failover.sync.DivergedStandby;
import dev.siaga.rules.watch.CityFindings;
import dev.siaga.rules.words.City;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * What this replica knows of one estate. Each fact has one writer: the poller, the quorum reader, the renewer, the registry
 * or the control loop. All others get an {@link EstateView}. Only the highest epoch and the quorum's ID outlive the
 * process, in the policy's status.
 */
public final class EstateState implements EstateView {
    private final EstateKey key;
    private final City self;
    private final OperatorClock clock;
    private volatile EstateMapping.Mapped.Usable manifests;
    private final PermitSight permit;
    private final CityHealth health = new CityHealth();
    private final HighestEpoch highest = new HighestEpoch();
    private volatile Optional<DebouncedAlertLevel> reportedLevel = Optional.empty();
    private volatile boolean stopped;
    private final PositionHistory positions;
    private final PolledPositions polled = new PolledPositions();
    private final TimelineSight timeline;
    private final MemberTracker members;
    private final PollSchedule schedule;
    private final QuorumCache quorum;
    private final GuardSight guard;
    private final LastReign lastReign = new LastReign();
    private final Downtime downtime;
    private final PeerLatency peers = new PeerLatency();
    private final ReplicationTracker replication;
    private final EstateMemory memory = new EstateMemory();

    public EstateState(EstateKey key, City self, EstateMapping.Mapped.Usable manifests, OperatorClock clock) {
        this.key = key;
        this.self = self;
        this.manifests = manifests;
        this.clock = clock;
        this.permit = new PermitSight(clock);
        this.positions = new PositionHistory(clock::nanoTime);
        this.timeline = new TimelineSight(clock::nanoTime);
        this.members = new MemberTracker(clock);
        this.schedule = new PollSchedule(clock, members);
        this.quorum = new QuorumCache(clock);
        this.guard = new GuardSight(clock);
        this.downtime = new Downtime(clock::nanoTime);
        this.replication = new ReplicationTracker(clock);
    }

    @Override
    public OperatorClock clock() {
        return clock;
    }

    @Override
    public EstateKey key() {
        return key;
    }

    @Override
    public City self() {
        return self;
    }

    @Override
    public Estate estate() {
        return manifests.estate();
    }

    @Override
    public LocalCity local() {
        return guard.guarded(manifests.local());
    }

    @Override
    public Optional<String> refused() {
        return guard.refusedScope(key, self, manifests.local());
    }

    @Override
    public TrafficPlan plan() {
        return manifests.traffic();
    }

    @Override
    public Observation observation() {
        return members.observation();
    }

    @Override
    public QuorumReading reading() {
        return quorum.reading();
    }

    @Override
    public QuorumCache quorum() {
        return quorum;
    }

    @Override
    public Optional<String> quorumID(Optional<String> recorded) {
        return highestEpoch() == 0 ? recorded : quorum.recordable(recorded);
    }

    @Override
    public Permit permit() {
        return permit.permit();
    }

    @Override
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

    public MemberTracker members() {
        return members;
    }

    @Override
    public List<KeptCopy> keptCopies() {
        return health.storage().copies();
    }

    @Override
    public Optional<String> commitPollFailure() {
        return members.agents().any()
                ? replication.commits().pollFailure()
                : Optional.of("add the fencing agent with kubectl siaga init --cluster-patch");
    }

    public PollSchedule schedule() {
        return schedule;
    }

    @Override
    public boolean isStarting() {
        return quorum.isNew()
                && (quorum.unreachable().filter(Quorum::untried).isPresent()
                        || !permit.known()
                        || !members.polledOnce());
    }

    @Override
    public Optional<String> agentFault() {
        return local().cloudNativePg() ? health.agentFault() : agentFence().fault();
    }

    @Override
    public Optional<String> unfenced() {
        return health.fencedByPatroni()
                ? observation()
                        .settings()
                        .flatMap(settings -> PatroniFence.fault(settings, estate().timing(), "", false))
                : agentFault();
    }

    public AgentFence agentFence() {
        return members.agents().fence(permit(), estate().timing());
    }

    /**
     * How long the other cities must wait after this city's lease has expired. While a member isn't guarded, the
     * engine's own time counts. Patroni's proves something only with Crunchy's operator. Otherwise it bounds the
     * estimate of a loss.
     */
    public Duration fenceGrace() {
        Timing timing = estate().timing();
        return guarded() ? timing.guardedGrace(timing.lock(observation())) : timing.demotionGrace(observation());
    }

    private boolean guarded() {
        return !(permit() instanceof Permit.Absent) && agentFence() instanceof AgentFence.Guarded;
    }

    /** From now on no thread touches the quorum or the permit of this estate. */
    public void stop() {
        stopped = true;
    }

    @Override
    public EstateMemory memory() {
        return memory;
    }

    @Override
    public AlertLevel level(Snapshot seen) {
        return reportedLevel.map(DebouncedAlertLevel::told).orElseGet(() -> AlertLevel.of(seen));
    }

    public Optional<DebouncedAlertLevel> reportedLevel() {
        return reportedLevel;
    }

    public void levelReported(DebouncedAlertLevel now) {
        reportedLevel = Optional.of(now);
    }

    public synchronized void observed(Observation poll) {
        polled.seen(poll, estate().timing().recoveryPoint());
        lastReign.seen(poll, permit(), clock.nanoTime());
        downtime.seen(poll, clock.now());
        members.seen(lastReign.lackingPrimary(poll, permit(), clock.now()));

        replication.seen(
                poll,
                inForce().cities().size(),
                estate().timing().demotionGrace(poll),
                members.agents().any());
    }

    public LastReign lastReign() {
        return lastReign;
    }

    /** How long this city has been without a primary, since it last had one or won the epoch. */
    public Duration downtime() {
        return downtime.soFar();
    }

    @Override
    public CityHealth health() {
        return health;
    }

    @Override
    public CityFindings findings() {
        return health.findings()
                .streams(observation().streaming(), peers.seen())
                .paused(estate().paused());
    }

    /** Whether the other cities' databases answer, and how fast. */
    public PeerLatency peers() {
        return peers;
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
            members.resetPrimaryTimer();
            members.starts().turned();
            downtime.begins();
        }
        members.starts().permitted(stored.epoch());
        if (permit.closes(stored)) {
            members.permitCloses();
        }
        note.accept(stored);
        if (stored instanceof Permit.Primary won) {
            remember(won.epoch(), Optional.of(self));
        }
    }

    /** The first read of the permit. It is dropped if another thread was faster. */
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
        if (quorum.said(askedAt, revision, said)) {
            said.epoch().ifPresent(e -> remember(e.epoch(), Optional.of(e.city())));
            said.lastOf(self)
                    .ifPresent(own -> own.maintenance()
                            .check()
                            .olderData()
                            .ifPresent(member -> members.starts().showsOlderData(member, own.epoch())));
            for (Heartbeat b : said.beacons().values()) {
                b.highestHolder().ifPresent(holder -> remember(b.highestEpoch(), Optional.of(holder)));
            }
            quorum.heard(
                    estate().places().withThoseNamed(said.beacons()),
                    estate().timing().quiet(observation()));
        }
    }

    public synchronized void quorumSilent(String why) {
        quorum.silent(why);
    }

    @Override
    public Optional<String> unsound() {
        if (permit() instanceof Permit.Recloning) {
            return Optional.of("it is being cloned again: wait until it streams");
        }
        return local().bar(self)
                .or(() -> local().cloudNativePg() ? health.engineFault() : unsoundPatroni())
                .or(health::locked)
                .or(() -> reading()
                        .lastOf(self)
                        .flatMap(own -> AnnouncedRestore.staleCandidate(own, observation())
                                .or(() -> OlderData.hiddenByPosition(own, permit(), observation(), clock.now()))))
                .or(() -> permit() instanceof Permit.Absent ? Optional.empty() : guard.fault());
    }

    /** A city without agents may be primary: it then records that its fence doesn't work. */
    private Optional<String> unsoundPatroni() {
        return health.unsound(
                observation().settings(), estate().timing(), !(agentFence() instanceof AgentFence.Unguarded));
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
        boolean asked = !needsVerifiedAgents() || !(agentFence() instanceof AgentFence.Unchecked);
        return seen.settings()
                .flatMap(settings ->
                        local().cloudNativePg() ? agentFault() : PatroniFence.wrongClock(settings, estate().timing()))
                .or(() -> ofGuard.filter(_ -> checked))
                .or(() -> unfenced().filter(_ -> asked && !local().cloudNativePg()))
                .or(() -> recorded.filter(_ -> !complete || !asked));
    }

    /** An agent of CloudNativePG that isn't verified yet still stops its primary within its own timeout. */
    private boolean needsVerifiedAgents() {
        return !local().cloudNativePg() && !health.fencedByPatroni();
    }

    /** The same for a new epoch, of which nothing is recorded yet. Agents get a deadline only with the first permit. */
    public Optional<String> firstFenceFault() {
        Optional<String> known = fenceFault(Optional.empty());
        return !needsVerifiedAgents() || guarded()
                ? known
                : known.or(this::agentFault)
                        .or(() -> Optional.of("the fencing agents have no deadline before the adoption"));
    }

    /** The permit, unless nothing can be concluded from its end. */
    private Permit provablePermit(Instant now) {
        boolean provable = reading()
                .epoch()
                .filter(last -> !last.fenceWorks() && !BrokenFence.allowsReport(snapshot(now), last))
                .isEmpty();
        return provable ? permit.provable() : new Permit.Primary(permit().epoch(), Instant.MAX);
    }

    @Override
    public Duration patience() {
        return estate().timing().lease().dividedBy(3);
    }

    @Override
    public WorkQueue.Priority priority() {
        return highestEpoch() == 0 ? WorkQueue.Priority.BACKGROUND : WorkQueue.Priority.FAILOVER;
    }

    @Override
    public long highestEpoch() {
        return highest.known().epoch();
    }

    @Override
    public synchronized Heartbeat report(Instant now) {
        HighestEpoch.Known known = highest.known();
        Heartbeat heartbeat = HeartbeatFactory.of(
                        self, estate().timing(), provablePermit(now), observation(), now, known.epoch(), unsound())
                .standing(health.standing()
                        .failedAsPrimary(
                                lastReign.balked(this, now) || members.starts().hasOlderData())
                        .primaryUnreachable(primaryUnreachable())
                        .unsteady(HeartbeatFactory.unsteady(observation(), local().slot())))
                .highestHolder(known.holder())
                .declaring(estate().cities());
        Optional<String> leader = observation().leader(ledBefore());
        if (!estate().commits().synchronous()) {
            return heartbeat.receiving(leader, Optional.empty());
        }
        Snapshot seen = snapshot(now);
        return heartbeat
                .standing(heartbeat.standing().diverged(DivergedStandby.asksToBeLeftOut(seen)))
                .receiving(
                        leader,
                        HeartbeatFactory.says(seen, heartbeat, replication.said(reading(), self, observation())));
    }

    /** Only where commits wait is the primary's address probed often enough to tell. */
    private boolean primaryUnreachable() {
        return estate().commits().synchronous()
                && !observation().streaming().orElse(false)
                && reading()
                        .holder()
                        .filter(h -> peers.lostFor(h.city()).compareTo(Streams.LATELY) >= 0)
                        .isPresent();
    }

    /** What is known of the streams from and to this city. */
    public ReplicationTracker replication() {
        return replication;
    }

    /** The only member that could be primary here in the last epoch. */
    public Optional<String> ledBefore() {
        return reading().epoch().flatMap(e -> e.syncStandbys().leader(self));
    }

    @Override
    public synchronized Snapshot snapshot(Instant now) {
        HighestEpoch.Known known = highest.known();
        Estate inForce = inForce();
        return new Snapshot(
                self,
                inForce,
                now,
                quorum.quorum(estate().timing()),
                permit(),
                permit.known()
                        ? members.within(estate().timing().permit())
                        : new Observation.Missing("this city's permit has not been read yet"),
                unsound(),
                known.epoch(),
                known.holder(),
                lastReign.primary(permit()),
                local().slot(),
                replication.streams(observation(), quorum.holderLost(peers)),
                members.starts().starts(observation()),
                health.storage().known(),
                quorum.silence(inForce.others(self)),
                reading().slots());
    }
}
