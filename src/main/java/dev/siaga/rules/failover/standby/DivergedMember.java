package dev.siaga.rules.failover.standby;

import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A standby that has replayed WAL which the new primary lacks can't follow it. Where the engine doesn't rewind, that
 * member is cloned again. If it is the one that streams from the other city, its replicas have the same WAL, so the
 * whole city is.
 */
public final class DivergedMember {
    private DivergedMember() {}

    public static Optional<FailoverDecision> ofCity(Snapshot s, Quorum.Holder h) {
        return diverged(s)
                .filter(member -> member.role().equals(Optional.of(Member.Role.STANDBY_LEADER)))
                .findFirst()
                .map(member -> new FailoverDecision.Reclone(
                        h.epoch(),
                        Rejoin.fromNowOn(s),
                        Optional.empty(),
                        Reason.DIVERGED,
                        "%s has WAL that %s lacks, and %s can't rewind it: this city is cloned again"
                                .formatted(member.name(), h.city(), s.engineName())));
    }

    /** Only beside a leader that works: the clone is taken from that one. */
    public static Optional<FailoverDecision> ofReplica(Snapshot s) {
        boolean leaderWorks = s.observation()
                .streaming()
                .orElseGet(() -> s.observation().running(Member.Role.PRIMARY).isPresent());
        return diverged(s)
                .filter(_ -> leaderWorks)
                .findFirst()
                .map(member -> new FailoverDecision.Reinitialize(
                        member.name(),
                        Reason.DIVERGED,
                        "%s has WAL that the primary lacks, and %s can't rewind it: it is cloned again"
                                .formatted(member.name(), s.engineName())));
    }

    private static Stream<Member.Stopped> diverged(Snapshot s) {
        return s.observation().members().stream()
                .flatMap(member -> member instanceof Member.Stopped stopped && stopped.state() == Member.State.DIVERGED
                        ? Stream.of(stopped)
                        : Stream.empty());
    }
}
