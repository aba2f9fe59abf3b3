package dev.siaga.rules.failover.sync;

import dev.siaga.rules.failover.fencing.BrokenFence;
import dev.siaga.rules.failover.fencing.Fence;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.FailoverDecision.AcquireEpoch;
import dev.siaga.rules.failover.model.FailoverDecision.Hold;
import dev.siaga.rules.failover.model.FailoverDecision.RecordSyncStandbys;
import dev.siaga.rules.failover.model.FailoverDecision.ReportFinalLsn;
import dev.siaga.rules.failover.model.FailoverDecision.StopReceiving;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Quorum.Reachable;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.model.SyncStandbySet;
import dev.siaga.rules.failover.model.Timing;
import dev.siaga.rules.failover.model.WalReceiverStopped;
import dev.siaga.rules.words.City;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The failover of a synchronous estate. Of N cities, a commit needs k = N / 2 others, rounded down. Once N - k of the N - 1
 * others have stopped receiving, fewer than k are left, so nothing more is acknowledged; and each acknowledged commit is in
 * one that has stopped. So the furthest of them has all, and nobody waits for the fence. A city that still reaches the
 * old primary's database doesn't stop: an operator that is upgraded, or dies, moves nothing.
 */
public final class SyncFailover {

    private SyncFailover() {}

    public static boolean isUnderWay(Snapshot s, Reachable q, EpochRecord last) {
        return decide(s, q, last).isPresent();
    }

    /** Empty where the fence decides, as it does when too few cities can seal. */
    public static Optional<FailoverDecision> decide(Snapshot s, Reachable q, EpochRecord last) {
        return succession(s, q, last).or(() -> staysStopped(s, q, last));
    }

    /**
     * What this city has said of itself may be all that another one still needs to win, and its transaction may be on its way. Only the holder takes a suspicion back, and such a
     * transaction fails from then on.
     */
    private static Optional<FailoverDecision> staysStopped(Snapshot s, Reachable q, EpochRecord last) {
        return q.holder().isPresent()
                        && !last.city().equals(s.self())
                        && last.syncStandbys().suspected()
                        && s.observation().receivesNothing()
                ? Optional.of(hold(last, "another city may rely on it that this one receives nothing"))
                : Optional.empty();
    }

    private static Optional<FailoverDecision> succession(Snapshot s, Reachable q, EpochRecord last) {
        boolean vacant = q.holder().isEmpty();
        boolean own = last.city().equals(s.self());
        boolean counts =
                last.syncStandbys().waits() || vacant && s.estate().commits().synchronous();
        if (!counts || own && !vacant || BrokenFence.blocks(last, q)) {
            return Optional.empty();
        }
        if (q.view() != Quorum.View.CURRENT) {
            return vacant || s.streams().holderLost().isEmpty() ? Optional.empty() : beforeAllAreHeardOf(s, q, last);
        }
        boolean stopped = vacant && (own || Fence.remaining(last, q).isZero());
        boolean lost = stopped || s.streams().holderLost().isPresent();
        if (stoppedReceiving(s, q, last)) {
            return advance(s, q, last, stopped, lost);
        }
        if (own && last.syncStandbys().waits()) {
            return Optional.of(new Hold(
                    Reason.FENCING,
                    "waiting until no member of this city accepts writes: only then it knows what it has"));
        }
        if (!own && Fence.said(q, last)) {
            return Optional.of(hold(last, "it has stopped: checking which WAL has arrived from it"));
        }
        // An old primary's city that hasn't turned to the holder yet has nothing from it, and can't tell who has.
        if (stopped && !own && (!s.observation().standsBy() || IncompleteSyncQuorum.goesOnWithout(s, q, last))) {
            return IncompleteSyncQuorum.unlessPermitted(s, SyncQuorum.of(s, q, last));
        }
        return lost ? stopReceiving(s, q, last) : Optional.empty();
    }

    /** The quorum may have lost its leader together with the holder. A city that has begun to let go of the holder doesn't turn back to it for that. */
    private static Optional<FailoverDecision> beforeAllAreHeardOf(Snapshot s, Reachable q, EpochRecord last) {
        if (s.streams().stoppedReceiver().isPresent()) {
            return Optional.of(hold(last, "waiting for a new heartbeat from every other city"));
        }
        return s.observation().receivesNothing() ? stopReceiving(s, q, last) : Optional.empty();
    }

    /** An old primary's city only has to have stopped. */
    private static boolean stoppedReceiving(Snapshot s, Reachable q, EpochRecord last) {
        return last.city().equals(s.self())
                ? Fence.closed(s.permit(), s.observation(), s.now(), s.estate().timing()) || Fence.outlived(s, q, last)
                : receivesNoMore(s, q, last);
    }

    /** Once the old primary's city says that it has stopped, there is nothing more to receive. */
    public static boolean receivesNoMore(Snapshot s, Reachable q, EpochRecord last) {
        return s.streams().stoppedReceiver().isPresent() || Fence.seenAfter(s, q, last);
    }

    /** That costs nobody anything while the holder can't be reached, so it begins before anybody is sure. */
    private static Optional<FailoverDecision> stopReceiving(Snapshot s, Reachable q, EpochRecord last) {
        Duration soon = s.estate().timing().renewEvery().multipliedBy(Timing.MISSED_RENEWALS - 1);
        boolean due = q.holder().isEmpty() || last.syncStandbys().suspected() || silentFor(s, soon);
        if (!due || last.city().equals(s.self()) || !s.observation().standsBy()) {
            return Optional.empty();
        }
        return Optional.of(new StopReceiving(
                last.epoch(),
                Reason.HOLDER_SUSPECTED,
                "%s can't be reached: this city stops receiving from it".formatted(last.city())));
    }

