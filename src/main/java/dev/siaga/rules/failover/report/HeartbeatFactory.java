package dev.siaga.rules.failover.report;

import dev.siaga.rules.failover.eligibility.OlderData;
import dev.siaga.rules.failover.fencing.Fence;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.model.Timing;
import dev.siaga.rules.failover.model.WalReceiverStopped;
import dev.siaga.rules.failover.standby.StandbySlot;
import dev.siaga.rules.failover.sync.Abstention;
import dev.siaga.rules.failover.sync.SyncFailover;
import dev.siaga.rules.words.City;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a city says of itself, made from what it sees of itself. */
public final class HeartbeatFactory {
    private HeartbeatFactory() {}

    public static Heartbeat of(
            City self,
            Timing timing,
            Permit permit,
            Observation observation,
            Instant now,
            long highestEpoch,
            Optional<String> ineligibleReason) {
        // A member that only answers reports is none of those that keep the city able to write.
        List<Member> members = observation.members().stream()
                .filter(m -> !(m instanceof Member.Running running) || running.canLead())
                .filter(m -> !(m instanceof Member.Unseen))
                .filter(m -> !replaced(m, observation))
                .toList();
        Optional<Member.Running> designated = observation.designated();
        return new Heartbeat(
                        self,
                        role(observation),
                        members.size(),
                        (int) members.stream()
                                .filter(Member.Running.class::isInstance)
                                .count(),
                        observation.systemIdentifier(),
                        designated.map(Member.Running::timeline).orElse(0L),
                        designated.map(Member.Running::position).orElse(Lsn.ZERO),
                        permit.lastKnown().epoch(),
                        timing.demotionGrace(observation),
                        Fence.fencedEpoch(permit, observation, now, timing),
                        highestEpoch,
                        ineligibleReason)
                .unreplayed(
                        designated.map(leader -> unreplayed(leader, members)).orElse(0L));
    }

    /** Other cities' readers may reach any member, so the one whose replay is furthest behind counts. */
    private static long unreplayed(Member.Running leader, List<Member> members) {
        return members.stream()
                .mapToLong(m -> m instanceof Member.Running running && running.unreplayed() > 0
                        ? leader.position().aheadOf(running.replayed())
                        : 0)
                .max()
                .orElse(0);
    }

    /** One that wasn't seen to stop may run on beside its successor, so it still counts. */
    private static boolean replaced(Member member, Observation observation) {
        return member instanceof Member.Gone && observation.members().stream().anyMatch(next -> next.succeeds(member));
    }

    /**
     * Whether a standby city would miss what a primary sends as it stops. A city that has just turned breaks its stream
     * twice more: when it gets a leader, and when that one gets the slot.
     */
    public static boolean unsteady(Observation observation, Optional<String> slot) {
        return observation.standsBy()
                && (!observation.streaming().orElse(false) || StandbySlot.isToCome(observation, slot));
    }

    /** The seal of a city's beacon: a new one, or else the one that still stands. None where the city abstains. */
    public static Optional<WalReceiverStopped> says(Snapshot s, Heartbeat told, Optional<WalReceiverStopped> stands) {
        return receiverStopped(s, told)
                .or(() -> stands)
                .filter(_ -> Abstention.why(s).isEmpty())
                .filter(_ -> !(s.quorum() instanceof Quorum.Reachable q
                        && q.epoch()
                                .filter(last -> SyncFailover.replays(s, last))
                                .isPresent()));
    }

    /** What a city has once it receives nothing more from the holder that is suspected; empty while it may. */
    public static Optional<WalReceiverStopped> receiverStopped(Snapshot s, Heartbeat told) {
        return s.quorum() instanceof Quorum.Reachable q
                ? q.epoch()
                        .filter(last -> last.syncStandbys().suspected())
                        .filter(last -> last.city().equals(s.self())
                                ? told.fencedEpoch() > 0 && told.fencedEpoch() >= told.permitEpoch()
                                        || Fence.outlived(s, q, last)
                                : SyncFailover.receivesNoMore(s, q, last))
                        .flatMap(last -> s.observation()
                                .designated()
                                .map(leader -> new WalReceiverStopped(
                                        last.epoch(),
                                        last.syncStandbys().suspicions(),
                                        with(leader, s.observation()),
                                        last.city().equals(s.self())
                                                && whole(s, last, leader)
                                                && !OlderData.here(s, q, last))))
                : Optional.empty();
    }

    /** Where only one member could be primary, nobody has more than it; else whoever was must run again. */
    private static boolean whole(Snapshot s, EpochRecord last, Member.Running furthest) {
        return last.syncStandbys()
                .leader(s.self())
                .map(only -> s.observation().members().stream()
                        .anyMatch(
                                m -> m instanceof Member.Running r && r.name().equals(only) && !r.isAheadOf(furthest)))
                .orElseGet(s::complete);
    }

    /** Who streams from a member and is up to date has no more than it, and gets nothing from anybody else. */
    private static Set<String> with(Member.Running leader, Observation observation) {
        return Stream.concat(
                        Stream.of(leader.name()),
                        observation
                                .runningMembers()
                                .map(Member::name)
                                .filter(leader.followers().caughtUp()::contains))
                .collect(Collectors.toUnmodifiableSet());
    }

    private static Heartbeat.Role role(Observation observation) {
        if (observation.running(Member.Role.PRIMARY).isPresent()) {
            return Heartbeat.Role.PRIMARY;
        }
        if (observation.furthest().isEmpty()) {
            return Heartbeat.Role.UNKNOWN;
        }
        return observation.standsBy() ? Heartbeat.Role.STANDBY : Heartbeat.Role.READ_ONLY;
    }
}
