package dev.siaga.rules.failover.switchover;

import dev.siaga.rules.failover.eligibility.CandidateRanking;
import dev.siaga.rules.failover.fencing.Fence;
import dev.siaga.rules.failover.level.AlertLevel;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.FailoverDecision.AbortSwitchover;
import dev.siaga.rules.failover.model.FailoverDecision.AcquireEpoch;
import dev.siaga.rules.failover.model.FailoverDecision.Demote;
import dev.siaga.rules.failover.model.FailoverDecision.Hold;
import dev.siaga.rules.failover.model.FailoverDecision.MarkStandby;
import dev.siaga.rules.failover.model.FailoverDecision.RecordSwitchoverId;
import dev.siaga.rules.failover.model.FailoverDecision.StepDown;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.model.WaitOrder;
import dev.siaga.rules.failover.sync.SyncStandbySelection;
import dev.siaga.rules.words.City;
import dev.siaga.rules.words.SiagaLevel;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * A planned move. The holder has its commits wait for the successor, writes down whom it hands over to and lets Patroni
 * demote cleanly. When no member accepts writes it says so, with the position it stopped at; where its commits didn't
 * wait, only once the last primary runs in recovery. The successor takes over when it has received that position, so no
 * acknowledged write is lost. Each half has a time limit, after which the old primary goes on, unless its shutdown hangs.
 */
public final class Switchover {

    /** For how long, after the holder has stopped, nobody but the successor may take over. */
    public static final Duration RESERVED_FOR = Duration.ofSeconds(10);

    private Switchover() {}

    /** What a healthy holder does about a request; empty when there is none to honour. */
    public static Optional<FailoverDecision> requested(Snapshot s, Quorum.Reachable q, EpochRecord record) {
        return s.estate()
                .switchover()
                .filter(request -> !record.knows(request.id()))
                .or(() -> failback(s, q, record))
                .<FailoverDecision>map(request -> request.to().equals(s.self())
                        ? new RecordSwitchoverId(
                                record.epoch(),
                                s.self(),
                                request.id(),
                                Reason.SERVING,
                                "switchover %s: this city already is primary".formatted(request.id()))
                        : begin(s, q, record, request));
    }

    private static FailoverDecision begin(
            Snapshot s, Quorum.Reachable q, EpochRecord record, Estate.SwitchoverRequest request) {
        Optional<String> obstacle = SwitchoverPreconditions.of(s, q, record, request.to())
                .or(() -> SwitchoverPreconditions.consumers(s))
                .or(() ->
                        SwitchoverPreconditions.slots(s, record, request.to()).filter(_ -> !request.acceptSlotLoss()));
        if (obstacle.isPresent()) {
            // Meanwhile commits wait for whom they wait without a move.
            return SyncStandbySelection.serving(s, q, record)
                    .orElseGet(() -> new Hold(
                            Reason.SWITCHOVER_WAITS,
                            "the switchover %s to %s waits: %s".formatted(request.id(), request.to(), obstacle.get())));
        }
        return demote(s, q, record, request);
    }

    /** The next step of a switchover whose preconditions hold. */
    static FailoverDecision demote(
            Snapshot s, Quorum.Reachable q, EpochRecord record, Estate.SwitchoverRequest request) {
        return SwitchoverSyncPhase.before(s, q, record, request.to())
                .orElseGet(() -> new Demote(
                        record.epoch(),
                        request.to(),
                        s.estate().upstreams().get(request.to()),
                        request.id(),
                        Reason.SWITCHING,
                        "switchover %s: demoting this city's primary cleanly, then %s takes over"
                                        .formatted(request.id(), request.to())
                                + SwitchoverSyncPhase.skipped(s, q, record, request.to())
                                + SwitchoverPreconditions.unfit(q, request.to())
                                        .map(why -> "; " + why)
                                        .orElse("")));
    }

    /** Back to the preferred city, once: only when nothing stands in the way, so that it waits in silence. */
    private static Optional<Estate.SwitchoverRequest> failback(Snapshot s, Quorum.Reachable q, EpochRecord record) {
        Estate estate = s.estate();
        String id = "failback-from-epoch-" + record.epoch();
        boolean due = estate.failback() == Estate.Failback.AUTOMATIC
                && !estate.preferred().equals(s.self())
                && !record.knows(id)
                && !coolingDown(s, record)
                && AlertLevel.of(s).level() == SiagaLevel.NORMAL
                && SwitchoverPreconditions.of(s, q, record, estate.preferred()).isEmpty()
                && SwitchoverPreconditions.consumers(s).isEmpty()
                && SwitchoverPreconditions.slots(s, record, estate.preferred()).isEmpty();
        return due ? Optional.of(new Estate.SwitchoverRequest(estate.preferred(), id)) : Optional.empty();
    }

    /** Whether the last change of holder is so recent that none is made of Siaga's own accord. */
    static boolean coolingDown(Snapshot s, EpochRecord record) {
        return Duration.between(record.since(), s.now())
                        .compareTo(s.estate().timing().coolDown())
                < 0;
    }

