package dev.siaga.patroni;

import dev.siaga.adapter.agent.AgentClient;
import dev.siaga.adapter.agent.FenceStatus;
import dev.siaga.engine.Polls;
import dev.siaga.estate.AgentTracker;
import dev.siaga.estate.AgentTracker.MemberPod;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.PerEstate;
import dev.siaga.operator.Scheduler;
import dev.siaga.rules.failover.fencing.AgentFence;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import io.fabric8.kubernetes.api.model.Pod;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/** Asks the fencing agents of a city's members whether they guard them. An agent that is silent delays no poll of Patroni. */
@Singleton
public class AgentPoll {
    private static final Duration WHILE_GUARDED = Duration.ofSeconds(5);
    private static final Duration OTHERWISE = Duration.ofSeconds(1);

    private final PatroniMembers members;
    private final AgentClient client;
    private final Executor threads;
    private final PerEstate<AtomicBoolean> underWay = new PerEstate<>(_ -> new AtomicBoolean());
    private final PerEstate<AtomicLong> polledAt =
            new PerEstate<>(estate -> new AtomicLong(estate.clock().nanoTime() - WHILE_GUARDED.toNanos()));

    @Inject
    AgentPoll(PatroniMembers members, AgentClient agents, Scheduler scheduler) {
        this(members, agents, scheduler.threads());
    }

    public AgentPoll(PatroniMembers members, AgentClient client, Executor threads) {
        this.members = members;
        this.client = client;
        this.threads = threads;
    }

    boolean due(EstateState estate) {
        if (estate.stopped()
                || !estate.members().polledOnce()
                || !estate.members().agents().any()
                || underWay.of(estate).get()) {
            return false;
        }
        Duration every = estate.agentFence() instanceof AgentFence.Guarded
                        && estate.members().agents().allAnswer()
                ? WHILE_GUARDED
                : OTHERWISE;
        return estate.clock().nanoTime() - polledAt.of(estate).get() >= every.toNanos();
    }

    void poll(EstateState estate) {
        underWay.of(estate).set(true);
        threads.execute(() -> {
            try {
                members.pods(estate.local()).orElse(List.of()).stream()
                        .filter(AgentClient::hasAgent)
                        .forEach(pod -> ask(estate, pod));
            } finally {
                polledAt.of(estate).set(estate.clock().nanoTime());
                underWay.of(estate).set(false);
            }
        });
    }

    private void ask(EstateState estate, Pod pod) {
        MemberPod member = Polls.memberPod(pod);
        AgentTracker agents = estate.members().agents();
        Observation before = estate.observation();
        boolean primary = before.running(Member.Role.PRIMARY)
                .filter(one -> one.name().equals(member.name()))
                .isPresent();
        try {
            FenceStatus status = client.fence(pod);
            // A standby's watcher waits while its disk is stalled. So would a promotion, so that is no fault.
            boolean needsWatcher = primary || before.runs(member.name()) && !status.launched();
            agents.answered(
                    member,
                    status,
                    needsWatcher,
                    estate.permit(),
                    estate.estate().timing());
        } catch (IOException e) {
            agents.silent(member, e.getMessage());
        }
    }
}
