package dev.siaga.simulation;

import dev.siaga.adapter.agent.AgentClient;
import dev.siaga.adapter.agent.AgentStatus;
import dev.siaga.adapter.cloudnativepg.ClusterChange;
import dev.siaga.adapter.cloudnativepg.ClusterState;
import dev.siaga.city.NoNodes;
import dev.siaga.city.PodSelection;
import dev.siaga.city.VanishedPods;
import dev.siaga.cloudnativepg.CloudNativePgEngine;
import dev.siaga.cloudnativepg.ClusterCloning;
import dev.siaga.cloudnativepg.ClusterPoller;
import dev.siaga.cloudnativepg.ClusterRewinds;
import dev.siaga.cloudnativepg.Clusters;
import dev.siaga.cloudnativepg.Instances;
import dev.siaga.engine.Engine;
import dev.siaga.engine.GuardReports;
import dev.siaga.engine.LostLists;
import dev.siaga.engine.SwitchoverCheckpoint;
import dev.siaga.engine.WaitingCommits;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.LocalCity;
import dev.siaga.rules.failover.model.Discard;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Storage;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The product's engine for CloudNativePG. What it asks of Kubernetes and of the agents, the simulated city answers. */
final class ClusterPorts {
    static final LocalCity CITY =
            LocalCity.ofCloudNativePg("orders", "orders-db", new LocalCity.Placing("", 1, false), Optional.empty());
    private static final String NOWHERE = "nowhere";
    private static final int WEBHOOK_FAILED = 500;
    private static final int REFUSED = 422;

    private ClusterPorts() {}

    static Engine engine(SimCity city, InlineThreads threads, VanishedPods vanished) {
        var clusters = new SimClusters(city);
        var instances = new SimInstances(city, threads, vanished);
        var poller = new ClusterPoller(clusters, instances, new NoNodes(), threads);
        var cloning = new SimCloning(city);
        var agents = new AgentPort(city);
        return new CloudNativePgEngine(
                clusters,
                instances,
                poller,
                cloning,
                // The simulated instances report no copies.
                new ClusterRewinds(
                        clusters, instances, poller, cloning, agents, new GuardReports(null), new LostLists(null)),
                new SwitchoverCheckpoint(agents, threads),
                new WaitingCommits(agents));
    }

    private static ClusterOperator operator(SimCity city) {
        return city.cloudNativePg.orElseThrow();
    }

    /** A change of the Cluster's spec or annotations passes the webhook first. */
    private static void patch(SimCity city, Runnable change) {
        city.kube.operators(() -> {
            if (!operator(city).runs()) {
                throw new KubernetesClientException("failed calling webhook", WEBHOOK_FAILED, null);
            }
            change.run();
            return true;
        });
    }

    private static boolean withoutData(SimCity city) {
        return city.members.stream().allMatch(member -> member.database.log == null);
    }

    private static final class SimClusters extends Clusters {
        private final SimCity city;
        private final List<ClusterState.External> externals = new ArrayList<>();

        SimClusters(SimCity city) {
            super(null);
            this.city = city;
            city.estate.names.forEach(name -> externals.add(new ClusterState.External(
                    name.name(), Optional.of(new Estate.Upstream(PatroniPort.host(name.name()), 5432)), false, false)));
            externals.add(new ClusterState.External(NOWHERE, Optional.of(Estate.Upstream.NOWHERE), false, false));
        }

        @Override
        public Optional<ClusterState> read(LocalCity local) {
            return Optional.of(city.kube.operators(() -> {
                Config config = city.kube.config;
                ClusterOperator operator = operator(city);
                Optional<String> source = config.standby()
                        ? Optional.of(
                                config.follows() == Config.NOBODY
                                        ? NOWHERE
                                        : externals.get(config.follows()).name())
                        : Optional.empty();
                return new ClusterState(
                        local.scope(),
                        city.name,
                        source,
                        externals,
                        operator.target,
                        Set.of(),
                        withoutData(city) && city.kube.initialized && !operator.cloning,
                        false,
                        false,
                        true,
                        false,
                        new Observation.SyncStandbyNames(
                                config.awaited(), config.awaited().isPresent(), false, Optional.empty()),
                        operator.marker,
                        operator.promoting);
            }));
        }

