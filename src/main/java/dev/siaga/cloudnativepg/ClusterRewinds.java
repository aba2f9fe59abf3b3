package dev.siaga.cloudnativepg;

import dev.siaga.adapter.agent.AgentClient;
import dev.siaga.adapter.agent.AgentStatus;
import dev.siaga.adapter.agent.GuardReport;
import dev.siaga.adapter.agent.RewindStatus;
import dev.siaga.engine.GuardReports;
import dev.siaga.engine.LostLists;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.EstateTimer;
import dev.siaga.estate.PerEstate;
import dev.siaga.operator.Refusal;
import dev.siaga.rules.failover.model.Discard;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Storage;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jboss.logging.Logger;

/**
 * Has instances rewound to another city's primary, which CloudNativePG doesn't do. Each is stopped before its city
 * follows: while it ran, it would confirm commits of the new primary up to the end of its own diverged WAL.
 */
@Singleton
public class ClusterRewinds {
    private static final Logger LOG = Logger.getLogger(ClusterRewinds.class);
    private static final Duration PUBLISH_EVERY = Duration.ofSeconds(5);
    private static final Duration AFTER_FAILURE = Duration.ofMinutes(1);

    private final Clusters clusters;
    private final Instances instances;
    private final ClusterPoller poller;
    private final ClusterCloning cloning;
    private final AgentClient agents;
    private final GuardReports guards;
    private final LostLists lists;
    private final EstateTimer publishing = new EstateTimer();
    private final PerEstate<Set<String>> published = new PerEstate<>(_ -> ConcurrentHashMap.newKeySet());

    public ClusterRewinds(
            Clusters clusters,
            Instances instances,
            ClusterPoller poller,
            ClusterCloning cloning,
            AgentClient agents,
            GuardReports guards,
            LostLists lists) {
        this.clusters = clusters;
        this.instances = instances;
        this.poller = poller;
        this.cloning = cloning;
        this.agents = agents;
        this.guards = guards;
        this.lists = lists;
    }

    /** The launcher either makes its copy, or waits for a permission of its own. */
    Storage.Inspection inspect(EstateState estate, Discard discard) {
        return new Storage.Inspection(
                List.of(),
                cloning.inspect(estate, discard, false).spared(),
                poller.lastReports(estate).stream()
                        .filter(report -> report.status()
                                .filter(status -> status.rewind().isEmpty())
                                .isPresent())
                        .map(report -> report.member().name())
                        .filter(discard.members()::contains)
                        .findFirst()
                        .map("the agent of %s is too old to rewind it"::formatted),
                Storage.Copy.ASSURED);
    }

    /** A clone that keeps the old volumes needs no human, so it goes before a rewind that nothing is kept of. */
    Storage.Inspection inspectWithoutCopy(EstateState estate, Discard discard, boolean make) {
        Storage.Copy copy = cloning.inspect(estate, discard, make).copy();
        boolean cloned = make
                && copy instanceof Storage.Copy.Impossible
                && !discard.approvedBy(estate.estate().discard())
                && cloneKeepsVolumes(estate, discard);
        return new Storage.Inspection(
                List.of(), List.of(), Optional.of("only a clone keeps its data").filter(_ -> cloned), copy);
    }

    private boolean cloneKeepsVolumes(EstateState estate, Discard rewind) {
        Storage.Inspection clone = cloning.inspect(
                estate,
                new Discard(Discard.Kind.DELETE_CLAIMS, rewind.id(), rewind.members(), Instant.MAX, rewind.cause()),
                false);
        return clone.refusal().isEmpty() && clone.copy() instanceof Storage.Copy.Assured;
    }

    Optional<String> begin(EstateState estate, List<Member.Running> members) {
        try {
            // No instance is stopped for a city that can't be made to follow.
            clusters.tryChange(estate.local());
        } catch (KubernetesClientException e) {
            return Optional.of("the Cluster can't be changed: " + Refusal.words(e));
        }
        return members.stream()
                .flatMap(member -> tell(estate, member.name(), pod -> agents.rewind(pod, member.timeline())).stream())
                .findFirst();
    }

    Optional<String> allow(EstateState estate, String id) {
        return estate.health().storage().known().waiting().stream()
                .filter(rewind -> rewind.id().equals(id))
                .findFirst()
                .flatMap(rewind -> tell(estate, rewind.member(), pod -> agents.allowRewind(pod, id)));
    }

    void readCopies(EstateState estate) {
        guards.read(estate, reported(estate));
    }

    boolean publishingDue(EstateState estate) {
        return publishing.isDue(estate);
    }

    /** An instance may create no ConfigMap, so the operator does that for it. */
    void publishLists(EstateState estate) {
        publishing.dueIn(estate, AFTER_FAILURE);
        unpublished(estate)
                .forEach((name, member) -> tell(estate, member, pod -> {
                            if (!lists.exists(estate, name)) {
                                lists.create(estate, name, agents.lostList(pod, name));
                            }
                            published.of(estate).add(name);
                        })
                        .ifPresent(why -> LOG.warnf("The lost transactions %s can't be fetched: %s", name, why)));
        if (unpublished(estate).isEmpty()) {
            publishing.dueIn(estate, PUBLISH_EVERY);
        }
    }

    void expireLists(EstateState estate) {
        lists.expire(estate);
    }

    /** The names of the lists, each with its member. */
    private Map<String, String> unpublished(EstateState estate) {
        Map<String, String> found = new TreeMap<>();
        reported(estate)
                .forEach((member, report) -> GuardReport.copies(report).stream()
                        .filter(copy -> copy.expiresAt().isAfter(estate.clock().now()))
                        .flatMap(copy -> copy.report().stream())
                        .filter(name -> name.startsWith(member + "-lost-")
                                && !published.of(estate).contains(name))
                        .forEach(name -> found.put(name, member)));
        return found;
    }

    private Map<String, Map<String, String>> reported(EstateState estate) {
        Map<String, Map<String, String>> all = new TreeMap<>();
        for (InstanceReport report : poller.lastReports(estate)) {
            report.status()
                    .flatMap(AgentStatus::rewind)
                    .map(RewindStatus::guards)
                    .ifPresent(told -> all.put(report.member().name(), told));
        }
        return all;
    }

    private interface Request {
        void send(Pod pod) throws IOException;
    }

    private Optional<String> tell(EstateState estate, String member, Request request) {
        try {
            request.send(instances.pod(estate.local(), member).orElseThrow(() -> new IOException("its Pod is gone")));
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("the agent of %s hasn't done it: %s".formatted(member, e.getMessage()));
        }
    }
}
