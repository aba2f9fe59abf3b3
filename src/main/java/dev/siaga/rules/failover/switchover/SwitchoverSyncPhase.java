package dev.siaga.rules.failover.switchover;

import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.FailoverDecision.Hold;
import dev.siaga.rules.failover.model.FailoverDecision.RecordSyncStandbys;
import dev.siaga.rules.failover.model.FailoverDecision.SetSyncStandbyNames;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Quorum.Reachable;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.model.SyncStandbySet;
import dev.siaga.rules.failover.model.WaitOrder;
import dev.siaga.rules.failover.sync.SyncReplicationStatus;
import dev.siaga.rules.failover.sync.SyncStandbySelection;
import dev.siaga.rules.words.City;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What comes before a planned move stops the primary: its commits begin to wait for the successor. From then on that one has each acknowledged write, however the old
 * primary stops, and nobody has to wait until it runs again and tells where it stopped.
 */
final class SwitchoverSyncPhase {

    private static final String BY_OTHERS = "somebody else sets synchronous_standby_names";

    private SwitchoverSyncPhase() {}

    /** What is left to do; empty once the successor has everything, and where that can't be had. */
    static Optional<FailoverDecision> before(Snapshot s, Reachable q, EpochRecord record, City to) {
        if (lasting(s, q, record).isPresent()) {
            return Optional.empty();
        }
        Observation.SyncStandbyNames awaited = awaited(s);
        List<City> chosen = chosen(s, q, to);
        Optional<String> passing = passing(s, q, record, to, chosen);
        if (passing.isPresent()) {
            // It has begun a moment ago: one look that shows less mustn't cost the move seconds without writes.
            return passing.filter(_ ->
                            awaited.names().isPresent() && s.streams().named().compareTo(timeout(s)) < 0)
                    .map(why ->
                            new Hold(Reason.SWITCHING, "waiting a moment: " + why, WaitOrder.CONFIRM_SYNC_STANDBYS));
        }
        String names = SyncStandbySelection.names(
                needed(s),
                chosen.stream()
                        .flatMap(city -> SyncStandbySelection.leading(q, city).stream())
                        .toList());
        return awaited.names().filter(names::equals).isEmpty()
                ? Optional.of(new SetSyncStandbyNames(
                        Optional.of(names),
                        Reason.SWITCHING,
                        "commits wait for %s, so that it has all of them when this city stops".formatted(to)))
                : proved(s, q, record, to, chosen);
    }

    /** What is added to the news of a demotion: nothing, or why writes stop for longer. */
    static String skipped(Snapshot s, Reachable q, EpochRecord record, City to) {
        return record.hasAllCommitsIn(to, s.estate())
                ? ""
                : "; writes stop until this database runs again, because "
                        + lasting(s, q, record)
                                .or(() -> passing(s, q, record, to, chosen(s, q, to)))
                                .orElse(to + " hasn't shown in time that it has every commit");
    }

    private static Optional<String> lasting(Snapshot s, Reachable q, EpochRecord record) {
        if (awaited(s).overwritten()) {
            return Optional.of(BY_OTHERS);
        }
        if (s.estate().commits().synchronous() && !record.syncStandbys().waits()) {
            return Optional.of("the estate isn't synchronous yet");
        }
        return SyncReplicationStatus.duplicateName(s, q)
                .or(() -> SyncReplicationStatus.shared(s, record.syncStandbys()))
                .map(name -> "two members have the name " + name);
    }

    private static Optional<String> passing(Snapshot s, Reachable q, EpochRecord record, City to, List<City> chosen) {
        // Just after a change, Patroni shows the new names without Siaga's mark: it has patched its cache in part.
        if (awaited(s).names().isPresent() && !awaited(s).ours()) {
            return Optional.of(BY_OTHERS);
        }
        if (!chosen.contains(to)) {
            return Optional.of("the leader of " + to + " isn't seen to stream from this city");
        }
        if (SyncStandbySelection.startsSoon(s)) {
            return Optional.of("a member of this city is starting");
        }
        return chosen.size() < needed(s) || s.estate().commits().synchronous() && !known(q, record, chosen)
                ? Optional.of("too few cities are known to receive commits")
                : Optional.empty();
    }

    /** No move begins without the configuration. */
    private static Observation.SyncStandbyNames awaited(Snapshot s) {
        return s.observation().settings().orElseThrow().awaited();
    }

    /** For whom commits are to wait: the successor first. */
    private static List<City> chosen(Snapshot s, Reachable q, City to) {
        Set<String> streaming = s.observation()
                .running(Member.Role.PRIMARY)
                .map(primary -> primary.followers().caughtUp())
                .orElse(Set.of());
        return Stream.concat(Stream.of(to), s.otherCities().filter(city -> !city.equals(to)))
                .filter(city -> SyncStandbySelection.leading(q, city)
                        .filter(streaming::contains)
                        .isPresent())
                .limit(needed(s))
                .toList();
    }

    private static int needed(Snapshot s) {
        return s.estate().commits().synchronous()
                ? SyncStandbySet.needed(s.estate().cities().size())
                : 1;
    }

    private static Optional<FailoverDecision> proved(
            Snapshot s, Reachable q, EpochRecord record, City to, List<City> chosen) {
        String successor = SyncStandbySelection.leading(q, to).orElseThrow();
        // Who was counted before may have commits alone for as long as PostgreSQL may count it.
        Optional<Lsn> from = record.syncStandbys().waits()
                ? s.streams().settled()
                : Optional.ofNullable(s.streams().counted().get(successor));
        if (from.filter(position -> SyncStandbySelection.reached(q, record, to, position))
                .isEmpty()) {
            Duration most = record.syncStandbys().waits()
                    ? timeout(s).plus(s.estate().timing().demotionGrace(s.observation()))
                    : timeout(s);
            return s.streams().named().compareTo(most) >= 0
                    ? Optional.empty()
                    : Optional.of(new Hold(
                            Reason.SWITCHING,
                            "waiting until " + to + " has each write that was acknowledged",
                            WaitOrder.CONFIRM_SYNC_STANDBYS));
        }
        SyncStandbySet next = record.syncStandbys().with(to, Set.of(successor));
        for (City city : s.otherCities().filter(city -> !chosen.contains(city)).toList()) {
            next = next.with(city, Set.of());
        }
        return next.equals(record.syncStandbys())
                ? Optional.empty()
                : Optional.of(new RecordSyncStandbys(
                        record.epoch(), next, Reason.SWITCHING, to + " has each write that was acknowledged"));
    }

    /** PostgreSQL may count only those whose names are written down. */
    private static boolean known(Reachable q, EpochRecord record, List<City> chosen) {
        return chosen.stream()
                .allMatch(city -> SyncStandbySelection.leading(q, city)
                        .filter(record.syncStandbys().members().getOrDefault(city, Set.of())::contains)
                        .isPresent());
    }

    /** After this time the switchover goes on without this phase, and stops writes for longer. */
    private static Duration timeout(Snapshot s) {
        return s.estate().engine().configurationTimeout();
    }
}
