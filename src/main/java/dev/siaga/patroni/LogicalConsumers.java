package dev.siaga.patroni;

import dev.siaga.adapter.agent.AgentClient;
import dev.siaga.adapter.patroni.MemberStatus;
import dev.siaga.adapter.patroni.PatroniConfig;
import dev.siaga.engine.Polls;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.EstateTimer;
import dev.siaga.estate.PerEstate;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.Member;
import io.fabric8.kubernetes.api.model.Pod;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * Keeps logical consumers from holding up the shutdown in a switchover. Patroni has no request that ends a walsender, so
 * the agent does that. Without an agent that reaches PostgreSQL, the switchover waits while there may be a consumer.
 */
@Singleton
public class LogicalConsumers {
    private static final Logger LOG = Logger.getLogger(LogicalConsumers.class);
    private static final Duration EVERY = Duration.ofSeconds(2);

    private final PatroniAnnotations notes;
    private final PatroniMembers members;
    private final AgentClient agents;
    private final EstateTimer timer = new EstateTimer();

    /** When the switchover began for which they were last ended. */
    private final PerEstate<AtomicReference<Instant>> endedFor = new PerEstate<>(_ -> new AtomicReference<>());

    public LogicalConsumers(PatroniAnnotations notes, PatroniMembers members, AgentClient agents) {
        this.notes = notes;
        this.members = members;
        this.agents = agents;
    }

    /** The application names of those that a switchover has to wait for. This asks nobody. */
    static Set<String> lasting(EstateState estate, List<Pod> pods, MemberStatus primary) {
        List<String> leaders = estate.reading().beacons().values().stream()
                .filter(heartbeat -> !heartbeat.city().equals(estate.self()))
                .flatMap(heartbeat -> heartbeat.leader().stream())
                .toList();
        Set<String> members = Stream.concat(
                        leaders.stream(),
                        pods.stream().map(pod -> pod.getMetadata().getName()))
                .collect(Collectors.toSet());
        return estate.replication()
                .consumers()
                .among(
                        primary.replication(),
                        members,
                        leaders.size() == estate.estate().cities().size() - 1);
    }

    boolean due(EstateState estate) {
        return estate.replication().consumers().suspects()
                && !estate.stopped()
                && estate.observation().running(Member.Role.PRIMARY).isPresent()
                && timer.isDue(estate);
    }

    void poll(EstateState estate) {
        timer.dueIn(estate, EVERY);
        estate.replication()
                .consumers()
                .found(possible(estate) && !estate.replication().commits().answered());
    }

    private boolean possible(EstateState estate) {
        return notes.configuration(estate.local())
                .filter(PatroniConfig::decodesLogically)
                .isPresent();
    }

    /** Called just before a primary is demoted. In a switchover it ends them once, and from then on until the shutdown. */
    void end(EstateState estate) {
        Optional<Instant> began = estate.reading()
                .heldBy(estate.self())
                .flatMap(EpochRecord::handover)
                .filter(EpochRecord.Handover::open)
                .map(EpochRecord.Handover::at);
        Optional<Pod> primary = began.flatMap(_ -> Polls.primaryWithAgent(estate, members.pods(estate.local())));
        if (primary.isEmpty() || began.get().equals(endedFor.of(estate).getAndSet(began.get())) || !possible(estate)) {
            return;
        }
        try {
            agents.endConsumers(primary.get());
        } catch (IOException e) {
            LOG.warnf(
                    "estate=%s logical consumers aren't ended, so they may hold up the switchover: %s",
                    estate.key(), e.getMessage());
        }
    }
}
