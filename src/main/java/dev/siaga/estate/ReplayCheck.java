package dev.siaga.estate;

import dev.siaga.adapter.patroni.MemberStatus;
import dev.siaga.operator.OperatorClock;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Whether a standby's position is all that it has received. After a restart PostgreSQL answers queries while it still
 * replays its own WAL, and Patroni reports only how far that has come.
 */
public final class ReplayCheck {
    /**
     * Without better evidence, a position that stands still for so long is the end. A read query holds replay back for
     * 30 seconds at most, by PostgreSQL's default.
     */
    static final Duration STILL = Duration.ofSeconds(35);

    /** @param complete from which position on it reports all that it has */
    private record Replay(Optional<String> start, Lsn position, long since, Optional<Lsn> complete) {}

    private final OperatorClock clock;
    private final Map<String, Replay> members = new HashMap<>();
    private boolean delayed;

    ReplayCheck(OperatorClock clock) {
        this.clock = clock;
    }

    /** Whether Patroni's configuration delays replay, so that it may stand still before its end. */
    public synchronized void delayed(boolean is) {
        delayed = is;
    }

    public void answered(String member, MemberStatus status) {
        if (status.received().isPresent()) {
            answered(
                    member,
                    status.postmasterStart(),
                    status.position().orElseThrow(),
                    status.reportsReceived(),
                    status.replayPaused());
        }
    }

    /** @param start when its postmaster was started */
    public synchronized void answered(
            String member, Optional<String> start, Lsn position, boolean reportsReceived, boolean paused) {
        long now = clock.nanoTime();
        Optional<Replay> before = Optional.ofNullable(members.get(member))
                .filter(last -> last.start().equals(start));
        long since = before.filter(last -> last.position().equals(position) && !paused && !delayed)
                .map(Replay::since)
                .orElse(now);
        boolean complete = reportsReceived || now - since >= STILL.toNanos();
        members.put(
                member,
                new Replay(
                        start,
                        position,
                        since,
                        before.flatMap(Replay::complete)
                                .or(() -> Optional.of(position).filter(_ -> complete))));
    }

    /** Compares positions, because a member may have answered again since this evidence. */
    synchronized Set<String> replaying(Observation last) {
        Set<String> replaying = new HashSet<>();
        for (Member member : last.members()) {
            Replay known = members.get(member.name());
            if (known != null
                    && member instanceof Member.Running running
                    && known.complete()
                            .filter(from -> running.position().compareTo(from) >= 0)
                            .isEmpty()) {
                replaying.add(member.name());
            }
        }
        return replaying;
    }
}
