package dev.siaga.cloudnativepg;

import dev.siaga.adapter.cloudnativepg.ClusterState;
import dev.siaga.engine.Engine;
import dev.siaga.engine.Order;
import dev.siaga.engine.SwitchoverCheckpoint;
import dev.siaga.engine.WaitingCommits;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.EstateTimer;
import dev.siaga.estate.LocalCity;
import dev.siaga.estate.TrafficPlan.Check;
import dev.siaga.rules.failover.model.Discard;
import dev.siaga.rules.failover.model.Divergence;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Storage;
import dev.siaga.rules.failover.model.TimelineHistory;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.smallrye.common.annotation.Identifier;
import jakarta.inject.Singleton;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** CloudNativePG, with Siaga's fencing agent in the Pod of each instance. */
@Singleton
@Identifier("cloudnativepg")
public class CloudNativePgEngine implements Engine {
    private static final Duration READ_ARCHIVE_EVERY = Duration.ofMinutes(1);

    private final Clusters clusters;
    private final Instances instances;
    private final ClusterPoller poller;
    private final ClusterCloning cloning;
    private final ClusterRewinds rewinds;
    private final ClusterOrders orders;
    private final List<Check> checks;
    private final EstateTimer archive = new EstateTimer();

    public CloudNativePgEngine(
            Clusters clusters,
            Instances instances,
            ClusterPoller poller,
            ClusterCloning cloning,
            ClusterRewinds rewinds,
            SwitchoverCheckpoint checkpoint,
            WaitingCommits waiting) {
        this.clusters = clusters;
        this.instances = instances;
        this.poller = poller;
        this.cloning = cloning;
        this.rewinds = rewinds;
        var check = new ChangeCheck(clusters);
        this.orders = new ClusterOrders(clusters, instances, poller, cloning, rewinds, check, checkpoint);
        this.checks = List.of(
                new Check("asking whether the Cluster can be changed", check::due, check::attempt),
                new Check("reading where the Cluster archives", archive::isDue, this::readArchive),
                waiting.check(instances::pods),
                new Check("fetching the lost transactions", rewinds::publishingDue, rewinds::publishLists));
    }

    private void readArchive(EstateState estate) {
        archive.dueIn(estate, READ_ARCHIVE_EVERY);
        try {
            estate.health().storage().archiveGap(cloning.archiveGap(estate.local()));
        } catch (KubernetesClientException _) {
            // ChangeCheck reports why the Cluster can't be read.
        }
    }

    @Override
    public void poll(EstateState estate) {
        poller.poll(estate);
    }

    @Override
    public boolean leaderIsEnough(EstateState estate) {
        return false;
    }

    @Override
    public List<Check> checks() {
        return checks;
    }

    @Override
    public Optional<String> execute(EstateState estate, Order order) {
        return orders.execute(estate, order);
    }

    @Override
    public Optional<List<Pod>> pods(LocalCity city) {
        return instances.pods(city);
    }

    @Override
    public Map<String, String> selector(LocalCity city) {
        return Instances.selector(city);
    }

    @Override
    public boolean configuredAsStandby(LocalCity city) {
        return clusters.read(city).filter(ClusterState::replica).isPresent();
    }

    @Override
    public boolean configuredAsPrimary(LocalCity city) {
        return clusters.read(city).filter(cluster -> !cluster.replica()).isPresent();
    }

    @Override
    public Storage.Inspection inspect(EstateState estate, Discard discard, boolean copy) {
        return switch (discard.kind()) {
            case REWIND -> rewinds.inspect(estate, discard);
            case REWIND_WITHOUT_COPY -> rewinds.inspectWithoutCopy(estate, discard, copy);
            case DELETE_CLAIMS, REINITIALIZE -> cloning.inspect(estate, discard, copy);
        };
    }

    @Override
    public Optional<String> beginRewinds(EstateState estate, List<Member.Running> members) {
        return rewinds.begin(estate, members);
    }

    @Override
    public void readCopies(EstateState estate) {
        rewinds.readCopies(estate);
    }

    @Override
    public void expireCopies(EstateState estate) {
        rewinds.expireLists(estate);
        cloning.expireCopies(estate);
    }

    /** An old primary starts as a standby without writing anything, so its position is the exact end of its WAL. */
    @Override
    public Divergence refine(EstateState estate, Divergence shown) {
        return shown;
    }

    @Override
    public Optional<Divergence> divergenceAt(EstateState estate, TimelineHistory.Branch fork, Set<String> names) {
        return Optional.empty();
    }

    @Override
    public List<Certificate> certificates(LocalCity city) {
        return List.of();
    }
}
