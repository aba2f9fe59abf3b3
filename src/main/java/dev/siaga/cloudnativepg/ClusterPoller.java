package dev.siaga.cloudnativepg;

import dev.siaga.adapter.agent.AgentClient;
import dev.siaga.adapter.agent.AgentStatus;
import dev.siaga.adapter.agent.DatabaseStatus;
import dev.siaga.adapter.cloudnativepg.CloudNativePgTraits;
import dev.siaga.adapter.cloudnativepg.ClusterRequirements;
import dev.siaga.adapter.cloudnativepg.ClusterState;
import dev.siaga.city.CityNodes;
import dev.siaga.engine.Polls;
import dev.siaga.estate.AgentTracker;
import dev.siaga.estate.AgentTracker.MemberPod;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.LocalCity;
import dev.siaga.estate.PerEstate;
import dev.siaga.operator.Scheduler;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Timing;
import dev.siaga.rules.words.Longer;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Polls a city's Cluster and its instances. The Cluster is read first: then a replica cluster whose instances are all in
 * recovery proves that none of them will be promoted.
 */
@Singleton
public class ClusterPoller {
    private final Clusters clusters;
    private final Instances instances;
    private final CityNodes nodes;
    private final ExecutorService threads;
    private final PerEstate<AtomicBoolean> promoting = new PerEstate<>(_ -> new AtomicBoolean());
    private final PerEstate<AtomicReference<List<InstanceReport>>> lastReports =
            new PerEstate<>(_ -> new AtomicReference<>(List.of()));

    @Inject
    ClusterPoller(Clusters clusters, Instances instances, CityNodes nodes, Scheduler scheduler) {
        this(clusters, instances, nodes, scheduler.threads());
    }

    public ClusterPoller(Clusters clusters, Instances instances, CityNodes nodes, ExecutorService threads) {
        this.clusters = clusters;
        this.instances = instances;
        this.nodes = nodes;
        this.threads = threads;
    }

    /** Nothing was seen while it isn't known which instances there are. */
    void poll(EstateState estate) {
        Instant at = estate.clock().now();
        long number = estate.members().beginPoll();
        Optional<ClusterState> cluster = read(estate.local());
        Optional<List<Pod>> pods = instances.pods(estate.local());
        if (pods.isEmpty()) {
            return;
        }
        List<InstanceReport> reports = askAll(estate, cluster, pods.get());
        if (!estate.members().finishPoll(number)) {
            return;
        }

        lastReports.of(estate).set(reports);
        Duration skew = reports.stream().map(InstanceReport::skew).reduce(Duration.ZERO, Longer::of);
        Optional<Observation.Settings> settings = cluster.map(known -> settings(estate, known, reports, skew));
        Optional<InstanceReport> primary =
                reports.stream().filter(report -> report.member().writes()).findFirst();
        Optional<DatabaseStatus> written = primary.flatMap(InstanceReport::database);
        primary.ifPresent(report ->
                estate.members().stall().reported(report.member().name(), written.flatMap(DatabaseStatus::stall)));
        List<Member> members = members(estate, cluster, reports);

        written.ifPresent(database ->
                estate.replication().commits().polled(primary.get().member().name(), database.commits()));
        cluster.ifPresent(known -> promoting.of(estate).set(known.promoting()));
        estate.timeline().began(written.flatMap(DatabaseStatus::beginning));
        settings.ifPresent(known -> estate.health()
                .engineFault(
                        agentFault(estate, pods.get(), known)
                                .or(() -> unguarded(reports))
                                .or(() -> disarmed(estate, reports)),
                        fault(estate, cluster.get(), known)));
        trackAgents(estate, pods.get(), reports, members);
        estate.observed(new Observation.Observed(at, members, settings, Polls.recordPrimary(estate, members)));
        if (cluster.isPresent()
                && written.filter(database -> usesNames(cluster.get(), database))
                        .isPresent()) {
            estate.replication().namesLoaded();
        }
        Stalls.update(estate, cluster, reports);
        nodes.placement(estate.local(), pods.get(), members).ifPresent(estate.health()::placed);
    }

    private static void trackAgents(
            EstateState estate, List<Pod> pods, List<InstanceReport> reports, List<Member> members) {
        AgentTracker agents = estate.members().agents();
        List<MemberPod> listed = pods.stream().map(Polls::memberPod).toList();
        Timing timing = estate.estate().timing();
        agents.polled(listed, members);
        for (int i = 0; i < listed.size(); i++) {
            MemberPod pod = listed.get(i);
            InstanceReport report = reports.get(i);
            report.status()
                    .ifPresentOrElse(
                            status -> agents.answered(pod, status.fence(), status.unguarded(), estate.permit(), timing),
                            () -> agents.silent(
                                    pod,
                                    report.member() instanceof Member.Silent silent
                                            ? silent.why()
                                            : "its Pod is down"));
        }
    }

    /** Whether the last poll found reconciliation still switched off for a promotion. */
    boolean promoting(EstateState estate) {
        return promoting.of(estate).get();
    }

    List<InstanceReport> lastReports(EstateState estate) {
        return lastReports.of(estate).get();
    }

    static boolean usesNames(ClusterState cluster, DatabaseStatus database) {
        return cluster.syncStandbys()
                .names()
                .filter(database.commits().standbyNames()::equals)
                .isPresent();
    }

    /** {@link ChangeCheck} reports why it can't be read. The instances must be polled all the same. */
    private Optional<ClusterState> read(LocalCity city) {
        try {
            return clusters.read(city);
        } catch (KubernetesClientException _) {
            return Optional.empty();
        }
    }

