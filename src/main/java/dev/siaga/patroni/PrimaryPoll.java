package dev.siaga.patroni;

import dev.siaga.adapter.agent.AgentClient;
import dev.siaga.adapter.agent.DatabaseStatus;
import dev.siaga.engine.Polls;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.EstateTimer;
import dev.siaga.operator.Scheduler;
import dev.siaga.rules.failover.model.CommitSettings;
import io.fabric8.kubernetes.api.model.Pod;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;

/** Asks the agent of the city's primary for what Patroni doesn't report: whether commits wait, and whether they are possible at all. */
@Singleton
public class PrimaryPoll {
    private static final Duration EVERY = Duration.ofSeconds(1);

    private final PatroniMembers members;
    private final AgentClient agents;
    private final Executor threads;
    private final EstateTimer timer = new EstateTimer();

    @Inject
    PrimaryPoll(PatroniMembers members, AgentClient agents, Scheduler scheduler) {
        this(members, agents, scheduler.threads());
    }

    public PrimaryPoll(PatroniMembers members, AgentClient agents, Executor threads) {
        this.members = members;
        this.agents = agents;
        this.threads = threads;
    }

    boolean due(EstateState estate) {
        return !estate.stopped()
                && estate.members().agents().any()
                && timer.isDue(estate)
                && primary(estate).isPresent();
    }

    /** A stalled primary no longer counts as running, but only its agent can tell when that is over. */
    private Optional<Pod> primary(EstateState estate) {
        return Polls.primaryWithAgent(estate, members.pods(estate.local()))
                .or(() -> estate.members().stall().member().flatMap(name -> members.pod(estate.local(), name)));
    }

    /** An agent that is silent delays no poll of Patroni. */
    void poll(EstateState estate) {
        primary(estate).ifPresent(pod -> {
            timer.dueIn(estate, AgentClient.TIMEOUT.plus(EVERY));
            threads.execute(() -> {
                ask(estate, pod);
                timer.dueIn(estate, EVERY);
            });
        });
    }

    private void ask(EstateState estate, Pod pod) {
        String name = pod.getMetadata().getName();
        CommitSettings settings;
        try {
            DatabaseStatus database = agents.database(pod);
            settings = database.commits();
            estate.members().stall().reported(name, database.stall());
        } catch (IOException e) {
            settings = new CommitSettings.Unknown("the fencing agent of %s: %s".formatted(name, e.getMessage()));
            estate.members().stall().reported(name, Optional.empty());
        }
        if (estate.replication().commits().polled(name, settings)) {
            estate.schedule().hurry();
        }
    }
}
