package dev.siaga.estate;

import dev.siaga.adapter.etcd.QuorumAnswer;
import dev.siaga.adapter.etcd.Refusal;
import dev.siaga.operator.OperatorClock;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Timing;
import java.time.Duration;
import java.util.Optional;

/**
 * Whether the quorum takes what this city writes: one whose space is used up answers every read and every keep-alive, and refuses all else. What lasts until
 * a human sees to it counts at once. Anything else counts once nothing was taken for as long as a permit lasts, since by then the city's has ended.
 */
final class WriteSight {
    private record Refused(Quorum.Unreachable told, long since, long countsFrom, long forgottenAt) {}

    private final OperatorClock clock;
    private Optional<Refused> refused = Optional.empty();
    private long takenAt;
    /** How many more writes may fail before it is known that the quorum takes none. */
    private int firstWrites = QuorumCache.FIRST_QUESTIONS;

    WriteSight(OperatorClock clock) {
        this.clock = clock;
        this.takenAt = clock.nanoTime();
    }

    /** What became of a write; true for the first that was taken after others weren't. */
    boolean wrote(QuorumAnswer<?> answer, Timing timing) {
        long now = clock.nanoTime();
        return switch (answer) {
            case QuorumAnswer.Answered<?> _ -> {
                boolean back = refused.isPresent();
                refused = Optional.empty();
                takenAt = now;
                firstWrites = 0;
                yield back;
            }
            case QuorumAnswer.Unavailable<?> u -> {
                firstWrites = Math.max(0, firstWrites - 1);
                refused = Optional.of(refusal(u, timing, now));
                yield false;
            }
        };
    }

    boolean tookSince(long nanos) {
        return refused.isEmpty() && takenAt - nanos > 0;
    }

    private Refused refusal(QuorumAnswer.Unavailable<?> answer, Timing timing, long now) {
        long since = refused.map(Refused::since).orElse(now);
        Optional<Refusal> lasting = answer.refusal().filter(refusal -> refusal != Refusal.BUSY);
        return new Refused(
                new Quorum.Unreachable(
                        answer.refusal()
                                .map(refusal -> answer.reason() + ": " + refusal.remedy())
                                .orElse(answer.reason()),
                        Duration.ZERO,
                        lasting.filter(Refusal.NO_SPACE::equals).isPresent()
                                ? Reason.QUORUM_FULL
                                : Reason.QUORUM_REFUSES,
                        lasting.isEmpty() && firstWrites > 0),
                since,
                lasting.isPresent() ? now : takenAt + timing.permit().toNanos(),
                now + timing.lease().toNanos());
    }

    /** Why the quorum counts as unreachable although it answers. A refusal that nobody has met again for a lease says nothing any more. */
    Optional<Quorum.Unreachable> refusal(boolean justStarted) {
        long now = clock.nanoTime();
        return refused.filter(r -> now - r.countsFrom() >= 0 && now - r.forgottenAt() < 0)
                .map(r -> new Quorum.Unreachable(
                        r.told().why(),
                        Duration.ofNanos(now - r.since()),
                        r.told().reason(),
                        r.told().untried() && justStarted));
    }
}
