package dev.siaga.engine;

import dev.siaga.adapter.agent.AgentClient;
import dev.siaga.estate.EstateView;
import dev.siaga.estate.PerEstate;
import dev.siaga.operator.Scheduler;
import io.fabric8.kubernetes.api.model.Pod;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import org.jboss.logging.Logger;

/**
 * Has the agent run CHECKPOINT on the primary before a switchover. Otherwise PostgreSQL would write all dirty pages at its
 * shutdown, while nobody can commit.
 */
@Singleton
public class SwitchoverCheckpoint {
    private static final Logger LOG = Logger.getLogger(SwitchoverCheckpoint.class);

    /** After this time the switchover goes on without it. */
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** The steps between the checkpoint and the shutdown need less than this. */
    private static final Duration RECENT = Duration.ofSeconds(45);

    private final AgentClient agents;
    private final Executor threads;

    /** Each completes with the time of its end. */
    private final PerEstate<AtomicReference<CompletableFuture<Long>>> checkpoints =
            new PerEstate<>(_ -> new AtomicReference<>());

    @Inject
    SwitchoverCheckpoint(AgentClient agents, Scheduler scheduler) {
        this(agents, scheduler.threads());
    }

    public SwitchoverCheckpoint(AgentClient agents, Executor threads) {
        this.agents = agents;
        this.threads = threads;
    }

    /** Starts one unless one has ended recently, and never blocks. Empty once the switchover may go on. */
    public Optional<String> advance(EstateView estate, Optional<List<Pod>> members) {
        Optional<Pod> primary = Polls.primaryWithAgent(estate, members);
        if (primary.isEmpty()) {
            return Optional.empty();
        }
        AtomicReference<CompletableFuture<Long>> last = checkpoints.of(estate);
        if (last.get() == null
                || last.get().isDone() && estate.clock().nanoTime() - last.get().join() > RECENT.toNanos()) {
            last.set(CompletableFuture.supplyAsync(() -> run(estate, primary.get()), threads));
        }
        return last.get().isDone()
                ? Optional.empty()
                : Optional.of(
                        "the primary archives its WAL and runs a CHECKPOINT first, so that its shutdown is short");
    }

    private long run(EstateView estate, Pod primary) {
        try {
            agents.checkpoint(primary, TIMEOUT);
        } catch (IOException e) {
            LOG.warnf(
                    "estate=%s the switchover goes on without a CHECKPOINT, so writes may stop for longer: %s",
                    estate.key(), e.getMessage());
        }
        return estate.clock().nanoTime();
    }
}