    /** What the holder does once it has written down its successor. */
    public static FailoverDecision underway(Snapshot s, Quorum.Reachable q) {
        Observation seen = s.observation();
        EpochRecord record = q.holdersRecord().orElseThrow();
        EpochRecord.Handover move = q.openHandover().orElseThrow();
        if (tooLong(s, move) && stillStops(s, record) && record.hasAllCommitsIn(move.to(), s.estate())) {
            return new StepDown(
                    record.epoch(),
                    Reason.SWITCHING,
                    "switchover %s: the primary is still shutting down after %d s, and %s has every acknowledged write; ending the permit, so that the fence stops it"
                            .formatted(
                                    move.id(),
                                    Duration.between(move.at(), s.now()).toSeconds(),
                                    move.to()));
        }
        if (tooLong(s, move)) {
            return goesOn(
                    record,
                    move,
                    "after %d s this city still can't hand over"
                            .formatted(Duration.between(move.at(), s.now()).toSeconds()));
        }
        if (promoted(s, record)) {
            return goesOn(record, move, s.engineName() + " has promoted a member of this city meanwhile");
        }
        if (!seen.standsBy()) {
            return seen.running(Member.Role.PRIMARY).isPresent()
                    ? new Demote(
                            record.epoch(),
                            move.to(),
                            s.estate().upstreams().get(move.to()),
                            move.id(),
                            Reason.SWITCHING,
                            "switchover %s: demoting this city's primary cleanly".formatted(move.id()))
                    : new Hold(
                            Reason.SWITCHING,
                            "switchover %s: waiting until this city's primary runs again".formatted(move.id()));
        }
        Hold waits = new Hold(
                Reason.SWITCHING,
                "switchover %s: waiting until every member is in recovery".formatted(move.id()),
                WaitOrder.CONFIRM_SYNC_STANDBYS);
        if (!turned(s, record)) {
            return seen.certainlyReadOnly() && s.complete()
                    ? goesOn(record, move, "nobody has seen the primary stop after its demotion was ordered")
                    : waits;
        }
        if (staysOnStandby(s, move)) {
            return ended(s, record, move).orElse(waits);
        }
        return seen.furthest().isPresent() && seen.certainlyReadOnly() && s.completeSoon()
                ? new StepDown(
                        record.epoch(),
                        Reason.SWITCHING,
                        "switchover %s: no member accepts writes; ending the permit, so that none can be promoted any more"
                                .formatted(move.id()))
                : waits;
    }

    public static Optional<FailoverDecision> abortWithoutPermit(Quorum.Reachable q, Quorum.Holder h) {
        return q.openHandover()
                .map(_ -> new AbortSwitchover(
                        h.epoch(),
                        Reason.SWITCHOVER_CALLED_OFF,
                        "the permit has vanished during a switchover: this city goes on as primary"));
    }

    public static Optional<FailoverDecision> finishAfterPermit(Snapshot s, Quorum.Reachable q, Permit.Primary permit) {
        return q.openHandover()
                .filter(_ -> permit.closed()
                        && Fence.seenClosed(permit, s.observation(), s.estate().timing()))
                .filter(move -> !FencedSwitchover.becomesFailover(s, move))
                .flatMap(move -> ended(s, q.epoch().orElseThrow(), move));
    }

    public static Optional<FailoverDecision> awaitFinalLsn(Snapshot s, Quorum.Reachable q) {
        return q.openHandover().flatMap(move -> untold(s, q.epoch().orElseThrow(), move));
    }

    public static FailoverDecision handOver(Quorum.Holder h) {
        return new FailoverDecision.Release(
                h.epoch(), Reason.SWITCHING, "this city is a standby now: handing over the primary role");
    }

    /** Whether only the target of a switchover may win the next epoch. */
    public static boolean reservesEpoch(Quorum.Reachable q, EpochRecord last) {
        return last.reservedFor().isPresent() && q.holderGoneFor().compareTo(RESERVED_FOR) <= 0;
    }

    private static AbortSwitchover goesOn(EpochRecord record, EpochRecord.Handover move, String why) {
        return new AbortSwitchover(
                record.epoch(),
                Reason.SWITCHOVER_CALLED_OFF,
                "switchover %s: %s; it goes on as primary".formatted(move.id(), why));
    }

    /** Whether nobody can undo what makes this city a standby: then its permit needn't end first. */
    private static boolean staysOnStandby(Snapshot s, EpochRecord.Handover move) {
        return s.permit() instanceof Permit.Primary held
                && held.handing().filter(move.at()::equals).isPresent();
    }

