package dev.siaga.rules.failover;

import dev.siaga.rules.failover.FailoverDecision.Contend;
import dev.siaga.rules.failover.FailoverDecision.Hold;
import dev.siaga.rules.failover.FailoverDecision.StopReceiving;
import dev.siaga.rules.failover.FailoverDecision.TellSeal;
import dev.siaga.rules.failover.FailoverDecision.WriteReceipts;
import dev.siaga.rules.failover.Quorum.Reachable;
import dev.siaga.rules.words.City;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Who is primary next where commits wait for other cities. Those make the old primary harmless from their side: they stop receiving from it. A commit needs
 * k = (N - 1) / 2 of the N - 1 others; once k + 1 are sealed, fewer than k are left, so nothing more is acknowledged; and each acknowledged write is in one of the
 * k + 1. So the furthest of them has all, and nobody waits for the fence. Who still reaches the old primary's database doesn't seal: an operator that is upgraded, or
 * dies, moves nothing.
 */
final class Sealing {
    

    private Sealing() {}

    static boolean isUnderWay(Snapshot s, Reachable q, EpochRecord last) {
        return decide(s, q, last).isPresent();
    }

    /** Empty where the fence decides, as it does when too few cities can seal. */
    static Optional<FailoverDecision> decide(Snapshot s, Reachable q, EpochRecord last) {
        return succession(s, q, last).or(() -> staysSealed(s, q, last));
    }

    /**
     * What this city has said of itself may be all that another one still needs to win, and its transaction may be on its way. Only the holder takes a suspicion back, and such a
     * transaction fails from then on.
     */
    private static Optional<FailoverDecision> staysSealed(Snapshot s, Reachable q, EpochRecord last) {
        return q.holder().isPresent()
                        && !last.city().equals(s.self())
                        && last.receipts().suspected()
                        && s.evidence().receivesNothing()
                ? Optional.of(hold(last, "another city may rely on it that this one receives nothing"))
                : Optional.empty();
    }

    private static Optional<FailoverDecision> succession(Snapshot s, Reachable q, EpochRecord last) {
        boolean vacant = q.holder().isEmpty();
        boolean own = last.city().equals(s.self());
        boolean counts =
                last.receipts().waits() || vacant && s.estate().commits().synchronous();
        if (!counts || own && !vacant) {
            return Optional.empty();
        }
        if (q.view() != Quorum.View.CURRENT) {
            return vacant || s.streams().holderLost().isEmpty() ? Optional.empty() : beforeAllAreHeardOf(s, q, last);
        }
        boolean stopped = vacant && (own || Fence.remaining(last, q).isZero());
        boolean lost = stopped || s.streams().holderLost().isPresent();
        if (sealed(s, q, last)) {
            return advance(s, q, last, stopped, lost);
        }
        if (own && last.receipts().waits()) {
            return Optional.of(new Hold(
                    Reason.FENCING,
                    "waiting until no member of this city accepts writes: only then it knows what it has"));
        }
        if (!own && Fence.said(q, last)) {
            return Optional.of(hold(last, "it has stopped: looking at what has arrived from it"));
        }
        // An old primary's city that hasn't turned to the holder yet has nothing from it, and can't tell who has.
        if (stopped && !own && (!s.evidence().standsBy() || Doubt.goesOnWithout(s, q, last))) {
            return Doubt.unlessPermitted(s, Answers.of(s, q, last));
        }
        return lost ? stopReceiving(s, q, last) : Optional.empty();
    }

    /** The quorum may have lost its leader together with the holder. A city that has begun to let go of the holder doesn't turn back to it for that. */
    private static Optional<FailoverDecision> beforeAllAreHeardOf(Snapshot s, Reachable q, EpochRecord last) {
        if (s.streams().deaf().isPresent()) {
            return Optional.of(hold(last, "waiting until every other city is heard of again"));
        }
        return s.evidence().receivesNothing() ? stopReceiving(s, q, last) : Optional.empty();
    }

    /** An old primary's city only has to have stopped. */
    private static boolean sealed(Snapshot s, Reachable q, EpochRecord last) {
        return last.city().equals(s.self())
                ? Fence.closed(s.permit(), s.evidence(), s.now(), s.estate().timing()) || Fence.outlived(s, q, last)
                : receivesNoMore(s, q, last);
    }

    /** Once the old primary's city says that it has stopped, there is nothing more to receive. */
    static boolean receivesNoMore(Snapshot s, Reachable q, EpochRecord last) {
        return s.streams().deaf().isPresent() || Fence.seenAfter(s, q, last);
    }

