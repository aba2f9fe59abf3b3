package dev.siaga.rules.failover.sync;

import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.FailoverDecision.RecordSyncStandbys;
import dev.siaga.rules.failover.model.FailoverDecision.SetSyncStandbyNames;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Quorum.Reachable;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.model.Streams;
import dev.siaga.rules.failover.model.SyncStandbySet;
import dev.siaga.rules.words.City;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * For whom commits wait, and what the record says of it. PostgreSQL is told one member in each other city, the one that leads there, also where a city stands by: a new
 * primary must wait from its first commit on. What the record says is always true: a name is written down there before PostgreSQL counts its receipt, and a member
 * is relied on alone only when it has all that was written before it was counted.
 */
public final class SyncStandbySelection {
    /** No member has this name, so commits that wait for it are never acknowledged. */
    static final String NOBODY = "siaga-no-standby";

    private SyncStandbySelection() {}

    /** What a holder that runs a primary changes about it; empty when all is as it should be. */
    public static Optional<FailoverDecision> serving(Snapshot s, Reachable q, EpochRecord record) {
        SyncStandbySet now = record.syncStandbys();
        Optional<Observation.SyncStandbyNames> awaited =
                s.observation().settings().map(Observation.Settings::awaited);
        Optional<Member.Running> primary = s.observation().running(Member.Role.PRIMARY);
        // Where the fence isn't sound, the permit may hold no member to anything.
        if (awaited.isEmpty() || primary.isEmpty() || s.ineligibleReason().isPresent() && wanted(s, q)) {
            return Optional.empty();
        }
        if (!wanted(s, q, awaited.get())) {
            return unwanted(s, q, record, awaited.get());
        }
        String leader = primary.get().name();
        if (now.leader(s.self()).filter(leader::equals).isEmpty()) {
            return write(record, now.forgotten().with(s.self(), Set.of(leader)), leader + " alone may be primary here");
        }
        if (!(s.permit() instanceof Permit.Primary p)
                || p.member().filter(leader::equals).isEmpty()) {
            return Optional.empty(); // the next renewal of the permit says so
        }
        return grown(s, q, record)
                .or(() -> named(s, q, now, awaited.get()))
                .or(() -> provable(s, q, now, awaited.get()) ? proved(s, q, record, awaited.get()) : Optional.empty());
    }

    /** After a change of the cities, a commit proves something only once PostgreSQL waits for the new ones. */
    private static boolean provable(Snapshot s, Reachable q, SyncStandbySet now, Observation.SyncStandbyNames awaited) {
        return !now.citiesChanged() || inEffect(s, q, now, awaited);
    }

    /** Whether PostgreSQL has loaded the names that are wanted now. */
    private static boolean inEffect(Snapshot s, Reachable q, SyncStandbySet now, Observation.SyncStandbyNames awaited) {
        return s.streams().settled().isPresent()
                && awaited.names()
                        .filter(names(needed(s), standbys(s, q, now))::equals)
                        .isPresent();
    }

    /** First the record says that no failover may count on commits. Only then may they stop waiting. */
    private static Optional<FailoverDecision> unwanted(
            Snapshot s, Reachable q, EpochRecord record, Observation.SyncStandbyNames awaited) {
        SyncStandbySet now = record.syncStandbys();
        if (now.waits() && s.estate().commits() == Estate.Commits.WAIT) {
            return Optional.of(
                    CommitsNotWaiting.decision(record, now.forgotten(), "the condition Synchronous says why"));
        }
        if (!now.equals(now.forgotten())) {
            return write(
                    record,
                    now.forgotten(),
                    now.waits()
                            ? "a failover no longer relies on synchronous replication"
                            : "any member may be primary here");
        }
        if (keepsWaiting(s, awaited)) {
            return named(s, q, now, awaited);
        }
        return startsSoon(s) && heeded(s, awaited) || RpoLimit.overdue(s) ? Optional.empty() : released(awaited);
    }

    /** With {@code onReplicasLost: Wait} commits go on waiting, also while no failover can count on that. */
    private static boolean keepsWaiting(Snapshot s, Observation.SyncStandbyNames awaited) {
        return s.estate().commits() == Estate.Commits.WAIT && !awaited.overwritten();
    }