    /**
     * What the holder does when its permit has ended in the middle of the move, and a look since has shown that nothing
     * accepts writes; empty when it can't be a move any more. Until the permit had ended, the admission policy let
     * anybody take {@code standby_cluster} out again, such as a GitOps controller that undoes what it takes for a
     * drift: a permit to stand by would then guard a primary, and for good. Nor is it one when a member was promoted
     * meanwhile: the successor doesn't have that timeline, and would begin another of the same number.
     */
    private static Optional<FailoverDecision> ended(Snapshot s, EpochRecord record, EpochRecord.Handover move) {
        boolean standsBy = s.observation().standsBy()
                && s.observation().certainlyReadOnly()
                && !promoted(s, record)
                && turned(s, record);
        if (standsBy && s.tellsEnough(record)) {
            return Optional.of(new MarkStandby(
                    record.epoch(),
                    Reason.SWITCHING,
                    "switchover %s: every member is in recovery; making the permit say standby".formatted(move.id())));
        }
        return standsBy ? untold(s, record, move) : Optional.empty();
    }

    /**
     * Waits while nobody could tell the successor enough, as after a restart of the operator in the middle of the move:
     * what is handed over now would be a failover. Empty once it can be told, or has taken too long.
     */
    private static Optional<FailoverDecision> untold(Snapshot s, EpochRecord record, EpochRecord.Handover move) {
        return s.tellsEnough(record) || tooLong(s, move)
                ? Optional.empty()
                : Optional.of(new Hold(
                        Reason.SWITCHING,
                        "switchover %s: waiting until the last primary runs in recovery".formatted(move.id())));
    }

    /**
     * Whether the last primary stopped because it was told to stand by. One that had stopped by itself, such as without
     * an API server, still has the lock: Patroni may have begun to promote it just before, which nothing shows and
     * neither the configuration nor a permit to stand by undoes.
     */
    private static boolean turned(Snapshot s, EpochRecord record) {
        return s.lastPrimary()
                .filter(last -> last.toldToStandBy() && last.timeline() == record.timeline())
                .isPresent();
    }

    /** A shutdown can't be cancelled: such a primary accepts no write before it has stopped, however long that takes. */
    private static boolean stillStops(Snapshot s, EpochRecord record) {
        return turned(s, record)
                && s.observation().members().stream()
                        .anyMatch(m -> m instanceof Member.Stopped down
                                && down.stopping()
                                && down.name()
                                        .equals(s.lastPrimary().orElseThrow().member()));
    }

    private static boolean promoted(Snapshot s, EpochRecord record) {
        return s.observation()
                .furthest()
                .filter(m -> m.timeline() > record.timeline())
                .isPresent();
    }

    /** Once the primary has stopped, to go on is quicker than to go back: either needs its database to run again. */
    private static boolean tooLong(Snapshot s, EpochRecord.Handover move) {
        boolean stopped = s.observation().standsBy()
                && s.observation().certainlyReadOnly()
                && s.completeSoon()
                && s.quorum() instanceof Quorum.Reachable q
                && q.heartbeats().containsKey(move.to());
        Duration timeout = s.estate().engine().demotionTimeout().multipliedBy(stopped ? 2 : 1);
        return Duration.between(move.at(), s.now()).compareTo(timeout) > 0;
    }

    /**
     * What happens in the vacancy of a planned move; empty once the right of way has run out, and when the holder was
     * lost before it could say where it stopped: then the move is a failover like any other.
     */
    public static Optional<FailoverDecision> vacancy(Snapshot s, Quorum.Reachable q, EpochRecord last) {
        if (!reservesEpoch(q, last)) {
            return Optional.empty();
        }
        City to = last.reservedFor().get();
        if (!to.equals(s.self())) {
            return Optional.of(new Hold(Reason.YIELDING, to + " takes over by a switchover"));
        }
        return Optional.of(CandidateRanking.rank(
                        s.estate(), last, q.heartbeats().values())
                .stream()
                .filter(b -> b.city().equals(to) && leaderHas(s, b, last))
                .filter(_ -> !last.hasAllCommitsIn(to, s.estate()) || ledByWhoHasAll(s, last))
                .findFirst()
                .<FailoverDecision>map(b -> new AcquireEpoch(
                        last.epoch() + 1,
                        Reason.SWITCHED_OVER,
                        "%s has stopped at %s and this city has received it".formatted(last.city(), last.position())))
                .orElseGet(() -> new Hold(
                        Reason.CATCHING_UP,
                        "%s has stopped at %s: waiting to receive it".formatted(last.city(), last.position()))));
    }

    /**
     * The position that was told may be an earlier one than the last: then it takes the member for which commits
     * waited.
     */
    private static boolean ledByWhoHasAll(Snapshot s, EpochRecord last) {
        return s.observation()
                .running(Member.Role.STANDBY_LEADER)
                .filter(leader -> last.syncStandbys()
                        .members()
                        .getOrDefault(s.self(), Set.of())
                        .contains(leader.name()))
                .isPresent();
    }

    /**
     * Patroni promotes whoever leads a standby cluster, not whoever has most. Where nobody leads, it chooses by that.
     * What was seen just now is newer than what was said.
     */
    private static boolean leaderHas(Snapshot s, Heartbeat said, EpochRecord last) {
        return s.observation()
                        .running(Member.Role.STANDBY_LEADER)
                        .map(Member.Running::position)
                        .orElse(said.position())
                        .compareTo(last.position())
                >= 0;
    }
}
