package dev.siaga.patroni;

import dev.siaga.rules.failover.model.Member;
import java.util.List;
import java.util.Optional;

/**
 * A switchover inside the city that Patroni was asked for, and hasn't finished. Until then it promotes nobody but the
 * candidate. Where the permit names the one member that may lead, Siaga must therefore name the same one.
 *
 * @param leader the member that gives the role up
 * @param candidate empty if Patroni may choose
 */
public record LocalSwitchover(Optional<String> leader, Optional<String> candidate) {
    /** Marks the members that Patroni passes over. One that has more WAL than the candidate stays first: it may have writes alone. */
    List<Member> applyTo(List<Member> members) {
        return members.stream()
                .map(member -> member instanceof Member.Running running && yields(running, members)
                        ? running.notPromotable()
                        : member)
                .toList();
    }

    private boolean yields(Member.Running member, List<Member> all) {
        return !wanted(member)
                && all.stream()
                        .anyMatch(other -> other instanceof Member.Running next
                                && wanted(next)
                                && next.canLead()
                                && !member.isAheadOf(next));
    }

    private boolean wanted(Member member) {
        return candidate
                .map(member.name()::equals)
                .orElseGet(() -> leader.filter(member.name()::equals).isEmpty());
    }
}
