package dev.siaga.rules.failover.standby;

import dev.siaga.rules.failover.model.Discard;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A standby that has replayed WAL which the new primary lacks can't follow it. If it can't be rewound, that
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
                        "%s has WAL that %s lacks, and can't be rewound (%s): this city is cloned again"
                                .formatted(member.name(), h.city(), member.reported())));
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
                        "%s has WAL that the primary lacks, and can't be rewound (%s): it is cloned again"
                                .formatted(member.name(), member.reported())));
    }

    private static Stream<Member.Stopped> diverged(Snapshot s) {
        return s.observation().members().stream()
                .flatMap(member -> member instanceof Member.Stopped stopped ? Stream.of(stopped) : Stream.empty())
                .flatMap(member -> member.state() == Member.State.DIVERGED ? Stream.of(member) : refused(s, member));
    }

    private static Stream<Member.Stopped> refused(Snapshot s, Member.Stopped member) {
        return s.storage().waiting().stream()
                .filter(rewind ->
                        rewind.member().equals(member.name()) && s.storage().refuses(Discard.Kind.REWIND_WITHOUT_COPY))
                .map(rewind ->
                        new Member.Stopped(member.name(), Member.State.DIVERGED, rewind.why(), member.role(), false));
    }
}
