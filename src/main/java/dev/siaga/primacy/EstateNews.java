package dev.siaga.primacy;

import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateRegistry;
import dev.siaga.estate.EstateState;
import dev.siaga.incident.mirror.IncidentsElsewhere;
import dev.siaga.operator.Lead;
import dev.siaga.rules.failover.FailoverDecider;
import dev.siaga.rules.failover.level.AlertLevel;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.PrimaryChange;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.report.AvailabilityCheck;
import dev.siaga.rules.failover.report.NextPrimary;
import dev.siaga.rules.failover.report.Readers;
import dev.siaga.rules.traffic.CityTraffic;
import dev.siaga.rules.traffic.NamePlan;
import dev.siaga.rules.words.Availability;
import dev.siaga.rules.words.City;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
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

            boolean awaitsAnother,
            boolean awaitsLook,
            AlertLevel readiness,
            Availability.Writes accepted,
            IncidentsElsewhere incidents,
            List<Object> members,
            List<String> readers,
            Optional<Observation.Writes> writes,
            Optional<Quorum.Holder> holder,
            Map<City, Heartbeat.Role> roles,
            Optional<String> unsound,
            Optional<PrimaryChange> move,
            Map<City, CityTraffic> traffic) {

        static Seen of(EstateState estate, Snapshot s, FailoverDecision decision) {
            Optional<Quorum.Reachable> quorum =
                    s.quorum() instanceof Quorum.Reachable q ? Optional.of(q) : Optional.empty();
            return new Seen(
                    s.estate(),
                    decision.action(),
                    decision.reason(),
                    NextPrimary.awaited(s, decision),
                    !decision.settled() && estate.members().onlyGlanced(),
                    AlertLevel.of(s),
                    AvailabilityCheck.writes(s),
                    IncidentsElsewhere.of(estate),
                    s.observation().members().stream().map(Seen::stands).toList(),
                    Readers.own(s).stream().map(Member::name).toList(),
                    s.observation().settings().map(Observation.Settings::writes),
                    quorum.flatMap(Quorum.Reachable::holder),
                    quorum.map(q -> q.heartbeats().values().stream()
                                    .collect(Collectors.toMap(Heartbeat::city, Heartbeat::role)))
                            .orElse(Map.of()),
                    s.ineligibleReason(),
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

    private final EstateRegistry estates;
    private final Lead lead;
    private final PrimacyMetrics metrics;
    private final SimpleInboundEventSource<FailoverPolicy> events = new SimpleInboundEventSource<>("news");
    private final Map<EstateKey, Seen> seen = new ConcurrentHashMap<>();

    private boolean all;

    EstateNews(EstateRegistry estates, Lead lead, PrimacyMetrics metrics) {
        this.estates = estates;
        this.lead = lead;
        this.metrics = metrics;
    }

    /** Told after each look at a city: where a step may come any moment, nobody waits for the next turn of {@link #look()}. */
    void looked(EstateState estate) {
        if (estate.members().presses() && lead.held() && events.isRunning()) {
            look(estate);
        }
    }

    EventSource<?, FailoverPolicy> events() {
        return events;
    }

    /** Estates in which nothing is under way are compared only every other time. */
    void look() {
        if (lead.held() && events.isRunning()) {
            all = !all;
            estates.all().stream()
                    .filter(estate -> all || estate.members().presses())
                    .forEach(this::look);
            seen.keySet().removeIf(key -> estates.find(key).isEmpty());
        }
    }

    private void look(EstateState estate) {
        if (isNew(estate)) {

            events.propagateEvent(
                    new ResourceID(estate.key().policy(), estate.key().namespace()));
        }
    }

    /** Whether anything has changed since the last call. */
    boolean isNew(EstateState estate) {
        Snapshot now = estate.snapshot(estate.clock().now());
        metrics.see(estate, now);
        Seen found = Seen.of(estate, now, FailoverDecider.decide(now));
        return !found.equals(seen.put(estate.key(), found));
    }
}
