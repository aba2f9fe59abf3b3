package dev.siaga.rules.failover.standby;

import dev.siaga.rules.failover.fencing.Fence;
import dev.siaga.rules.failover.model.Discard;
import dev.siaga.rules.failover.model.Divergence;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.model.TimelineHistory;
import dev.siaga.rules.words.City;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A city comes back under another holder. One that was primary says before it follows how much only it has. Patroni then rewinds it, or
 * clones it anew when that fails; but it takes a fork with an equal timeline number for the same log, so Siaga has such data made anew, also
 * that of a standby that had received the fork of an old primary. A data directory is given up only here: primacy has passed on, the new primary
 * writes, and this city's fence is closed.
 */
public final class Rejoin {
    private Rejoin() {}

    /** What keeps an old primary from following yet; empty for every other city. */
    public static Optional<FailoverDecision> obstacle(Snapshot s, Quorum.Reachable q) {
        if (ended(s).isEmpty()) {
            return Optional.empty();
        }
        if (!timelines(q).toldAfter(s.permit().lastKnown().epoch())) {
            return Optional.of(new FailoverDecision.Hold(
                    Reason.AWAITING_NEW_PRIMARY,
                    "waiting until the new primary has reported where its timeline branched from this city's"));
        }
        return beingPromoted(s).or(() -> starting(s)).or(() -> membersMayReturn(s, q) ? unseen(s) : Optional.empty());
    }

    /**
     * Nothing stops a promotion that is under way, and the timeline that it begins may have the number of the new primary's. So this city turns to that one only once
     * the member has been removed, or has shown what it began.
     */
    private static Optional<FailoverDecision> beingPromoted(Snapshot s) {
        return s.observation().members().stream()
                .filter(Member::promoting)
                .findFirst()
                .map(
                        m -> new FailoverDecision.Hold(
                                Reason.FENCING,
                                "waiting until " + m.name()
                                        + " is removed: it is being promoted, and may begin a timeline that can't be detected once this city follows"));
    }

    /**
     * Members come back one after another, and the one that was primary may have begun a timeline that nobody else has: once the city follows, it
     * can't be told from the new primary's. A member that doesn't come back is waited for as long as a recovery may take,
     * from the failover on at the earliest. One whose Pod was deleted is back once the next Pod of its name runs.
     */
    private static Optional<FailoverDecision> unseen(Snapshot s) {
        return s.observation().members().stream()
                .filter(Rejoin::comesBack)
                .filter(member -> s.observation().members().stream()
                        .noneMatch(next -> next instanceof Member.Running && next.succeeds(member)))
                .findFirst()
                .map(m -> new FailoverDecision.Hold(
                        Reason.AWAITING_LOCAL_MEMBERS,
                        "waiting for " + m.name()
                                + ", which may have diverged WAL that can't be detected once this city follows"));
    }

    static boolean membersMayReturn(Snapshot s, Quorum.Reachable q) {
        return patient(s) || hasBegunLately(s, q);
    }

    private static boolean patient(Snapshot s) {
        return s.observation() instanceof Observation.Observed seen
                && seen.primaryMissingFor().compareTo(s.estate().timing().recoveryTime()) < 0;
    }

    private static boolean comesBack(Member member) {
        return switch (member) {
            case Member.Running _, Member.Empty _, Member.Unseen _ -> false;
            case Member.Stopped _, Member.Gone _, Member.Silent _ -> true;
        };
    }

    private static Optional<FailoverDecision> starting(Snapshot s) {
        boolean starting = s.observation().furthest().isEmpty()
                && s.observation().members().stream().anyMatch(Rejoin::mayRunSoon);
        return starting
                ? Optional.of(new FailoverDecision.Hold(
                        Reason.AWAITING_LOCAL_MEMBERS,
                        "waiting until a member of this city runs and shows what only this city has"))
                : Optional.empty();
    }

    /** How much only this city has; empty when it was not primary, or nobody can tell. */
    static Optional<Divergence> divergence(Snapshot s, Quorum.Reachable q) {
        return left(s, q)
                .flatMap(left -> s.observation()
                        .furthest()
                        .filter(ignored -> ended(s).isPresent())
                        .map(m -> Divergence.of(m, s.observation().members(), left.begunAt())));
    }

    /**
     * What is done about a fork that Patroni would take for the new primary's own log. It can be told only before the city turns to the new
     * primary: afterwards a member may have that timeline from there.
     */
    public static Optional<FailoverDecision> fork(Snapshot s, Quorum.Reachable q, Quorum.Holder h) {
        return byTimelines(s, q, h)
                .or(() -> Optional.of(reclone(h, fromNowOn(s))).filter(_ -> rewindRefused(s, q, h)));
    }

