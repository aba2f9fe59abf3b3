package dev.siaga.primacy;

import dev.siaga.estate.EstateState;
import dev.siaga.estate.PerEstate;
import dev.siaga.estate.QuorumReading;
import dev.siaga.operator.Refusals;
import dev.siaga.operator.Scheduler;
import dev.siaga.operator.WorkQueue.Priority;
import dev.siaga.quorum.QuorumReader;
import dev.siaga.rules.failover.FailoverDecider;
import dev.siaga.rules.failover.RuleResult;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.FailoverDecision.AwaitFence;
import dev.siaga.rules.failover.model.FailoverDecision.Hold;
import dev.siaga.rules.failover.model.FailoverDecision.Promote;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.report.NextPrimary;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/**
 * The control loop of one estate: observe, decide, execute, and say when to run again. {@link FailoverPolicyReconciler}
 * and the simulation both run it. {@link FailoverTasks} keeps the observations fresh, and {@link ReconcileTrigger} starts
 * a run early when they change.
 */
@Singleton
public class FailoverLoop {
    /** While something is under way, or blocked. */
    static final Duration BUSY = Duration.ofMillis(500);
    /** While no city accepts writes, and the next step may come any moment. */
    private static final Duration SOON = Duration.ofMillis(150);
    /** While there is nothing to do. A run copies the policy and makes its status, which costs more than all else. */
    private static final Duration IDLE = Duration.ofSeconds(3);

    private static final int MOST_STEPS = 5;

    /** @param basis what the quorum had said before the snapshot was taken. A write must fail if that has changed since */
    public record Decided(QuorumReading basis, Snapshot seen, RuleResult result) {
        public FailoverDecision decision() {
            return result.decision();
        }
    }

    public interface Executor {
        Outcome execute(EstateState estate, Decided decided);
    }

    public record Step(Snapshot seen, RuleResult result, Outcome outcome) {
        FailoverDecision decision() {
            return result.decision();
        }

        boolean awaitsOtherCity() {
            return NextPrimary.awaited(seen, decision());
        }
    }

    /** @param steps none if the loop waits for a poll */
    public record Run(List<Step> steps, Duration again) {}

    private static final class Memory {
        private volatile boolean awaitsOtherCity;
        private final AtomicReference<EstateSummary> summary = new AtomicReference<>();
    }

    private final Function<Snapshot, RuleResult> decider;
    private final Executor executor;
    private final QuorumReader reader;
    private final HistoryRecorder history;
    private final Scheduler scheduler;
    private final Refusals refusals;
    private final PerEstate<Memory> memory = new PerEstate<>(_ -> new Memory());

    @Inject
    FailoverLoop(
            GatedExecutor gate, QuorumReader reader, HistoryRecorder history, Scheduler scheduler, Refusals refusals) {
        this(
                FailoverDecider::evaluate,
                (estate, decided) -> gate.execute(estate, decided.basis(), decided.decision()),
                reader,
                history,
                scheduler,
                refusals);
    }

    FailoverLoop(
            Function<Snapshot, RuleResult> decider,
            Executor executor,
            QuorumReader reader,
            HistoryRecorder history,
            Scheduler scheduler,
            Refusals refusals) {
        this.decider = decider;
        this.executor = executor;
        this.reader = reader;
        this.history = history;
        this.scheduler = scheduler;
        this.refusals = refusals;
    }

    /** @param routeTraffic must not block */
    Run run(EstateState estate, Runnable routeTraffic) {
        boolean awaitedOtherCity = memory.of(estate).awaitsOtherCity;
        if (awaitedOtherCity) {
            reader.refresh(estate);
        }
        if (awaitedOtherCity || estate.schedule().isUrgent()) {
            routeTraffic.run(); // clients wait for the new primary, so this comes before the steps
        }
        List<Step> steps = takeSteps(estate);
        if (steps.isEmpty()) {
            return new Run(steps, SOON);
        }
        Step last = steps.getLast();
        estate.schedule().decided(last.decision(), last.seen().succeeds() || HistoryRecorder.awaitsFirstCommit(estate));
        memory.of(estate).awaitsOtherCity = last.awaitsOtherCity();
        // The trigger may not have seen this state. It must notice a return to the one that it saw last.
        memory.of(estate).summary.set(EstateSummary.of(estate, last.seen(), last.decision(), false));
        routeTraffic.run();
        scheduler.submit(
                Priority.BACKGROUND,
                history,
                estate.key(),
                () -> refusals.guard(estate.key().whose(), "recording the history", () -> history.record(estate)));
        return new Run(steps, again(last));
    }

    private List<Step> takeSteps(EstateState estate) {
        List<Step> steps = new ArrayList<>();
        while (true) {
            QuorumReading basis = estate.reading();
            Snapshot seen = estate.snapshot(estate.clock().now());
            Decided decided = new Decided(basis, seen, decider.apply(seen));
            if (needsFullPoll(estate, decided.decision())) {
                estate.schedule().hurry();
                return steps;
            }
            if (awaitsPoll(estate, decided.decision())) {
                return steps;
            }
            steps.add(new Step(seen, decided.result(), execute(estate, decided)));
            if (!goesOn(steps)) {
                return steps;
            }
            reader.refresh(estate);
        }
    }

    /** Nothing is changed on the word of the leader alone. */
    private static boolean needsFullPoll(EstateState estate, FailoverDecision decision) {
        return !decision.settled() && estate.schedule().onlyLeaderPolled();
    }

    private static boolean awaitsPoll(EstateState estate, FailoverDecision decision) {
        return decision instanceof Hold && estate.isStarting()
                || decision instanceof Promote && estate.members().awaitsPromotion();
    }

    private Outcome execute(EstateState estate, Decided decided) {
        String what = "what was decided";
        try {
            Outcome outcome = executor.execute(estate, decided);
            refusals.taken(estate.key().whose(), what);
            if (decided.decision() instanceof Promote && outcome.isDone()) {
                estate.members().promoted();
            }
            return outcome;
        } catch (RuntimeException e) {
            return new Outcome.Blocked(
                    refusals.refused(estate.key().whose(), what, e).why());
        }
    }

    /** Whether the next step follows at once, in the same run. */
    private static boolean goesOn(List<Step> steps) {
        Step last = steps.getLast();
        boolean blockedBefore =
                steps.size() > 1 && !steps.get(steps.size() - 2).outcome().isDone();
        return steps.size() < MOST_STEPS
                && last.decision().goesOn(last.outcome().isDone(), blockedBefore);
    }

    private static Duration again(Step last) {
        FailoverDecision decision = last.decision();
        if (decision instanceof AwaitFence fence && fence.remaining().compareTo(BUSY) < 0) {
            return fence.remaining().plusMillis(1);
        }
        boolean done = last.outcome().isDone();
        if (decision instanceof Promote && done
                || decision.reason() == Reason.AWAITING_LOCAL_PRIMARY
                || last.awaitsOtherCity()) {
            return SOON;
        }
        return done && (decision.settled() || decision instanceof Hold) ? IDLE : BUSY;
    }

    /** Returns true, once for each change, if a run would now decide or report something else than before. */
    boolean noticeChange(EstateState estate, Snapshot now) {
        FailoverDecision decision = decider.apply(now).decision();
        EstateSummary summary = EstateSummary.of(estate, now, decision, needsFullPoll(estate, decision));
        return !summary.equals(memory.of(estate).summary.getAndSet(summary));
    }
}
