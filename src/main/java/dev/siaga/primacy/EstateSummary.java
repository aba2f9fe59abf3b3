package dev.siaga.primacy;

import dev.siaga.estate.EstateView;
import dev.siaga.incident.mirror.IncidentsElsewhere;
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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** What of an estate calls for a reconciliation when it changes. WAL positions and times change always, and are left out. */
record EstateSummary(
        Estate manifests,
        String action,
        Reason reason,
        boolean awaitsOtherCity,
        boolean needsFullPoll,
        AlertLevel level,
        Availability.Writes accepted,
        IncidentsElsewhere incidents,
        List<Object> members,
        List<String> readers,
        Optional<Observation.Writes> writes,
        Optional<Quorum.Holder> holder,
        Map<City, Heartbeat.Role> roles,
        Optional<String> ineligibleReason,
        Optional<PrimaryChange> lastChange,
        Map<City, CityTraffic> traffic) {

    private record RunningAs(String name, String address, Member.Role role) {}

    static EstateSummary of(EstateView estate, Snapshot s, FailoverDecision decision, boolean needsFullPoll) {
        Optional<Quorum.Reachable> quorum =
                s.quorum() instanceof Quorum.Reachable q ? Optional.of(q) : Optional.empty();
        return new EstateSummary(
                s.estate(),
                decision.action(),
                decision.reason(),
                NextPrimary.awaited(s, decision),
                needsFullPoll,
                AlertLevel.of(s),
                AvailabilityCheck.writes(s),
                IncidentsElsewhere.of(estate),
                s.observation().members().stream()
                        .map(EstateSummary::withoutPosition)
                        .toList(),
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

    private static Object withoutPosition(Member member) {
        return member instanceof Member.Running running
                ? new RunningAs(running.name(), running.address(), running.role())
                : member;
    }
}
