package dev.siaga.primacy;

import dev.siaga.city.PatroniMembers;
import dev.siaga.city.StorageInspector;
import dev.siaga.estate.EstateRuntime;
import dev.siaga.estate.QuorumReading;
import dev.siaga.estate.Remembered;
import dev.siaga.quorum.Moves;
import dev.siaga.rules.failover.Discard;
import dev.siaga.rules.failover.DiscardGate;
import dev.siaga.rules.failover.DiscardPolicy;
import dev.siaga.rules.failover.FailoverDecision;
import dev.siaga.rules.failover.FailoverDecision.AwaitDiscard;
import dev.siaga.rules.failover.Quorum;
import dev.siaga.rules.failover.Snapshot;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/** Gives the {@link DiscardGate} its facts, and has it judge again by fresh ones just before data is destroyed. */
@Singleton
class GatedActs {
    private static final Duration INSPECT_EVERY = Duration.ofSeconds(2);
    private static final Duration EXPIRE_EVERY = Duration.ofMinutes(5);

    /** When each was last done. Only one reconciliation of an estate runs at a time. */
    private static final class Times {
        private volatile OptionalLong inspected = OptionalLong.empty();
        private volatile OptionalLong expired = OptionalLong.empty();
    }

    private final FailoverActs acts;
    private final StorageInspector inspector;
    private final GuardReports guards;
    private final Remembered<Times> times = new Remembered<>(_ -> new Times());

    GatedActs(FailoverActs acts, StorageInspector inspector, PatroniMembers members, Moves moves) {
        this.acts = acts;
        this.inspector = inspector;
        this.guards = new GuardReports(members, moves);
    }

    boolean inLine(EstateRuntime estate, FailoverDecision decision) {
        return acts.inLine(estate, decision);
    }

    /** Answers what stood in the way. */
    Optional<String> perform(EstateRuntime estate, QuorumReading basis, FailoverDecision decision) {
        Optional<String> obstacle = judgeAgain(estate, decision).or(() -> acts.perform(estate, basis, decision));
        Times last = times.of(estate);
        if (decision instanceof AwaitDiscard waiting && due(estate, last.inspected, INSPECT_EVERY)) {
            inspect(estate, waiting.discard(), waiting.copies());
            last.inspected = OptionalLong.of(estate.clock().nanoTime());
        }
        if (decision.settled()
                || decision instanceof AwaitDiscard
                || decision instanceof FailoverDecision.AllowRewind) {
            guards.read(estate);
        }
        if (decision.settled()) {
            estate.affairs().storage().forgetInspection();
            if (!estate.estate().paused() && due(estate, last.expired, EXPIRE_EVERY)) {
                last.expired = OptionalLong.of(estate.clock().nanoTime());
                inspector.expire(estate);
            }
        }
        return obstacle;
    }

    /** A claim or a Pod may have changed since the inspection, and this replica may have stalled since its decision. */
    private Optional<String> judgeAgain(EstateRuntime estate, FailoverDecision decision) {
        if (!Discard.possibleBy(decision)) {
            return Optional.empty();
        }
        Optional<Discard> discard = Discard.of(estate.snapshot(estate.clock().now()), decision);
        discard.ifPresent(
                found -> inspect(estate, found, estate.estate().discard().mode() == DiscardPolicy.Mode.KEEP));
        Snapshot now = estate.snapshot(estate.clock().now());
        if (!(now.quorum() instanceof Quorum.Reachable q) || q.epoch().isEmpty()) {
            return Optional.of("the quorum doesn't answer any more");
        }
        return DiscardGate.apply(now, decision) instanceof AwaitDiscard waiting
                ? Optional.of(waiting.message())
                : Optional.empty();
    }

    private void inspect(EstateRuntime estate, Discard discard, boolean copies) {
        estate.affairs().storage().inspected(discard.kind(), inspector.inspect(estate, discard, copies));
    }

    private static boolean due(EstateRuntime estate, OptionalLong last, Duration every) {
        return last.isEmpty() || estate.clock().nanoTime() - last.getAsLong() >= every.toNanos();
    }
}
