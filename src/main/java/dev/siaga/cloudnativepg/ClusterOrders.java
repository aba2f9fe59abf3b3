package dev.siaga.cloudnativepg;

import dev.siaga.adapter.agent.AgentStatus;
import dev.siaga.adapter.agent.DatabaseStatus;
import dev.siaga.adapter.cloudnativepg.ClusterChange;
import dev.siaga.adapter.cloudnativepg.ClusterState;
import dev.siaga.city.Containers;
import dev.siaga.engine.Order;
import dev.siaga.engine.SwitchoverCheckpoint;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.LocalCity;
import dev.siaga.operator.Refusal;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.words.Shortened;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** Carries out orders through the Cluster, its Lease and its Pods. */
record ClusterOrders(
        Clusters clusters,
        Instances instances,
        ClusterPoller poller,
        ClusterCloning cloning,
        ClusterRewinds rewinds,
        ChangeCheck check,
        SwitchoverCheckpoint checkpoint) {
    /** An instance manager applies a change within a moment. Writes wait for that, so the next decision isn't waited for. */
    private static final int TRIES = 10;

    private static final Duration BETWEEN_TRIES = Duration.ofMillis(100);
    private static final Duration TO_STOP = Duration.ofSeconds(10);

    Optional<String> execute(EstateState estate, Order order) {
        try {
            return carryOut(estate, order);
        } catch (KubernetesClientException e) {
            if (e.getCode() <= 0) {
                throw e;
            }
            check.soon(estate);
            return Optional.of("the API server refuses the change: " + Shortened.to(300, Refusal.words(e)));
        }
    }

    private Optional<String> carryOut(EstateState estate, Order order) {
        LocalCity city = estate.local();
        return switch (order) {
            case Order.Promote _ -> with(city, cluster -> promote(estate, cluster));
            case Order.Follow follow -> with(city, cluster -> follow(city, cluster, follow.upstream()));
            case Order.Disconnect _ -> with(city, cluster -> disconnect(estate, cluster));
            case Order.StopWalReceiver _ ->
                with(city, cluster -> disconnect(estate, cluster))
                        .or(() -> with(city, cluster -> awaitReceiverStopped(estate, cluster)));
            case Order.SetSyncStandbyNames(var names) ->
                with(
                        city,
                        cluster -> done(() -> clusters.change(city, cluster, new ClusterChange.SyncStandbys(names))));
            case Order.ChooseStandbyLeader(String member) ->
                with(
                        city,
                        cluster -> cluster.replica()
                                ? done(() -> clusters.target(
                                        city, member, estate.clock().now()))
                                : Optional.of("the Cluster is no replica cluster any more"));
            case Order.DeletePods(var names, var before) -> done(() -> deletePods(city, names, before));
            case Order.RestartReplica(String member) ->
                done(() -> {
                    instances.pod(city, member).ifPresent(pod -> instances.delete(pod, TO_STOP));
                    estate.replication().detours().restarted(member);
                });
            case Order.CloneReplica replica ->
                done(() -> {
                    cloning.deleteInstance(city, replica.member());
                    estate.members().starts().cloned(replica.member());
                });
            case Order.DeleteData(var olderThan) -> cloning.deleteAll(city, olderThan);
            case Order.ResetCluster _, Order.Bootstrap _ -> cloning.bootstrap(city);
            case Order.PublishPrimary _ ->
                poller.promoting(estate) ? with(city, cluster -> resume(estate, cluster)) : Optional.empty();
            case Order.ReleaseLeaderLock _ ->
                onlyPermitted(estate).flatMap(member -> with(city, cluster -> retarget(estate, cluster, member)));
            case Order.StopPrimary _ -> Optional.empty(); // the agent asks every second
            case Order.ConfirmSyncStandbyNames _ -> Optional.empty(); // each poll does that
            case Order.Checkpoint _ -> checkpoint.advance(estate, instances.pods(city));
            case Order.AllowRewind(String id) -> rewinds.allow(estate, id);
            case Order.CloseWrites _, Order.OpenWrites _ -> Optional.of("CloudNativePG can't do that");
        };
    }

    /** Promotes the member that was compared with the other cities, once its agent knows of the permit. */
    private Optional<String> promote(EstateState estate, ClusterState cluster) {
        LocalCity city = estate.local();
        if (!cluster.replica()) {
            return Optional.empty();
        }
        Optional<String> chosen = (estate.permit() instanceof Permit.Primary permit
                        ? permit.member()
                        : Optional.<String>empty())
                .or(() -> estate.observation()
                        .running(Member.Role.PRIMARY)
                        .or(estate.observation()::designated)
                        .map(Member::name));
        if (chosen.isEmpty()) {
            return Optional.of("no instance of this city runs");
        }
        String member = chosen.get();
        if (!await(estate, member, true, AgentStatus::permitted)) {
            return Optional.of("the fencing agent of %s doesn't know of the permit yet".formatted(member));
        }
        if (cluster.syncStandbys().names().isPresent()
                && !await(
                        estate,
                        member,
                        false,
                        status -> status.running()
                                .filter(database -> ClusterPoller.usesNames(cluster, database))
                                .isPresent())) {
            return Optional.of("%s hasn't loaded synchronous_standby_names yet".formatted(member));
        }
        if (!member.equals(cluster.targetPrimary())) {
            clusters.target(city, member, estate.clock().now());
        }
        if (estate.observation().certainlyReadOnly()) {
            clusters.releaseLeaseFor(city, member);
        }
        return done(() -> clusters.change(city, cluster, new ClusterChange.Promote()));
    }

    /** CloudNativePG knows nothing of the permit. If it has chosen another instance, it would wait for that one for ever. */
    private Optional<String> retarget(EstateState estate, ClusterState cluster, String member) {
        if (cluster.replica() || cluster.suspended()) {
            return Optional.empty();
        }
        if (member.equals(cluster.targetPrimary())) {
            return awaitsLease(estate, member)
                    ? done(() -> clusters.releaseLeaseFor(estate.local(), member))
                    : Optional.empty();
        }
        clusters.target(estate.local(), member, estate.clock().now());
        if (estate.observation().certainlyReadOnly()) {
            clusters.releaseLeaseFor(estate.local(), member);
        }
        return done(() -> clusters.change(estate.local(), cluster, new ClusterChange.Pause()));
    }

    /** An old primary that was killed has not released the Lease. */
    private static boolean awaitsLease(EstateState estate, String member) {
        return estate.observation().members().stream()
                .allMatch(one -> one.name().equals(member) ? one.promoting() : one.certainlyReadOnly());
    }

    /** The one instance that may be primary; empty where any may. */
    private static Optional<String> onlyPermitted(EstateState estate) {
        return estate.observation() instanceof Observation.Observed seen
                ? estate.permitSight().onlyLeader(seen.at())
                : Optional.empty();
    }

    /** If the promotion doesn't come, CloudNativePG must be able to choose another instance, unless no other may be primary. */
    private Optional<String> resume(EstateState estate, ClusterState cluster) {
        boolean over = estate.observation() instanceof Observation.Observed seen
                && (seen.running(Member.Role.PRIMARY).isPresent()
                        || onlyPermitted(estate).isEmpty()
                                && seen.primaryMissingFor()
                                                .compareTo(
                                                        estate.estate().engine().promotionTimeout())
                                        > 0);
        if (over && cluster.promoting()) {
            clusters.change(estate.local(), cluster, new ClusterChange.Resume());
        }
        return Optional.empty();
    }

    private Optional<String> follow(LocalCity city, ClusterState cluster, Estate.Upstream upstream) {
        Optional<ClusterState.External> entry = cluster.at(upstream);
        return entry.isEmpty()
                ? missing(cluster, upstream)
                : done(() -> clusters.change(
                        city, cluster, new ClusterChange.Follow(entry.get().name())));
    }

    private Optional<String> disconnect(EstateState estate, ClusterState cluster) {
        Optional<ClusterState.External> entry = cluster.at(Estate.Upstream.NOWHERE);
        if (entry.isEmpty()) {
            return missing(cluster, Estate.Upstream.NOWHERE);
        }
        if (!cluster.disconnected() || cluster.disconnectMarker().isEmpty()) {
            String marker = Long.toString(estate.clock().now().toEpochMilli());
            clusters.change(
                    estate.local(),
                    cluster,
                    new ClusterChange.Disconnect(entry.get().name(), marker));
            estate.replication().silenced();
        }
        return Optional.empty();
    }

    /** A WAL receiver that doesn't run proves nothing alone: PostgreSQL starts it again every few seconds. */
    private Optional<String> awaitReceiverStopped(EstateState estate, ClusterState cluster) {
        String leader = cluster.targetPrimary();
        boolean stopped = cluster.disconnected()
                && await(
                        estate,
                        leader,
                        false,
                        status -> status.running()
                                .flatMap(DatabaseStatus::standby)
                                .filter(standby -> !standby.receiverRuns()
                                        && standby.disconnectMarker().isPresent())
                                .filter(standby -> standby.disconnectMarker().equals(cluster.disconnectMarker()))
                                .isPresent());
        return stopped
                ? done(() -> estate.replication().receiverStopped(leader))
                : Optional.of("the designated primary hasn't shown yet that it receives nothing");
    }

    private boolean await(EstateState estate, String member, boolean recheck, Predicate<AgentStatus> wanted) {
        Optional<Pod> pod = instances.pod(estate.local(), member);
        try {
            for (int tried = 0; pod.isPresent() && tried < TRIES; tried++) {
                if (wanted.test(instances.status(pod.get(), recheck))) {
                    return true;
                }
                estate.clock().sleep(BETWEEN_TRIES);
            }
            return false;
        } catch (IOException _) {
            return false; // the poll reports why it is silent
        }
    }

    private void deletePods(LocalCity city, List<String> names, Instant startedBefore) {
        names.stream()
                .flatMap(name -> instances.pod(city, name).stream())
                .filter(pod -> Containers.notBefore(pod).isBefore(startedBefore))
                .forEach(pod -> instances.delete(pod, Duration.ofSeconds(1)));
    }

    private Optional<String> with(LocalCity city, Function<ClusterState, Optional<String>> act) {
        return clusters.read(city).map(act).orElseGet(() -> Optional.of("there is no Cluster " + city.scope()));
    }

    private static Optional<String> missing(ClusterState cluster, Estate.Upstream address) {
        return Optional.of(
                "the Cluster %s has no external cluster with host %s and port %d: add one to spec.externalClusters"
                        .formatted(cluster.name(), address.host(), address.port()));
    }

    private static Optional<String> done(Runnable act) {
        act.run();
        return Optional.empty();
    }
}
