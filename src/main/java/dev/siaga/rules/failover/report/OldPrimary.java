package dev.siaga.rules.failover.report;

import dev.siaga.rules.failover.model.Divergence;
import dev.siaga.rules.failover.model.LastPrimary;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.model.TimelineHistory;
import java.util.List;
import java.util.Optional;

/** Finds the member that was this city's last primary. Only its WAL shows all that a failover lost. */
public final class OldPrimary {
    private OldPrimary() {}

    /**
     * Empty unless it runs, and no member has more.
     *
     * @param recorded the last primary that the quorum knows of
     */
    public static Optional<Member.Running> running(Snapshot s, Optional<LastPrimary> recorded) {
        List<Member.Running> running = s.observation().runningMembers().toList();
        boolean watched = s.lastPrimary()
                .filter(seen -> running.stream().allMatch(member -> member.timeline() <= seen.timeline()))
                .isPresent();
        // Otherwise Patroni may have promoted any member that doesn't run now.
        if (!watched && !allRun(s.observation().members(), running)) {
            return Optional.empty();
        }
        Optional<LastPrimary> last = s.lastPrimary().or(() -> recorded);
        return running.stream()
                .filter(member -> last.map(known -> is(member, known)).orElse(true))
                .filter(member -> running.stream().noneMatch(other -> other.isAheadOf(member)))
                .findFirst();
    }

    /**
     * Whether a divergence is counted from a position that the old primary's WAL has. On a timeline that the new primary
     * never had, it may have left the common WAL before the fork. Then it has lost more.
     *
     * @param epoch the old primary's
     * @param begun where the timeline of its city's last primary began, if this operator saw that
     */
    public static boolean sharesTheFork(
            TimelineHistory timelines, long epoch, Optional<TimelineHistory.Beginning> begun, Divergence shown) {
        return timelines
                .leftAfter(epoch)
                .filter(fork -> fork.parent() == shown.timeline()
                        || begun.filter(own -> own.timeline() == shown.timeline() && had(fork, own.parent(), own.at()))
                                .isPresent()
                        || timelines.wins().stream()
                                .anyMatch(won -> won.epoch() == epoch && had(fork, won.timeline(), won.at())))
                .isPresent();
    }

    private static boolean had(TimelineHistory.Branch fork, long timeline, Lsn upTo) {
        return timeline == fork.parent() && upTo.compareTo(fork.begunAt()) >= 0;
    }

    private static boolean is(Member.Running member, LastPrimary last) {
        return member.name().equals(last.member()) && member.timeline() >= last.timeline();
    }

    /** An unseen member stands for a process that may still run, and has no volume of its own. */
    private static boolean allRun(List<Member> members, List<Member.Running> running) {
        return members.stream()
                .allMatch(member -> member instanceof Member.Running
                        || member instanceof Member.Unseen
                        || running.stream().anyMatch(next -> next.succeeds(member)));
    }
}