    /** That costs nobody anything while the holder can't be reached, so it begins before anybody is sure. */
    private static Optional<FailoverDecision> stopReceiving(Snapshot s, Reachable q, EpochRecord last) {
        Duration soon = s.estate().timing().renewEvery().multipliedBy(Timing.MISSED_RENEWALS - 1);
        boolean due = q.holder().isEmpty() || last.receipts().suspected() || silentFor(s, soon);
        if (!due || last.city().equals(s.self()) || !s.evidence().standsBy()) {
            return Optional.empty();
        }
        return Optional.of(new StopReceiving(
                last.epoch(),
                Reason.HOLDER_SUSPECTED,
                "%s can't be reached: this city stops receiving from it".formatted(last.city())));
    }

    private static Optional<FailoverDecision> advance(
            Snapshot s, Reachable q, EpochRecord last, boolean stopped, boolean lost) {
        if (!last.receipts().suspected()) {
            boolean due = stopped || silentFor(s, s.estate().timing().suspectAfter());
            return !lost
                    ? Optional.empty()
                    : Optional.of(
                            due
                                    ? new WriteReceipts(
                                            last.epoch(),
                                            last.receipts().suspect(),
                                            Reason.HOLDER_SUSPECTED,
                                            "%s isn't heard of: asking every city what it has".formatted(last.city()))
                                    : hold(last, "its database can't be reached"));
        }
        Answers told = Answers.of(s, q, last);
        boolean said = told.from(s.self());
        Optional<String> abstains = Abstention.why(s);
        if (abstains.isPresent()) {
            return abstains.map(
                    why -> said ? new TellSeal(last.epoch(), Reason.YIELDING, why) : new Hold(Reason.YIELDING, why));
        }
        if (replays(s, last)) {
            return Optional.of(
                    hold(last, "this city's database may still replay its own WAL, so it can't say yet what it has"));
        }
        if (!said) {
            return Optional.of(new TellSeal(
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

    private static Optional<FailoverDecision> elect(Snapshot s, Reachable q, Answers told, boolean stopped) {
        EpochRecord last = told.last();
        List<City> awaited = Doubt.unanswered(s, q, told);
        if (told.certain() && (awaited.isEmpty() || !Abstention.letsOthersSpeak(s, q, last))) {
            if (told.best().isPresent() && told.successor().isEmpty()) {
                return untilFenced(
                        q, last, "no city has reached the recovery point, so the failover waits for the fence");
            }
            return s.estate().alwaysWaitForFence() && !stopped
                    ? untilFenced(q, last, "the policy has every failover wait for the fence")
                    : choose(s, last, told, stopped);
        }
        return stopped
                ? Doubt.decide(s, q, told, awaited)
                : untilFenced(q, last, "waiting for other cities to say the same");
    }

    /** Once the holder's key is gone, {@link Succession} waits for the fence. */
    private static Optional<FailoverDecision> untilFenced(Reachable q, EpochRecord last, String why) {
        return q.holder().map(_ -> hold(last, why));
    }

    /** Whether these cities have each write that was acknowledged, once all of them have sealed themselves off. */
    static boolean couldBeCertain(Estate estate, EpochRecord last, Set<City> living) {
        Map<City, Seal> seals = living.stream().collect(Collectors.toMap(city -> city, city -> expected(last, city)));
        return last.receipts().waits() && last.receipts().coveredBy(seals, estate.others(last.city()));
    }

    /** The seal of another city than the holder's, if all its members work. */
    static Seal expected(EpochRecord last, City city) {
        Receipts receipts = last.receipts();
        return new Seal(last.epoch(), receipts.suspicions(), receipts.members().getOrDefault(city, Set.of()), false);
    }

    

    private static Optional<FailoverDecision> choose(Snapshot s, EpochRecord last, Answers told, boolean stopped) {
        Beacon furthest = told.furthest();
        Optional<Beacon> best = told.best();
        if (best.isEmpty()) {
            return stopped && s.estate().onRpoBreach() == Estate.OnRpoBreach.PROMOTE
                    ? Optional.empty()
                    : Optional.of(new Hold(
                            Reason.NO_CANDIDATE,
                            "%s has most, and may not be promoted: %s"
                                    .formatted(
                                            furthest.city(),
                                            furthest.unsound()
                                                    .orElse("its database, timeline or members don't qualify"))));
        }
        return Optional.of(
                best.get().city().equals(s.self())
                        ? new Contend(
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
    static boolean replays(Snapshot s, EpochRecord last) {
        return last.receipts().waits()
                && !last.city().equals(s.self())
                && s.evidence().standsBy()
                && s.evidence()
                        .designated()
                        .map(Member::name)
                        .filter(s.starts().replaying()::contains)
                        .isPresent();
    }
}
