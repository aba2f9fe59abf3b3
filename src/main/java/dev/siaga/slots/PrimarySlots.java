package dev.siaga.slots;

import dev.siaga.adapter.agent.AgentClient;
import dev.siaga.estate.EstateView;
import dev.siaga.estate.QuorumReading;
import dev.siaga.quorum.SlotRecords;
import dev.siaga.rules.failover.model.LogicalSlots;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.TimelineHistory;
import dev.siaga.rules.failover.slots.AwaitedStandbys;
import dev.siaga.rules.failover.slots.SlotReport;
import dev.siaga.rules.failover.slots.SlotSettings;
import dev.siaga.rules.failover.slots.SlotSurvival;
import dev.siaga.rules.words.City;
import dev.siaga.rules.words.SlotCopies;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/** Records the logical slots of this city's primary, and keeps their consumers behind the standbys. One thread uses it. */
final class PrimarySlots {
    private static final Logger LOG = Logger.getLogger(PrimarySlots.class);

    private final EstateView estate;
    private final AgentClient agents;
    private final SlotRecords records;
    private AwaitedStandbys standbys = new AwaitedStandbys();

    PrimarySlots(EstateView estate, AgentClient agents, SlotRecords records) {
        this.estate = estate;
        this.agents = agents;
        this.records = records;
    }

    void poll(Pod pod, long epoch) throws IOException {
        QuorumReading reading = estate.reading();
        LogicalSlots read = reading.slots();
        SlotReport report = agents.slots(pod);
        if (!report.primary()) {
            return;
        }
        String name = pod.getMetadata().getName();
        Instant now = estate.clock().now();
        // Nobody has kept the record while Siaga didn't manage the estate.
        LogicalSlots before = reading.moves().stream().anyMatch(move -> move.adoption() && move.epoch() > read.epoch())
                ? LogicalSlots.NONE
                : read;
        List<LogicalSlots.Lost> lost = new ArrayList<>(before.lost());
        lost.removeIf(old -> !SlotSurvival.isNews(old, now));
        boolean same = before.isOf(name, report.timeline());
        if (!same) {
            standbys = new AwaitedStandbys();
            report = withoutUnsafeCopies(pod, report, before);
            lost.addAll(SlotSurvival.lostWith(report, isHere(estate, before.primary()), before, epoch, now));
        }
        AwaitedStandbys.Plan plan = plan(report, same ? before.awaited() : Map.of(), now);
        var next = new LogicalSlots(epoch, name, report.timeline(), plan.awaited(), slots(report, plan, reading), lost);
        if (next.slots().isEmpty() && read.equals(LogicalSlots.NONE)) {
            return;
        }
        boolean newSettings = !plan.settings().equals(report.settings());
        // New settings need a write in any case, which proves that the reading isn't old.
        if ((newSettings || !next.equals(read)) && records.replace(estate, read, next) && newSettings) {
            agents.set(pod, plan.settings());
        }
    }

    private SlotReport withoutUnsafeCopies(Pod pod, SlotReport report, LogicalSlots before) throws IOException {
        // Copies that Siaga hasn't asked for are their owner's.
        boolean ours = before.anyToCopy()
                || !before.slots().isEmpty() && report.settings().mode() != SlotSettings.Mode.NONE;
        if (!ours || report.validCopies().isEmpty()) {
            return report;
        }
        String name = pod.getMetadata().getName();
        long parent = agents.database(pod)
                .beginning()
                .map(TimelineHistory.Beginning::parent)
                .orElse(0L);
        if (before.continueOn(name, parent)) {
            return report;
        }
        LOG.warnf(
                "estate=%s dropping the logical slots %s of %s: their consumers may have read WAL that it lacks",
                estate.key(), report.validCopies(), name);
        agents.dropCopiedSlots(pod);
        return agents.slots(pod);
    }

    private AwaitedStandbys.Plan plan(SlotReport report, Map<String, String> recorded, Instant now) {
        if (report.logical().stream().noneMatch(slot -> obstacle(slot, report).isEmpty())) {
            return new AwaitedStandbys.Plan(Map.of(), SlotSettings.of(SlotSettings.Mode.NONE));
        }
        return standbys.next(report, Set.copyOf(members()), recorded, now);
    }

    private List<LogicalSlots.Slot> slots(SlotReport report, AwaitedStandbys.Plan plan, QuorumReading reading) {
        Map<City, SlotCopies> copies = new HashMap<>();
        reading.findings().forEach((city, found) -> found.slotCopies().ifPresent(some -> copies.put(city, some)));
        // Otherwise each commit of an idle database would change the record twice.
        boolean asked = estate.estate().switchover().isPresent();
        return report.logical().stream()
                .map(slot -> {
                    Optional<String> obstacle = obstacle(slot, report);
                    return new LogicalSlots.Slot(
                            slot.name(),
                            slot.database(),
                            obstacle,
                            obstacle.isPresent()
                                    ? List.of()
                                    : SlotSurvival.cities(
                                            slot.name(), plan.awaited().keySet(), copies),
                            asked && slot.confirmed().compareTo(report.position()) >= 0);
                })
                .toList();
    }

    private Optional<String> obstacle(SlotReport.Logical slot, SlotReport report) {
        // A replica cluster streams without a slot, and PostgreSQL copies none then.
        Optional<String> ofEstate = estate.local().cloudNativePg()
                ? Optional.of("with CloudNativePG, no slot is copied to another city")
                : SlotSurvival.sharedName(members());
        return SlotSurvival.obstacle(slot, report, ofEstate);
    }

    /** This city's, and the leaders of the others. */
    private List<String> members() {
        return Stream.concat(
                        estate.observation().members().stream()
                                .map(Member::name)
                                .distinct(),
                        estate.reading().beacons().values().stream()
                                .filter(heartbeat -> !heartbeat.city().equals(estate.self()))
                                .flatMap(heartbeat -> heartbeat.leader().stream()))
                .toList();
    }

    static boolean isHere(EstateView estate, String member) {
        return estate.observation().members().stream()
                .anyMatch(own -> own.name().equals(member));
    }
}
