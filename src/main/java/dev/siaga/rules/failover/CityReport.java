package dev.siaga.rules.failover;

import dev.siaga.rules.words.City;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a city says of itself, made from what it sees of itself. */
public final class CityReport {
    private CityReport() {}

    public static Beacon of(
            City self,
            Timing timing,
            Permit permit,
            Evidence evidence,
            Instant now,
            long highestEpoch,
            Optional<String> unsound) {
        // A member that only answers reports is none of those that keep the city able to write.
        List<Member> members = evidence.members().stream()
                .filter(m -> !(m instanceof Member.Running running) || running.canLead())
                .filter(m -> !(m instanceof Member.Unseen))
                .filter(m -> !replaced(m, evidence))
                .toList();
        Optional<Member.Running> designated = evidence.designated();
        return new Beacon(
                self,
                role(evidence),
                members.size(),
                (int) members.stream().filter(Member.Running.class::isInstance).count(),
                evidence.systemIdentifier(),
                designated.map(Member.Running::timeline).orElse(0L),
                designated.map(Member.Running::position).orElse(Lsn.ZERO),
                permit.lastKnown().epoch(),
                timing.fenceGrace(evidence),
                Fence.fencedEpoch(permit, evidence, now, timing),
                highestEpoch,
                unsound);
    }

    /** One that wasn't seen to stop may run on beside its successor, so it still counts. */
    private static boolean replaced(Member member, Evidence evidence) {
        return member instanceof Member.Gone && evidence.members().stream().anyMatch(next -> next.succeeds(member));
    }

    /**
     * Whether a standby city would miss what a primary sends as it stops. A city that has just turned breaks its stream
     * twice more: when it gets a leader, and when that one gets the slot.
     */
    public static boolean unsteady(Evidence evidence, Optional<String> slot) {
        return evidence.standsBy() && (!evidence.streaming().orElse(false) || StandbySlot.isToCome(evidence, slot));
    }

    /** The seal of a city's beacon: a new one, or else the one that still stands. None where the city abstains. */
    public static Optional<Seal> says(Snapshot s, Beacon told, Optional<Seal> stands) {
        return seal(s, told)
                .or(() -> stands)
                .filter(_ -> Abstention.why(s).isEmpty())
                .filter(_ -> !(s.quorum() instanceof Quorum.Reachable q
                        && q.epoch().filter(last -> Sealing.replays(s, last)).isPresent()));
    }


    /** What a city has once it receives nothing more from the holder that is suspected; empty while it may. */
    static Optional<Seal> seal(Snapshot s, Beacon told) {
        return s.quorum() instanceof Quorum.Reachable q
                ? q.epoch()
                        .filter(last -> last.receipts().suspected())
                        .filter(last -> last.city().equals(s.self())
                                ? told.fencedEpoch() > 0 && told.fencedEpoch() >= told.permitEpoch()
                                        || Fence.outlived(s, q, last)
                                : Sealing.receivesNoMore(s, q, last))
                        .flatMap(last -> s.evidence()
                                .designated()
                                .map(leader -> new Seal(
                                        last.epoch(),
                                        last.receipts().suspicions(),
                                        with(leader, s.evidence()),
                                        last.city().equals(s.self())
                                                && whole(s, last, leader)
                                                && !OlderData.here(s, q, last))))
                : Optional.empty();
    }

    /** Where only one member could be primary, nobody has more than it; else whoever was must run again. */
    private static boolean whole(Snapshot s, EpochRecord last, Member.Running furthest) {
        return last.receipts()
                .leader(s.self())
                .map(only -> s.evidence().members().stream()
                        .anyMatch(
                                m -> m instanceof Member.Running r && r.name().equals(only) && !r.isAheadOf(furthest)))
                .orElseGet(s::complete);
    }

    /** Who streams from a member and is up to date has no more than it, and gets nothing from anybody else. */
    private static Set<String> with(Member.Running leader, Evidence evidence) {
        return Stream.concat(
                        Stream.of(leader.name()),
                        evidence.members().stream()
                                .filter(Member.Running.class::isInstance)
                                .map(Member::name)
                                .filter(leader.followers().caughtUp()::contains))
                .collect(Collectors.toUnmodifiableSet());
    }

    private static Beacon.Role role(Evidence evidence) {
        if (evidence.running(Member.Role.PRIMARY).isPresent()) {
            return Beacon.Role.PRIMARY;
        }
        if (evidence.furthest().isEmpty()) {
            return Beacon.Role.UNKNOWN;
        }
        return evidence.standsBy() ? Beacon.Role.STANDBY : Beacon.Role.READ_ONLY;
    }
}
