package dev.siaga.engine;

import dev.siaga.adapter.agent.AgentClient;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.EstateTimer;
import dev.siaga.estate.LocalCity;
import dev.siaga.rules.failover.sync.DivergedStandby;
import io.fabric8.kubernetes.api.model.Pod;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jboss.logging.Logger;

/**
 * A commit that waits for another city keeps its connection, also after its client has given up. If these use up
 * {@code max_connections}, pg_rewind can't connect, and the city that they wait for never returns.
 */
@Singleton
public class WaitingCommits {
    private static final Logger LOG = Logger.getLogger(WaitingCommits.class);
    private static final Duration EVERY = Duration.ofSeconds(2);
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(5);

    private final AgentClient agents;
    private final EstateTimer timer = new EstateTimer();

    public WaitingCommits(AgentClient agents) {
        this.agents = agents;
    }

    public Engine.Check check(Function<LocalCity, Optional<List<Pod>>> members) {
        return new Engine.Check(
                "keeping connections free for a rewind",
                this::due,
                estate -> free(estate, members.apply(estate.local())));
    }

    private boolean due(EstateState estate) {
        return estate.estate().commits().synchronous()
                && timer.isDue(estate)
                && estate.reading()
                        .heldBy(estate.self())
                        .filter(record ->
                                estate.estate().others(estate.self()).stream().anyMatch(record.syncStandbys()::out))
                        .isPresent();
    }

    private void free(EstateState estate, Optional<List<Pod>> members) {
        timer.dueIn(estate, EVERY);
        Optional<Pod> primary = Polls.primaryWithAgent(estate, members);
        if (primary.isEmpty()
                || !DivergedStandby.commitsAwaitRewind(
                        estate.snapshot(estate.clock().now()))) {
            return;
        }
        try {
            agents.freeConnections(primary.get());
        } catch (IOException e) {
            timer.dueIn(estate, AFTER_FAILURE);
            LOG.warnf("estate=%s waiting commits may keep a rewind from connecting: %s", estate.key(), e.getMessage());
        }
    }
}