    private static Optional<FailoverDecision> byTimelines(Snapshot s, Quorum.Reachable q, Quorum.Holder h) {
        return switch (s.permit().lastKnown()) {
            case Permit.Primary ended ->
                onOrBeyond(s, timelines(q).foreignAfter(ended.epoch()))
                                || rewindRefused(s, q, h)
                                || needsRewind(s, q) && !getsRewind(s)
                        ? Optional.of(discard(s, q, h, ended))
                        : Optional.empty();
            case Permit.Standby standby when standby.epoch() < h.epoch() -> received(s, q, h, standby);
            case Permit.Absent _
            when mayHaveFollowedEarlierPrimary(s) ->
                timelines(q).wins().stream()
                        .findFirst()
                        .filter(oldest -> oldest.epoch() < h.epoch())
                        .flatMap(oldest -> received(s, q, h, new Permit.Standby(oldest.epoch())));
            case Permit.Standby _, Permit.Recloning _, Permit.Absent _ -> Optional.empty();
        };
    }

    /**
     * A new city has no permit that says from which epoch its WAL is. If it streams from an address that no city has, that is taken for another name
     * of the primary: a clone for a different spelling would copy the whole database for nothing.
     */
    private static boolean mayHaveFollowedEarlierPrimary(Snapshot s) {
        Observation seen = s.observation();
        return seen.standsBy()
                && (!seen.streaming().orElse(false)
                        || s.estate().upstreams().values().stream().anyMatch(seen::follows));
    }

    /**
     * What is asked of a city that names the holder already, without having turned to it since it won: a planned move had turned it there, or it
     * was away while another held primacy.
     */
    public static Optional<FailoverDecision> unturned(Snapshot s, Quorum.Reachable q, Quorum.Holder h) {
        if (!mayNotHaveTurned(s, q, h)) {
            return Optional.empty();
        }
        // A member that was stopped for a rewind may wait for a permission, which only a standby city gives.
        return StalledStart.toClone(s, q, h)
                .filter(_ -> !s.estate().engine().rewinds())
                .or(() -> obstacle(s, q))
                .or(() -> fork(s, q, h));
    }

    private static boolean mayNotHaveTurned(Snapshot s, Quorum.Reachable q, Quorum.Holder h) {
        return switch (s.permit().lastKnown()) {
            case Permit.Primary ended -> timelines(q).turnedIn(ended.epoch()).equals(Optional.of(h.city()));
            case Permit.Standby standby -> timelines(q).leftSince(standby.epoch(), h.city());
            case Permit.Recloning _, Permit.Absent _ -> false;
        };
    }

    private static boolean needsRewind(Snapshot s, Quorum.Reachable q) {
        return divergence(s, q).filter(own -> own.atMost() > 0).isPresent();
    }

    /** A city that is checked again after it has followed would have its rewound timeline taken for a fork. */
    private static boolean rewindRefused(Snapshot s, Quorum.Reachable q, Quorum.Holder h) {
        return (s.storage().refuses(Discard.Kind.REWIND) || mayNotHaveTurned(s, q, h))
                && !Discard.toRewindOnOrder(s).isEmpty();
    }

    private static boolean getsRewind(Snapshot s) {
        return s.estate().engine().rewinds() || !Discard.toRewindOnOrder(s).isEmpty();
    }

    private static FailoverDecision discard(Snapshot s, Quorum.Reachable q, Quorum.Holder h, Permit.Primary ended) {
        if (!Fence.closed(ended, s.observation(), s.now(), s.estate().timing())) {
            return new FailoverDecision.Hold(
                    Reason.FENCING, "this city must be cloned again: waiting until every member is seen read-only");
        }
        return mayBeBehind(s, q, h, ended)
                .<FailoverDecision>map(city -> new FailoverDecision.Hold(
                        Reason.FORKED,
                        "%s may still follow this city and have its diverged WAL: waiting until it follows %s"
                                .formatted(city, h.city())))
                .orElseGet(() -> reclone(h, fromNowOn(s), divergence(s, q)));
    }

    /**
     * A city that has received this one's fork and can't be told yet, as when its API server is down. It would take what this one gets from the new
     * primary for more of the same log. One that says nothing is waited for as long as a recovery may take.
     */
    private static Optional<City> mayBeBehind(Snapshot s, Quorum.Reachable q, Quorum.Holder h, Permit.Primary ended) {
        return s.estate().cities().stream()
                .filter(city -> !city.equals(s.self()) && !city.equals(h.city()))
                .filter(city -> Optional.ofNullable(q.heartbeats().get(city))
                        .map(b -> isBehind(b, q, h, ended))
                        .orElseGet(() -> patient(s)))
                .findFirst();
    }

