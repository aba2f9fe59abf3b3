package dev.siaga.estate;

import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Optional;

/** The positions of this city's primary at its last polls. Each has all writes that were acknowledged before its poll began. */
public final class PolledPositions {
    private record Poll(Instant at, Lsn position) {}

    private final ArrayDeque<Poll> polls = new ArrayDeque<>();

    PolledPositions() {}

    synchronized void seen(Observation looked, Duration kept) {
        if (looked instanceof Observation.Observed poll) {
            poll.running(Member.Role.PRIMARY)
                    .ifPresent(primary -> polls.addLast(new Poll(poll.at(), primary.position())));
            while (polls.size() > 1 && polls.getFirst().at().isBefore(poll.at().minus(kept))) {
                polls.removeFirst();
            }
        }
    }

    /** The position of the first poll since then, or else of the last one; empty if no primary was seen. */
    public synchronized Optional<Lsn> since(Instant from) {
        return polls.stream()
                .filter(poll -> !poll.at().isBefore(from))
                .findFirst()
                .or(() -> Optional.ofNullable(polls.peekLast()))
                .map(Poll::position);
    }
}