    /** Who is to be counted from now on is written down before. */
    private static Optional<FailoverDecision> grown(Snapshot s, Reachable q, EpochRecord record) {
        SyncStandbySet next = record.syncStandbys();
        for (City city : s.otherCities().toList()) {
            Optional<String> name = leading(q, city);
            boolean another = name.isPresent()
                    && next.members().containsKey(city)
                    && !next.members().get(city).contains(name.get());
            // A standby with diverged WAL streams for a moment at each attempt.
            boolean back = !next.out(city)
                    || s.streams().lately().contains(name.orElse("")) && reached(q, record, city, Lsn.ZERO);
            next = another && back ? next.wider(city, name.get()) : next;
        }
        return next.equals(record.syncStandbys())
                ? Optional.empty()
                : write(record, next, "commits will wait for another member, or for a city that is back");
    }

    /**
     * What a city that stands by changes, so that it is ready. While no primary runs it keeps the names that it has: another member of the old city is
     * told as its leader only while the primary is stopped, and each change keeps Patroni busy for a second while no city writes.
     */
    public static Optional<FailoverDecision> standingBy(Snapshot s, Reachable q) {
        boolean moving = q.epoch().flatMap(EpochRecord::successor).isPresent() || q.holderLacksPrimary();
        return s.observation()
                .settings()
                .map(Observation.Settings::awaited)
                .filter(awaited -> awaited.names().isEmpty() || !startsSoon(s))
                .flatMap(awaited -> keepsWaiting(s, awaited)
                                || s.estate().commits().synchronous() && apart(s, q) && !awaited.overwritten()
                        ? named(s, q, SyncStandbySet.NONE, awaited).filter(_ -> !moving || !awaited.ours())
                        : released(awaited));
    }

    /** Patroni doesn't tell a database that is starting of a change: once primary, that one would wait for whom nobody means any more. */
    public static boolean startsSoon(Snapshot s) {
        return s.observation().members().stream().anyMatch(m -> m instanceof Member.Stopped down && down.startsSoon());
    }

    /** Whether one of those receives for whom commits wait, so that they don't wait in vain. */
    private static boolean heeded(Snapshot s, Observation.SyncStandbyNames awaited) {
        return s.observation()
                .running(Member.Role.PRIMARY)
                .filter(primary -> primary.followers().caughtUp().stream().anyMatch(awaited::lists))
                .isPresent();
    }

    /** Whether a failover is to count on the commits. */
    static boolean wanted(Snapshot s, Reachable q, Observation.SyncStandbyNames awaited) {
        return wanted(s, q) && !awaited.overwritten();
    }

    private static boolean wanted(Snapshot s, Reachable q) {
        return switch (s.estate().commits()) {
            case ALONE -> false;
            case WAIT -> apart(s, q);
            case WAIT_OR_DEGRADE -> apart(s, q) && s.streams().fewerThanNeeded().compareTo(Streams.LATELY) < 0;
        };
    }

    /** PostgreSQL tells standbys apart by their names alone: a member of this city must not be counted for another's. */
    private static boolean apart(Snapshot s, Reachable q) {
        return SyncReplicationStatus.duplicateName(s, q).isEmpty();
    }

    /** Names that somebody else has set stay. */
    private static Optional<FailoverDecision> released(Observation.SyncStandbyNames awaited) {
        return awaited.ours()
                ? Optional.of(new SetSyncStandbyNames(
                        Optional.empty(), Reason.COMMITS_AWAITED, "replication is asynchronous again"))
                : Optional.empty();
    }

    /** One that is away is left out while there are enough without it, so that a failover needn't ask for what it has. */
    private static List<String> standbys(Snapshot s, Reachable q, SyncStandbySet now) {
        boolean serves = s.observation().running(Member.Role.PRIMARY).isPresent();
        List<String> all = s.otherCities()
                .filter(city -> !now.out(city) && !(serves && mayBeDiverged(q, city)))
                .flatMap(city -> named(q, now, city).stream())
                // A member of this city would acknowledge commits under such a name.
                .filter(name ->
                        s.observation().members().stream().map(Member::name).noneMatch(name::equals))
                .distinct()
                .toList();
        List<String> there = all.stream()
                .filter(name -> !serves || s.streams().lately().contains(name))
                .toList();
        if (there.size() >= needed(s)) {
            return there;
        }
        boolean mustChange = serves
                && Stream.concat(s.otherCities(), q.heartbeats().keySet().stream())
                        .anyMatch(city -> mayBeDiverged(q, city));
        return Stream.concat(
                        all.stream(),
                        IntStream.range(all.size(), mustChange ? needed(s) : 0).mapToObj(n -> NOBODY + "-" + (n + 1)))
                .toList();
    }

    private static boolean mayBeDiverged(Reachable q, City city) {
        return diverged(q, city) || DivergedStandby.mayFollowUnchecked(q, city);
    }

    /** See {@link DivergedStandby}. */
    private static boolean diverged(Reachable q, City city) {
        return q.heartbeats().containsKey(city)
                && q.heartbeats().get(city).standing().diverged();
    }