    private static Optional<FailoverDecision> advance(
            Snapshot s, Reachable q, EpochRecord last, boolean stopped, boolean lost) {
        if (!last.syncStandbys().suspected()) {
            boolean due = stopped || silentFor(s, s.estate().timing().suspectAfter());
            return !lost
                    ? Optional.empty()
                    : Optional.of(
                            due
                                    ? new RecordSyncStandbys(
                                            last.epoch(),
                                            last.syncStandbys().suspect(),
                                            Reason.HOLDER_SUSPECTED,
                                            "%s sends no heartbeat: asking every city for its WAL position"
                                                    .formatted(last.city()))
                                    : hold(last, "its database can't be reached"));
        }
        SyncQuorum told = SyncQuorum.of(s, q, last);
        boolean said = told.from(s.self());
        Optional<String> abstains = Abstention.why(s);
        if (abstains.isPresent()) {
            return abstains.map(why ->
                    said ? new ReportFinalLsn(last.epoch(), Reason.YIELDING, why) : new Hold(Reason.YIELDING, why));
        }
        if (replays(s, last)) {
            return Optional.of(
                    hold(last, "this city's database may still replay its own WAL, so it can't say yet what it has"));
        }
        if (!said) {
            return Optional.of(new ReportFinalLsn(
                    last.epoch(),
                    Reason.HOLDER_SUSPECTED,
                    "this city receives nothing from %s any more, and says what it has".formatted(last.city())));
        }
        return elect(s, q, told, stopped);
    }

    private static boolean silentFor(Snapshot s, Duration least) {
        return s.streams()
                .holderLost()
                .filter(silent -> silent.compareTo(least) >= 0)
                .isPresent();
    }

    private static Optional<FailoverDecision> elect(Snapshot s, Reachable q, SyncQuorum told, boolean stopped) {
        EpochRecord last = told.last();
        List<City> awaited = IncompleteSyncQuorum.unanswered(s, q, told);
        if (told.certain() && (awaited.isEmpty() || !Abstention.letsOthersSpeak(s, q, last))) {
            if (told.best().isPresent() && told.successor().isEmpty()) {
                return untilFenced(q, last, "no city is within the RPO, so the failover waits for the fence");
            }
            return s.estate().alwaysWaitForFence() && !stopped
                    ? untilFenced(q, last, "the policy has every failover wait for the fence")
                    : choose(s, last, told, stopped);
        }
        return stopped
                ? IncompleteSyncQuorum.decide(s, q, told, awaited)
                : untilFenced(q, last, "waiting for other cities to say the same");
    }

    /** Once the holder's key is gone, {@code Election} waits for the fence. */
    private static Optional<FailoverDecision> untilFenced(Reachable q, EpochRecord last, String why) {
        return q.holder().map(_ -> hold(last, why));
    }

    /** Whether these cities have each write that was acknowledged, once all of them have sealed themselves off. */
    public static boolean couldBeCertain(Estate estate, EpochRecord last, Set<City> living) {
        Map<City, WalReceiverStopped> reports =
                living.stream().collect(Collectors.toMap(city -> city, city -> expected(last, city)));
        return last.syncStandbys().waits() && last.syncStandbys().coveredBy(reports, estate.others(last.city()));
    }

    /** The seal of another city than the holder's, if all its members work. */
    public static WalReceiverStopped expected(EpochRecord last, City city) {
        SyncStandbySet syncStandbys = last.syncStandbys();
        return new WalReceiverStopped(
                last.epoch(), syncStandbys.suspicions(), syncStandbys.members().getOrDefault(city, Set.of()), false);
    }

    private static Optional<FailoverDecision> choose(Snapshot s, EpochRecord last, SyncQuorum told, boolean stopped) {
        Heartbeat furthest = told.furthest();
        Optional<Heartbeat> best = told.best();
        if (best.isEmpty()) {
            return stopped && s.estate().onRpoBreach() == Estate.OnRpoBreach.PROMOTE
                    ? Optional.empty()
                    : Optional.of(new Hold(
                            Reason.NO_CANDIDATE,
                            "%s has most, and may not be promoted: %s"
                                    .formatted(
                                            furthest.city(),
                                            furthest.ineligibleReason()
                                                    .orElse("its database, timeline or members don't qualify"))));
        }
        return Optional.of(
                best.get().city().equals(s.self())
                        ? new AcquireEpoch(
                                last.epoch() + 1,
                                Reason.HOLDER_SEALED,
                                "no city receives from %s any more, and this one has every write that was acknowledged, up to %s"
                                        .formatted(last.city(), best.get().position()))
                        : new Hold(
                                Reason.YIELDING,
                                best.get().city()
                                        + " has every acknowledged write, and is the best candidate for epoch "
                                        + (last.epoch() + 1)));
    }

    private static Hold hold(EpochRecord last, String why) {
        return new Hold(Reason.HOLDER_SUSPECTED, last.city() + " is suspected: " + why);
    }

    /**
     * Whether the member that a standby city would promote may have received more than it reports. An old primary
     * replays all its WAL before it answers.
     */
    public static boolean replays(Snapshot s, EpochRecord last) {
        return last.syncStandbys().waits()
                && !last.city().equals(s.self())
                && s.observation().standsBy()
                && s.observation()
                        .designated()
                        .map(Member::name)
                        .filter(s.starts().replaying()::contains)
                        .isPresent();
    }
}
