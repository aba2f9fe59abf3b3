package dev.siaga.primacy;

import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.estate.Crowd;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateRegistry;
import dev.siaga.estate.EstateRuntime;
import dev.siaga.estate.Rush;
import dev.siaga.operator.Lead;
import dev.siaga.rules.failover.AtRest;
import dev.siaga.rules.failover.Beacon;
import dev.siaga.rules.failover.Estate;
import dev.siaga.rules.failover.Evidence;
import dev.siaga.rules.failover.FailoverDecider;
import dev.siaga.rules.failover.FailoverDecision;
import dev.siaga.rules.failover.Member;
import dev.siaga.rules.failover.Move;
import dev.siaga.rules.failover.NextPrimary;
import dev.siaga.rules.failover.Quorum;
import dev.siaga.rules.failover.Readers;
import dev.siaga.rules.failover.Readiness;
import dev.siaga.rules.failover.Reason;
import dev.siaga.rules.failover.Snapshot;
import dev.siaga.rules.traffic.CityTraffic;
import dev.siaga.rules.traffic.NamePlan;
import dev.siaga.rules.words.City;
import dev.siaga.rules.words.Longer;
import dev.siaga.rules.words.Shorter;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Has the reconciler see to a policy as soon as it would decide or tell anything else than last time. So one where nothing happens rests for seconds: each of its
 * turns copies the policy and makes its status, which costs more than all else that an estate needs.
 */
@Singleton
class EstateNews {
    /** Where a member runs and as what, but not how far it is. */
    private record Stands(String name, String address, Member.Role role) {}

    private record Seen(
            Estate manifests,
            String action,
            Reason reason,
            boolean rushes,
            boolean awaitsAnother,
            boolean awaitsLook,
            Readiness readiness,
            List<Object> members,
            List<String> readers,
            Optional<Evidence.Writes> writes,
            Optional<Quorum.Holder> holder,
            Map<City, Beacon.Role> roles,
            Optional<String> unsound,
            Optional<Move> move,
            Map<City, CityTraffic> traffic) {

        static Seen of(EstateRuntime estate, Snapshot s, FailoverDecision decision) {
            Optional<Quorum.Reachable> quorum =
                    s.quorum() instanceof Quorum.Reachable q ? Optional.of(q) : Optional.empty();
            return new Seen(
                    s.estate(),
                    decision.action(),
                    decision.reason(),
                    Rush.counts(decision, s.evidence()),
                    NextPrimary.awaited(s, decision),
                    !decision.settled() && estate.looks().onlyGlanced(),
                    Readiness.of(s),
                    s.evidence().members().stream().map(Seen::stands).toList(),
                    Readers.own(s).stream().map(Member::name).toList(),
                    s.evidence().settings().map(Evidence.Settings::writes),
                    quorum.flatMap(Quorum.Reachable::holder),
                    quorum.map(q -> q.beacons().values().stream().collect(Collectors.toMap(Beacon::city, Beacon::role)))
                            .orElse(Map.of()),
                    s.unsound(),
                    estate.reading().moves().stream().findFirst(),
                    estate.plan().names().equals(NamePlan.NONE)
                            ? Map.of()
                            : estate.reading().traffic());
        }

        private static Object stands(Member member) {
            return member instanceof Member.Running running
                    ? new Stands(running.name(), running.address(), running.role())
                    : member;
        }
    }

    private static final int FEW = 10;
    private static final Duration JUDGED_AT_REST = Duration.ofSeconds(2);
    /** Between two turns that no news calls for, of whichever estates. */
    private static final Duration APART = Duration.ofMillis(30);

    private final EstateRegistry estates;
    private final Lead lead;
    private final PrimacyMetrics metrics;
    private final Rush rush;
    private final SimpleInboundEventSource<FailoverPolicy> events = new SimpleInboundEventSource<>("news");
    private final Map<EstateKey, Seen> seen = new ConcurrentHashMap<>();
    /** When those that rest or wait among many were judged last. */
    private final Map<EstateKey, Long> judgedAt = new ConcurrentHashMap<>();

