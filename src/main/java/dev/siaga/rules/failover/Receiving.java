package dev.siaga.rules.failover;

import dev.siaga.rules.failover.FailoverDecision.AwaitReceipts;
import dev.siaga.rules.failover.FailoverDecision.WriteReceipts;
import dev.siaga.rules.failover.Quorum.Reachable;
import dev.siaga.rules.words.City;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * For whom commits wait, and what the record says of it. PostgreSQL is told one member in each other city, the one that leads there, also where a city stands by: a new
 * primary must wait from its first commit on. What the record says is always true: a name is written down there before PostgreSQL counts its receipt, and a member
 * is relied on alone only when it has all that was written before it was counted.
 */
final class Receiving {
    private Receiving() {}

    /** What a holder that runs a primary changes about it; empty when all is as it should be. */
    static Optional<FailoverDecision> serving(Snapshot s, Reachable q, EpochRecord record) {
        Receipts now = record.receipts();
        Optional<Evidence.Awaited> awaited = s.evidence().settings().map(Evidence.Settings::awaited);
        Optional<Member.Running> primary = s.evidence().running(Member.Role.PRIMARY);
        // Where the fence isn't sound, the permit may hold no member to anything.
        if (awaited.isEmpty() || primary.isEmpty() || s.unsound().isPresent() && wanted(s, q)) {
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
        return grown(s, q, record).or(() -> named(s, q, now, awaited.get())).or(() -> proved(s, q, record));
    }

    /** First the record says that no failover may count on commits. Only then may they stop waiting. */
    private static Optional<FailoverDecision> unwanted(
            Snapshot s, Reachable q, EpochRecord record, Evidence.Awaited awaited) {
        Receipts now = record.receipts();
        if (now.waits() && s.estate().commits() == Estate.Commits.WAIT) {
            return Optional.of(
                    CommitsNotWaiting.decision(record, now.forgotten(), "the condition Synchronous says why"));
        }
        if (!now.equals(now.forgotten())) {
            return write(
                    record,
                    now.forgotten(),
                    now.waits()
                            ? "a failover doesn't count on other cities' receipts any more"
                            : "any member may be primary here");
        }
        if (keepsWaiting(s, awaited)) {
            return named(s, q, now, awaited);
        }
        return startsSoon(s) && heeded(s, awaited) ? Optional.empty() : released(awaited);
    }

    /** With {@code onReplicasLost: Wait} commits go on waiting, also while no failover can count on that. */
    private static boolean keepsWaiting(Snapshot s, Evidence.Awaited awaited) {
        return s.estate().commits() == Estate.Commits.WAIT && !awaited.overwritten();
    }

    /** Who is to be counted from now on is written down before. */
    private static Optional<FailoverDecision> grown(Snapshot s, Reachable q, EpochRecord record) {
        Receipts next = record.receipts();
        for (City city : s.otherCities().toList()) {
            Optional<String> name = leading(q, city);
            boolean another = name.isPresent()
                    && next.members().containsKey(city)
                    && !next.members().get(city).contains(name.get());
            boolean back = !next.out(city) || s.streams().lately().contains(name.orElse(""));
            next = another && back ? next.wider(city, name.get()) : next;
        }
        return next.equals(record.receipts())
                ? Optional.empty()
                : write(record, next, "commits will wait for another member, or for a city that is back");
    }

    /**
     * What a city that stands by changes, so that it is ready. In a planned move it keeps the names that it has: another member of the old city is
     * told as its leader only while the primary is stopped, and each change keeps Patroni busy for a second while no city writes.
     */
    static Optional<FailoverDecision> standingBy(Snapshot s, Reachable q) {
        boolean moving = q.epoch().flatMap(EpochRecord::successor).isPresent();
        return s.evidence()
                .settings()
                .map(Evidence.Settings::awaited)
                .filter(awaited -> awaited.names().isEmpty() || !startsSoon(s))
                .flatMap(awaited -> keepsWaiting(s, awaited)
                                || s.estate().commits().synchronous() && apart(s, q) && !awaited.overwritten()
                        ? named(s, q, Receipts.NONE, awaited).filter(_ -> !moving || !awaited.ours())
                        : released(awaited));
    }

    /** Patroni doesn't tell a database that is starting of a change: once primary, that one would wait for whom nobody means any more. */
    static boolean startsSoon(Snapshot s) {
        return s.evidence().members().stream().anyMatch(m -> m instanceof Member.Stopped down && down.startsSoon());
    }

    /** Whether one of those receives for whom commits wait, so that they don't wait in vain. */
    private static boolean heeded(Snapshot s, Evidence.Awaited awaited) {
        return s.evidence()
                .running(Member.Role.PRIMARY)
                .filter(primary -> primary.followers().caughtUp().stream().anyMatch(awaited::lists))
                .isPresent();
    }

    /** Whether a failover is to count on the commits. */
    static boolean wanted(Snapshot s, Reachable q, Evidence.Awaited awaited) {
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
        return Synchrony.namesake(s, q).isEmpty();
    }

    /** Names that somebody else has set stay. */
    private static Optional<FailoverDecision> released(Evidence.Awaited awaited) {
        return awaited.ours()
                ? Optional.of(new AwaitReceipts(
                        Optional.empty(), Reason.COMMITS_AWAITED, "commits wait for no other city any more"))
                : Optional.empty();
    }

    /** One that is away is left out while there are enough without it, so that a failover needn't ask for what it has. */
    private static Optional<FailoverDecision> named(Snapshot s, Reachable q, Receipts now, Evidence.Awaited awaited) {
        int needed = Receipts.needed(s.estate().cities().size());
        boolean serves = s.evidence().running(Member.Role.PRIMARY).isPresent();
        List<String> all = s.otherCities()
                .filter(city -> !now.out(city))
                .flatMap(city -> named(q, now, city).stream())
                // A member of this city would acknowledge commits under such a name.
                .filter(name ->
                        s.evidence().members().stream().map(Member::name).noneMatch(name::equals))
                .distinct()
                .toList();
        List<String> there = all.stream()
                .filter(name -> !serves || s.streams().lately().contains(name))
                .toList();
        List<String> names = there.size() < needed ? all : there;
        String text = names(needed, names);
        boolean told = names.size() < needed
                || serves && awaited.names().isPresent() && startsSoon(s) && heeded(s, awaited)
                || awaited.ours() && awaited.names().filter(text::equals).isPresent();
        return told
                ? Optional.empty()
                : Optional.of(new AwaitReceipts(
                        Optional.of(text),
                        Reason.COMMITS_AWAITED,
                        "commits wait until %d of %s have them".formatted(needed, names)));
    }

    /** As PostgreSQL is told: so many of these have a commit before it is acknowledged. */
    static String names(int needed, List<String> members) {
        return "ANY %d (%s)"
                .formatted(
                        needed, members.stream().map(name -> '"' + name + '"').collect(Collectors.joining(", ")));
    }

    static Optional<String> leading(Reachable q, City city) {
        return Optional.ofNullable(q.beacons().get(city)).flatMap(Beacon::leader);
    }

    /** Who leads a city; while it isn't heard of, who is known to have led it. */
    private static Optional<String> named(Reachable q, Receipts now, City city) {
        return leading(q, city).or(() -> now.known(city));
    }

    /**
     * A member has all that was acknowledged before it was counted once it has come as far as the log went then. A city for which commits certainly wait no more is out once
     * all others have come as far.
     */
    private static Optional<FailoverDecision> proved(Snapshot s, Reachable q, EpochRecord record) {
        if (!Namesakes.streaming(s).isEmpty()) {
            return Optional.empty(); // the second one may be in a city that would be taken for out
        }
        Receipts next = record.receipts();
        for (City city : s.otherCities().toList()) {
            Optional<String> alone = leading(q, city)
                    .filter(name -> s.streams().counted().containsKey(name))
                    .filter(name ->
                            reached(q, record, city, s.streams().counted().get(name)));
            next = alone.isPresent() ? next.with(city, Set.of(alone.get())) : next;
        }
        Receipts known = next;
        List<City> counted = s.otherCities()
                .filter(known::proved)
                .filter(city ->
                        known.members().get(city).stream().anyMatch(s.streams().counted()::containsKey))
                .toList();
        boolean settled = s.streams().settled().isPresent()
                && counted.size() >= Receipts.needed(s.estate().cities().size())
                && counted.stream()
                        .allMatch(city ->
                                reached(q, record, city, s.streams().settled().get()));
        for (City city : s.otherCities().filter(city -> !counted.contains(city)).toList()) {
            boolean away =
                    named(q, known, city).filter(s.streams().lately()::contains).isEmpty();
            next = settled && away ? next.with(city, Set.of()) : next;
        }
        boolean whole = s.otherCities().allMatch(next.members()::containsKey);
        Receipts last = next.waiting(next.waits() || whole);
        return last.equals(record.receipts())
                ? Optional.empty()
                : write(
                        record,
                        last,
                        whole
                                ? "who has each acknowledged write is known: a failover loses none"
                                : "another city has all that was acknowledged");
    }

    static boolean reached(Reachable q, EpochRecord record, City city, Lsn position) {
        return Optional.ofNullable(q.beacons().get(city))
                .filter(b -> b.timeline() == record.timeline() && b.position().compareTo(position) >= 0)
                .isPresent();
    }

    static Optional<FailoverDecision> write(EpochRecord record, Receipts next, String why) {
        return Optional.of(new WriteReceipts(record.epoch(), next, Reason.COMMITS_AWAITED, why));
    }

    
}