    /** Of two that come back, the one of the later epoch followed the other once, if any: so they don't wait for each other. */
    private static boolean isBehind(Heartbeat b, Quorum.Reachable q, Quorum.Holder h, Permit.Primary ended) {
        return b.role() == Heartbeat.Role.STANDBY
                && b.permitEpoch() >= ended.epoch()
                && b.permitEpoch() < h.epoch()
                && b.timeline() >= timelines(q).foreignAfter(ended.epoch()).orElse(Long.MAX_VALUE);
    }

    /**
     * A standby may have received an old primary's fork. From where it has its timeline it can't tell, so one that the new primary seized counts
     * as a fork; after a planned move there is none.
     */
    private static Optional<FailoverDecision> received(
            Snapshot s, Quorum.Reachable q, Quorum.Holder h, Permit.Standby standby) {
        TimelineHistory timelines = timelines(q);
        // A holder that hasn't spoken isn't primary: nobody has a timeline from it.
        long reached = Optional.ofNullable(q.heartbeats().get(h.city()))
                .map(Heartbeat::timeline)
                .orElse(Long.MAX_VALUE);
        if (!timelines.tells(reached) && onOrBeyond(s, OptionalLong.of(reached))) {
            return Optional.of(new FailoverDecision.Hold(
                    Reason.AWAITING_NEW_PRIMARY,
                    "waiting until " + h.city() + " has said where its timeline " + reached + " began"));
        }
        OptionalLong seized = timelines.seizedAfter(standby.epoch());
        if (onOrBeyond(s, seized)) {
            return Optional.of(reclone(h, fromNowOn(s), Optional.empty()));
        }
        if (seized.isEmpty()) {
            return Optional.empty();
        }
        return starting(s)
                .or(() -> s.observation().furthest().isEmpty() && hasBegunLately(s, q) ? unseen(s) : Optional.empty());
    }

    /** By the clocks of two cities, which is enough to tell how long it is worth waiting for members. */
    private static boolean hasBegunLately(Snapshot s, Quorum.Reachable q) {
        return q.epoch()
                .filter(e -> Duration.between(e.since(), s.now())
                                .compareTo(s.estate().timing().recoveryTime())
                        < 0)
                .isPresent();
    }

    /** Until the city turns to the new primary, a member that is made again may get the fork from another; its claim is dated by another's clock. */
    static Instant fromNowOn(Snapshot s) {
        return s.now().plus(s.estate().timing().margin());
    }

    private static boolean onOrBeyond(Snapshot s, OptionalLong timeline) {
        return timeline.isPresent()
                && s.observation().members().stream()
                        .anyMatch(
                                m -> m instanceof Member.Running running && running.timeline() >= timeline.getAsLong());
    }

    private static TimelineHistory timelines(Quorum.Reachable q) {
        return q.epoch().map(EpochRecord::timelines).orElse(TimelineHistory.UNKNOWN);
    }

    /** What is under way since the fork was told. */
    static FailoverDecision reclone(Quorum.Holder h, Instant until) {
        return reclone(h, until, Optional.empty());
    }

    private static FailoverDecision reclone(Quorum.Holder h, Instant until, Optional<Divergence> divergence) {
        return new FailoverDecision.Reclone(
                h.epoch(),
                until,
                divergence,
                Reason.FORKED,
                "this city's WAL has diverged from that of %s, and can't be rewound: Siaga deletes its members' PVCs and clones them again"
                        .formatted(h.city()));
    }

    /**
     * A city none of whose members has data, as after rewinds that failed: Patroni waits for a leader that nobody can be. Its note that the
     * cluster was initialised is all that keeps the first member from cloning the new primary.
     */
    public static Optional<FailoverDecision> barren(Snapshot s, Quorum.Holder h) {
        List<Member> members = s.observation().members();
        return !members.isEmpty() && members.stream().allMatch(Member.Empty.class::isInstance)
                ? Optional.of(new FailoverDecision.BootstrapStandby(
                        h.epoch(),
                        Reason.NO_DATA,
                        "no member of this city has data, and %s waits for one: the first clones %s"
                                .formatted(s.engineName(), h.city())))
                : Optional.empty();
    }

    private static Optional<Instant> ended(Snapshot s) {
        return s.permit().lastKnown() instanceof Permit.Primary p ? Optional.of(p.until()) : Optional.empty();
    }

    private static Optional<TimelineHistory.Branch> left(Snapshot s, Quorum.Reachable q) {
        return timelines(q).leftAfter(s.permit().lastKnown().epoch());
    }

    private static boolean mayRunSoon(Member member) {
        return switch (member) {
            case Member.Running _ -> true;
            case Member.Stopped stopped -> stopped.starting();
            case Member.Empty _, Member.Gone _, Member.Unseen _ -> false;
            case Member.Silent _ -> true;
        };
    }
}