    private boolean all;
    private volatile Crowd crowd = new Crowd(0);
    private volatile long busy;
    private volatile Consumer<EstateRuntime> atOnce = _ -> {};

    EstateNews(EstateRegistry estates, Lead lead, PrimacyMetrics metrics, Rush rush) {
        this.estates = estates;
        this.lead = lead;
        this.metrics = metrics;
        this.rush = rush;
    }

    /** @param atOnce is told of each estate with news, before its turn comes. It must not wait */
    EventSource<?, FailoverPolicy> events(Consumer<EstateRuntime> atOnce) {
        this.atOnce = atOnce;
        return events;
    }

    /**
     * When a turn comes that is wanted after this time. If many estates all asked whether something has happened, none
     * would have the time to act: they are told.
     */
    Duration noSoonerThan(Duration wanted) {
        return busy <= 1 ? wanted : Longer.of(wanted, Shorter.of(APART.multipliedBy(busy), Step.AT_REST));
    }

    /** Told after each look at a city: where a step may come any moment, nobody waits for the next turn of {@link #look()}. */
    void looked(EstateRuntime estate) {
        if (estate.looks().presses() && lead.held() && events.isRunning()) {
            look(estate);
        }
    }

    /** Every other time only where a step may come any moment, unless that is so in many estates: then it would delay them all. */
    void look() {
        if (lead.held() && events.isRunning()) {
            all = !all;
            crowd = estates.crowd();
            busy = estates.all().stream()
                    .filter(estate -> estate.looks().presses() || estate.looks().awaitsAnother())
                    .count();
            (all ? estates.all() : pressing()).forEach(this::look);
            rush.seen(crowd, seen.values().stream().filter(Seen::rushes).count());
            if (seen.keySet().removeIf(key -> estates.find(key).isEmpty())) {
                judgedAt.keySet().retainAll(seen.keySet());
            }
        }
    }

    private List<EstateRuntime> pressing() {
        List<EstateRuntime> pressing = estates.all().stream()
                .filter(estate -> estate.looks().presses())
                .toList();
        return pressing.size() <= FEW ? pressing : List.of();
    }

    private void look(EstateRuntime estate) {
        if (isNew(estate)) {
            atOnce.accept(estate);
            events.propagateEvent(
                    new ResourceID(estate.key().policy(), estate.key().namespace()));
        }
    }

    /** What ends an estate's rest shows at once. Its other news, such as of another city's members, can wait a moment. */
    private boolean restsAmongMany(EstateRuntime estate, Snapshot now) {
        if (!crowd.many() || !AtRest.holds(now) || !estate.plan().names().equals(NamePlan.NONE)) {
            judgedAt.remove(estate.key());
            return false;
        }
        return judgedLately(estate);
    }

    /** One that waits to be taken up has no permit to lose, and hundreds of them would cost others theirs. */
    private boolean waitsAmongMany(EstateRuntime estate) {
        return estate.looks().inLine() && crowd.putsBehind(estate);
    }

    /** If not, it is judged now. */
    private boolean judgedLately(EstateRuntime estate) {
        long time = estate.clock().nanoTime();
        Long last = judgedAt.get(estate.key());
        if (last != null && time - last < JUDGED_AT_REST.toNanos()) {
            return true;
        }
        judgedAt.put(estate.key(), time);
        return false;
    }

    /** Whether anything is otherwise than at the last call. */
    boolean isNew(EstateRuntime estate) {
        boolean waits = waitsAmongMany(estate);
        if (waits && judgedLately(estate)) {
            return false;
        }
        Snapshot now = estate.snapshot(estate.clock().now());
        if (!waits && restsAmongMany(estate, now)) {
            return false;
        }
        metrics.see(estate, now);
        FailoverDecision decision = FailoverDecider.decide(now);
        if (crowd.sitsOut(now.quorum(), decision)) {
            return false;
        }
        Seen found = Seen.of(estate, now, decision);
        return !found.equals(seen.put(estate.key(), found));
    }
}
