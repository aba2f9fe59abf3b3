package dev.siaga.patroni;

import dev.siaga.adapter.patroni.PatroniAccess;
import dev.siaga.adapter.patroni.PatroniClient;
import dev.siaga.adapter.wire.Validity;
import dev.siaga.engine.Engine;
import dev.siaga.engine.GuardReports;
import dev.siaga.engine.Order;
import dev.siaga.engine.WaitingCommits;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.LocalCity;
import dev.siaga.estate.TrafficPlan.Check;
import dev.siaga.quorum.Moves;
import dev.siaga.rules.failover.model.Discard;
import dev.siaga.rules.failover.model.Divergence;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Storage;
import dev.siaga.rules.failover.model.TimelineHistory;
import dev.siaga.rules.watch.comparison.MemberFacts;
import io.fabric8.kubernetes.api.model.Pod;
import io.smallrye.common.annotation.Identifier;
import jakarta.inject.Singleton;
import java.security.cert.Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Patroni, whether it is installed by hand or by a PostgreSQL operator. */
@Singleton
@Identifier("patroni")
public class PatroniEngine implements Engine {
    public static final String POLLING_AGENTS = "polling the fencing agents";
    public static final String POLLING_PRIMARY = "polling the primary's agent";

    private final PatroniClient patroni;
    private final PatroniMembers members;
    private final PatroniAnnotations notes;
    private final PatroniPoller poller;
    private final StorageInspector inspector;
    private final PatroniOrders orders;
    private final GuardReports guards;
    private final List<Check> checks;

    public PatroniEngine(
            PatroniClient patroni,
            PatroniMembers members,
            PatroniAnnotations notes,
            PatroniPoller poller,
            StorageInspector inspector,
            PatroniOrders orders,
            Moves moves,
            WriteAccessCheck access,
            PrimaryPoll primary,
            LogicalConsumers consumers,
            AgentPoll agents,
            WaitingCommits waiting) {
        this.patroni = patroni;
        this.members = members;
        this.notes = notes;
        this.poller = poller;
        this.inspector = inspector;
        this.orders = orders;
        this.guards = new GuardReports(moves);
        this.checks = List.of(
                new Check("asking whether Patroni takes changes", access::due, access::attempt),
                orders.pausingRewinds(),
                waiting.check(city -> members.pods(city)),
                new Check(POLLING_PRIMARY, primary::due, primary::poll),
                new Check("looking for logical consumers", consumers::due, consumers::poll),
                new Check(POLLING_AGENTS, agents::due, agents::poll));
    }

    @Override
    public void poll(EstateState estate) {
        poller.poll(estate);
    }

    @Override
    public boolean leaderIsEnough(EstateState estate) {
        return poller.leaderIsEnough(estate);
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
        return members.pods(city);
    }

    @Override
    public Map<String, String> selector(LocalCity city) {
        return members.selector(city);
    }

    @Override
    public boolean configuredAsStandby(LocalCity city) {
        return notes.standBy(city);
    }

    @Override
    public boolean configuredAsPrimary(LocalCity city) {
        return notes.promotes(city);
    }

    @Override
    public Storage.Inspection inspect(EstateState estate, Discard discard, boolean copy) {
        return inspector.inspect(estate, discard, copy);
    }

    @Override
    public void readCopies(EstateState estate) {
        Map<String, Map<String, String>> reports = new TreeMap<>();
        members.pods(estate.local())
                .orElse(List.of())
                .forEach(pod -> reports.put(
                        pod.getMetadata().getName(), pod.getMetadata().getAnnotations()));
        guards.read(estate, reports);
    }

    @Override
    public void expireCopies(EstateState estate) {
        inspector.expire(estate);
    }

    @Override
    public Divergence refine(EstateState estate, Divergence shown) {
        return WalEndTags.exact(
                WalEndTags.byFencedPrimary(shown, members.pods(estate.local()).orElse(List.of())),
                estate.observation().furthest().map(Member.Running::name),
                WalEndTags.of(members, estate));
    }

    @Override
    public Optional<Divergence> divergenceAt(EstateState estate, TimelineHistory.Branch fork, Set<String> names) {
        var tags = WalEndTags.of(members, estate);
        return WalEndTags.byTags(
                fork,
                names.stream()
                        .map(name -> tags.getOrDefault(name, Optional.empty()))
                        .toList());
    }

    @Override
    public Optional<MemberFacts> facts(LocalCity city, Pod pod) {
        return members.member(city, pod).flatMap(patroni::facts);
    }

    /** A member is asked which one it shows: Patroni reads a renewed file only at a reload. */
    @Override
    public List<Certificate> certificates(LocalCity city) {
        List<Pod> pods =
                members.pods(city).filter(_ -> city.caSecret().isPresent()).orElse(List.of());
        Stream<Certificate> shown = pods.stream()
                .flatMap(pod -> members
                        .member(city, pod)
                        .flatMap(patroni::certificate)
                        .map(validity ->
                                new Certificate("patroni", pod.getMetadata().getName(), validity))
                        .stream());
        // All members are shown the same one.
        Optional<Certificate> own = pods.stream()
                .flatMap(pod -> members.member(city, pod).stream())
                .findFirst()
                .flatMap(any -> any.access().tls())
                .flatMap(PatroniAccess.Tls::client)
                .flatMap(client -> Validity.ofChain(client.certificate()))
                .map(validity -> new Certificate("patroni-client", "", validity));
        return Stream.concat(shown, own.stream()).toList();
    }
}