    private static int needed(Snapshot s) {
        return SyncStandbySet.needed(s.estate().cities().size());
    }

    private static Optional<FailoverDecision> named(
            Snapshot s, Reachable q, SyncStandbySet now, Observation.SyncStandbyNames awaited) {
        int needed = needed(s);
        boolean serves = s.observation().running(Member.Role.PRIMARY).isPresent();
        List<String> names = standbys(s, q, now);
        String text = names(needed, names);
        boolean told = names.size() < needed
                || serves && awaited.names().isPresent() && startsSoon(s) && heeded(s, awaited)
                || awaited.ours() && awaited.names().filter(text::equals).isPresent();
        return told
                ? Optional.empty()
                : Optional.of(new SetSyncStandbyNames(
                        Optional.of(text),
                        Reason.COMMITS_AWAITED,
                        "commits wait until %d of %s have them".formatted(needed, names)));
    }

    /** As PostgreSQL is told: so many of these have a commit before it is acknowledged. */
    public static String names(int needed, List<String> members) {
        return "ANY %d (%s)"
                .formatted(
                        needed, members.stream().map(name -> '"' + name + '"').collect(Collectors.joining(", ")));
    }

    public static Optional<String> leading(Reachable q, City city) {
        return Optional.ofNullable(q.heartbeats().get(city)).flatMap(Heartbeat::leader);
    }

    /** Who leads a city; while it isn't heard of, who is known to have led it. */
    private static Optional<String> named(Reachable q, SyncStandbySet now, City city) {
        return leading(q, city).or(() -> now.known(city));
    }

    /**
     * A member has all that was acknowledged before it was counted once it has come as far as the log went then. A city for which commits certainly wait no more is out once
     * all others have come as far.
     */
    private static Optional<FailoverDecision> proved(
            Snapshot s, Reachable q, EpochRecord record, Observation.SyncStandbyNames awaited) {
        if (!DuplicateApplicationName.streaming(s).isEmpty()) {
            return Optional.empty(); // the second one may be in a city that would be taken for out
        }
        SyncStandbySet next = record.syncStandbys();
        for (City city : s.otherCities().toList()) {
            Optional<String> alone = leading(q, city)
                    .filter(name -> s.streams().counted().containsKey(name))
                    .filter(name ->
                            reached(q, record, city, s.streams().counted().get(name)))
                    .filter(_ -> !record.syncStandbys().citiesChanged()
                            || reached(q, record, city, s.streams().settled().orElseThrow()));
            next = alone.isPresent() ? next.with(city, Set.of(alone.get())) : next;
        }
        SyncStandbySet known = next;
        List<City> counted = s.otherCities()
                .filter(known::proved)
                .filter(city ->
                        known.members().get(city).stream().anyMatch(s.streams().counted()::containsKey))
                .toList();
        boolean settled = s.streams().settled().isPresent()
                && counted.size() >= needed(s)
                && counted.stream()
                        .allMatch(city ->
                                reached(q, record, city, s.streams().settled().get()));
        Predicate<City> away = city ->
                named(q, known, city).filter(s.streams().lately()::contains).isEmpty();
        for (City city : s.otherCities().filter(city -> !counted.contains(city)).toList()) {
            next = settled && away.test(city) ? next.with(city, Set.of()) : next;
        }
        // A diverged city hasn't followed in this epoch, so it is alone with no commit. It may not be in force yet.
        for (City city : q.heartbeats().keySet()) {
            boolean neverCounted = diverged(q, city) && !known.proved(city) && inEffect(s, q, known, awaited);
            next = neverCounted && away.test(city) ? next.with(city, Set.of()) : next;
        }
        boolean whole = s.otherCities().allMatch(next.members()::containsKey);
        SyncStandbySet last = whole ? next.complete() : next;
        return last.equals(record.syncStandbys())
                ? Optional.empty()
                : write(
                        record,
                        last,
                        whole
                                ? "who has each acknowledged write is known: a failover loses none"
                                : "another city has all that was acknowledged");
    }

    public static boolean reached(Reachable q, EpochRecord record, City city, Lsn position) {
        return Optional.ofNullable(q.heartbeats().get(city))
                .filter(b -> b.timeline() == record.timeline() && b.position().compareTo(position) >= 0)
                .isPresent();
    }

    static Optional<FailoverDecision> write(EpochRecord record, SyncStandbySet next, String why) {
        return Optional.of(new RecordSyncStandbys(record.epoch(), next, Reason.COMMITS_AWAITED, why));
    }
}
