package dev.siaga.simulation;

import dev.siaga.rules.failover.model.DiscardPolicy;
import dev.siaga.simulation.Timeline.End;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/** I8: no WAL with acknowledged commits that no other member has is destroyed, unless it was kept or a human approved. */
final class DataCopies {
    private final SimEstate estate;

    /** What is kept in a copy, what a human gave up, and what Patroni destroyed without Siaga. */
    private final Set<End> accounted = new HashSet<>();

    /** The members that had WAL of their own when Siaga made their city follow. */
    private final Set<Member> diverged = new HashSet<>();

    DataCopies(SimEstate estate) {
        this.estate = estate;
    }

    /** A copy of this member's data was made, or a human agreed to lose it. */
    void account(Member member) {
        if (member.database.log != null) {
            accounted.add(member.database.log);
        }
    }

    void followed(SimCity city) {
        for (Member member : city.members) {
            End log = member.database.log;
            if (log != null
                    && estate.witness.accepting().stream()
                            .anyMatch(primary -> primary.city != city && !log.prefixOf(primary.database.log))) {
                diverged.add(member);
            }
        }
    }

    void rewinds(Member member) {
        boolean bySiaga = diverged.remove(member);
        if (estate.scenario.discarding().guards() || !bySiaga) {
            account(member);
        }
        destroys(member);
    }

    /** The member's volume is deleted or emptied. */
    void deletes(Member member) {
        diverged.remove(member);
        destroys(member);
    }

    private void destroys(Member member) {
        End log = member.database.log;
        if (log == null || estate.scenario.discarding().mode() == DiscardPolicy.Mode.DELETE) {
            return;
        }
        long elsewhere = Stream.concat(
                        accounted.stream(),
                        estate.members.stream()
                                .filter(other -> other != member)
                                .flatMap(other -> Stream.ofNullable(other.database.log)))
                .mapToLong(other -> log.commonWith(other).lsn())
                .max()
                .orElse(0);
        long end = log.lsn();
        for (Timeline timeline = log.timeline(); timeline != null && end > elsewhere; timeline = timeline.parent) {
            if (timeline.acknowledgedBeyond(elsewhere) > timeline.acknowledgedBeyond(end)) {
                estate.witness.violated(
                        "I8: %s alone has commits up to %s, and loses them without a copy or an approval"
                                .formatted(member.name, log));
            }
            end = timeline.begunAt;
        }
    }
}