        @Override
        public void change(LocalCity local, ClusterState cluster, ClusterChange change) {
            patch(city, () -> {
                Config config = city.kube.config;
                ClusterOperator operator = operator(city);
                Config next = switch (change) {
                    case ClusterChange.Promote _ -> config.following(-1);
                    case ClusterChange.Pause _, ClusterChange.Resume _ -> config;
                    case ClusterChange.Follow(String entry) ->
                        config.following(city.estate.cityAt(PatroniPort.host(entry)));
                    case ClusterChange.Disconnect _ -> config.following(Config.NOBODY);
                    case ClusterChange.SyncStandbys(var names) -> config.awaiting(names);
                };
                if (operator.demoting && !next.standby() || city.kube.configure(next) != SimKube.Written.DONE) {
                    throw new KubernetesClientException("refused", REFUSED, null);
                }
                city.estate.world.trace(() -> city.name + " PATCH " + change);
                operator.promoting =
                        change instanceof ClusterChange.Pause || operator.promoting && !cluster.promoting();
                if (change instanceof ClusterChange.Promote) {
                    operator.promoted();
                } else if (change instanceof ClusterChange.Disconnect disconnect) {
                    operator.marker = Optional.of(disconnect.marker());
                }
            });
        }

        @Override
        public void tryChange(LocalCity local) {
            patch(city, () -> {});
        }

        @Override
        public void target(LocalCity local, String instance, Instant now) {
            city.kube.operators(() -> {
                operator(city).target(instance);
                return true;
            });
        }

        @Override
        public void releaseLeaseFor(LocalCity local, String instance) {
            SimKube.Lock read = city.kube.operators(city.kube::lock);
            if (!read.leader().isEmpty() && !read.leader().equals(instance)) {
                city.kube.operators(() -> city.kube.write(new SimKube.Lock("", read.renewTime(), 0), read.version()));
            }
        }
    }

    private static final class SimInstances extends Instances {
        private final SimCity city;
        private final InlineThreads threads;
        private final VanishedPods vanished;

        SimInstances(SimCity city, InlineThreads threads, VanishedPods vanished) {
            super(null, null, null);
            this.city = city;
            this.threads = threads;
            this.vanished = vanished;
        }

        /** Nobody makes the Pod of a deleted instance again until the Cluster is told to bootstrap. */
        @Override
        public Optional<List<Pod>> pods(LocalCity local) {
            boolean none = operator(city).cloning || withoutData(city) && city.kube.initialized;
            return Optional.of(city.members.stream()
                    .filter(member -> !member.vanished() && !(none && member.database.log == null))
                    .map(Member::pod)
                    .toList());
        }

        @Override
        public List<dev.siaga.rules.failover.model.Member> vanished(LocalCity local) {
            return vanished.lately(new PodSelection(local.namespace(), selector(local)));
        }

        @Override
        public AgentStatus status(Pod pod, boolean recheck) throws IOException {
            SimAgent agent = city.named(pod.getMetadata().getName())
                    .flatMap(member -> member.agent)
                    .orElseThrow();
            if (!agent.serving() || city.blind > 0) {
                threads.takes(AgentClient.TIMEOUT.toNanos());
                throw new IOException("no answer");
            }
            threads.takes(city.estate.world.between(World.MS, 10 * World.MS));
            return agent.status(recheck);
        }

        @Override
        public void delete(Pod pod, Duration grace) {
            city.kube.operators(() -> {
                city.named(pod.getMetadata().getName())
                        .filter(member -> member.pod()
                                .getMetadata()
                                .getUid()
                                .equals(pod.getMetadata().getUid()))
                        .ifPresent(Member::expel);
                return true;
            });
        }
    }

    private static final class SimCloning extends ClusterCloning {
        private final SimCity city;

        SimCloning(SimCity city) {
            super(null, null, null);
            this.city = city;
        }

        @Override
        public Storage.Inspection inspect(EstateState estate, Discard discard, boolean make) {
            return city.kube.operators(() -> city.storage.inspect(discard, make));
        }

        @Override
        public Optional<String> archiveGap(LocalCity local) {
            return Optional.empty();
        }

        @Override
        public void deleteInstance(LocalCity local, String name) {
            city.kube.operators(() -> {
                city.named(name).ifPresent(city.storage::deleteClaim);
                return true;
            });
        }

        @Override
        public Optional<String> deleteAll(LocalCity local, Instant olderThan) {
            List<Member> old = city.kube.operators(() -> city.storage.olderThan(olderThan));
            if (old.isEmpty()) {
                return Optional.empty();
            }
            if (!operator(city).cloning) {
                patch(city, () -> operator(city).cloning = true);
            }
            city.kube.operators(() -> {
                city.storage.olderThan(olderThan).forEach(city.storage::deleteClaim);
                return true;
            });
            return Optional.of("waiting for the instances to go");
        }

        @Override
        public Optional<String> bootstrap(LocalCity local) {
            if (city.kube.operators(() -> withoutData(city))) {
                patch(city, () -> {
                    ClusterOperator operator = operator(city);
                    city.kube.initialized = false;
                    operator.demoting = false;
                    operator.demoted = false;
                    operator.cloning = false;
                    operator.current = city.members.getFirst().name;
                    operator.target(operator.current);
                });
            } else if (operator(city).cloning) {
                patch(city, () -> operator(city).cloning = false);
            }
            return Optional.empty();
        }
    }
}