    private List<InstanceReport> askAll(EstateState estate, Optional<ClusterState> cluster, List<Pod> pods) {
        List<Future<InstanceReport>> asked = pods.stream()
                .map(pod -> threads.submit(() -> ask(estate, cluster, pod)))
                .toList();
        List<InstanceReport> reports = new ArrayList<>();
        for (int i = 0; i < pods.size(); i++) {
            try {
                reports.add(asked.get(i).get());
            } catch (ExecutionException e) {
                reports.add(InstanceReport.silent(pods.get(i), String.valueOf(e.getCause()), false));
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                reports.add(InstanceReport.silent(pods.get(i), "interrupted", true));
            }
        }
        return reports;
    }

    private InstanceReport ask(EstateState estate, Optional<ClusterState> cluster, Pod pod) {
        String name = pod.getMetadata().getName();
        BooleanSupplier stalled = estate.clock().stallsWithin(AgentClient.TIMEOUT);
        Consumer<Member> olderData = Polls.olderDataCheck(estate);
        Instant before = estate.clock().now();
        boolean permitted = estate.permit() instanceof Permit.Primary permit
                && !permit.endedAt(before)
                && permit.member().filter(only -> !only.equals(name)).isEmpty();
        try {
            AgentStatus status = instances.status(pod, permitted);
            Member member = InstanceReport.member(estate, cluster, pod, status);
            olderData.accept(member);
            status.running()
                    .ifPresent(database -> database.standby()
                            .ifPresent(standby -> estate.members()
                                    .starts()
                                    .replay()
                                    .answered(
                                            name,
                                            Optional.of(database.startedAt()),
                                            database.position(),
                                            standby.reportsReceived(),
                                            standby.replayPaused())));
            return new InstanceReport(
                    member,
                    Optional.of(status),
                    Polls.skew(before, status.clock(), estate.clock().now()));
        } catch (IOException e) {
            return InstanceReport.silent(pod, e.getMessage(), stalled.getAsBoolean());
        }
    }

    private List<Member> members(EstateState estate, Optional<ClusterState> cluster, List<InstanceReport> reports) {
        List<Member> members = new ArrayList<>(reports.stream()
                .map(report -> Polls.unlessStalled(estate, report.member()))
                .toList());
        if (members.isEmpty() && cluster.filter(ClusterState::empty).isPresent()) {
            members.add(new Member.Empty(cluster.get().name()));
        }
        if (estate.permit() instanceof Permit.Primary) {
            members.addAll(instances.vanished(estate.local()));
        }
        return members;
    }

    /** An agent that is silent may be as slow as the policy allows, so the fence grace is never shorter than the policy's. */
    private static Observation.Settings settings(
            EstateState estate, ClusterState cluster, List<InstanceReport> reports, Duration skew) {
        Duration retryTimeout = reports.stream()
                .flatMap(report -> report.status().stream())
                .map(AgentStatus::retryTimeout)
                .reduce(estate.estate().timing().lock().retryTimeout(), Longer::of);
        return new Observation.Settings(
                CloudNativePgTraits.timing(retryTimeout),
                cluster.suspended(),
                false,
                cluster.source()
                        .map(_ -> new Observation.Following(
                                cluster.sourceEntry().flatMap(ClusterState.External::address), Optional.empty())),
                skew,
                Optional.empty(),
                Observation.Writes.OPEN,
                cluster.syncStandbys());
    }

    private static Optional<String> unguarded(List<InstanceReport> reports) {
        return reports.stream()
                .filter(report -> report.status().filter(AgentStatus::unguarded).isPresent())
                .findFirst()
                .map(report ->
                        "PostgreSQL runs without Siaga's launcher in %s, so nothing stops it: use an image that has /usr/local/sbin first on its PATH, and restart that instance"
                                .formatted(report.member().name()));
    }

    /** An agent arms itself a moment after the adoption, when it finds the admission policy in force. */
    private static Optional<String> disarmed(EstateState estate, List<InstanceReport> reports) {
        return reports.stream()
                .filter(_ -> !(estate.permit() instanceof Permit.Absent))
                .filter(report -> report.status()
                        .filter(status -> status.fence().disarmed())
                        .isPresent())
                .findFirst()
                .map(report ->
                        "the fencing agent of %s hasn't found the admission policy in force yet, so it stops nothing: if this lasts, read the log of its container %s"
                                .formatted(report.member().name(), AgentStatus.CONTAINER));
    }

    private static Optional<String> agentFault(EstateState estate, List<Pod> pods, Observation.Settings settings) {
        Timing timing = estate.estate().timing();
        Optional<Pod> unfenced =
                pods.stream().filter(pod -> !AgentClient.hasAgent(pod)).findFirst();
        if (unfenced.isPresent()) {
            return Optional.of(
                    "%s runs no fencing agent, so nothing stops it: add the annotation cnpg.io/podPatch that kubectl siaga init prints"
                            .formatted(unfenced.get().getMetadata().getName()));
        }

        if (settings.clockSkew().compareTo(timing.margin()) > 0) {
            return Optional.of(
                    "the clock of an instance differs from the operator's by more than lease.margin: synchronise the Nodes' clocks");
        }
        return Optional.empty();
    }

    private static Optional<String> fault(EstateState estate, ClusterState cluster, Observation.Settings settings) {
        if (settings.timing().slowerThan(estate.estate().timing().lock())) {
            return Optional.of(
                    "a fencing agent's --retry-timeout is longer than the policy's cloudNativePG.retryTimeout: lower it, or raise that in the policy of every city");
        }
        return ClusterRequirements.unmet(cluster, estate.estate(), estate.self()).stream()
                .findFirst();
    }
}
