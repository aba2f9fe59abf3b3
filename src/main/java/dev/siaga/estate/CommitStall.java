package dev.siaga.estate;

import dev.siaga.adapter.agent.DatabaseStatus;
import dev.siaga.rules.failover.model.Member;
import java.time.Duration;
import java.util.Optional;

/** A primary that answers but can't commit, as its agent reports. After {@code databaseDownAfter} it counts as a dead database. */
public final class CommitStall {
    private record Reported(String member, DatabaseStatus.Stall stall) {}

    private volatile Optional<Reported> last = Optional.empty();

    /** @param stall empty also if the agent hasn't answered: what is unknown is no reason for a failover */
    public void reported(String member, Optional<DatabaseStatus.Stall> stall) {
        last = stall.map(found -> new Reported(member, found));
    }

    public Optional<String> member() {
        return last.map(Reported::member);
    }

    /** It stays a member that may write, because its disk can come back at any moment. */
    public Member judged(Member polled, Duration databaseDownAfter) {
        return last.filter(known -> polled.writes()
                        && known.member().equals(polled.name())
                        && known.stall().lasted().compareTo(databaseDownAfter) >= 0)
                .<Member>map(known -> new Member.Stopped(
                        polled.name(),
                        Member.State.STALLED,
                        known.stall().cause(),
                        Optional.of(Member.Role.PRIMARY),
                        false))
                .orElse(polled);
    }
}
