package dev.siaga.slots;

import dev.siaga.adapter.agent.AgentClient;
import dev.siaga.engine.Engines;
import dev.siaga.estate.EstateRegistry;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.EstateTimer;
import dev.siaga.estate.EstateView;
import dev.siaga.estate.PerEstate;
import dev.siaga.operator.Lead;
import dev.siaga.operator.Scheduler;
import dev.siaga.operator.WorkQueue;
import dev.siaga.quorum.SlotRecords;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.LogicalSlots;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.slots.SlotReport;
import dev.siaga.rules.failover.slots.SlotSettings;
import dev.siaga.rules.words.SlotCopies;
import io.fabric8.kubernetes.api.model.Pod;
import io.quarkus.runtime.StartupEvent;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jboss.logging.Logger;

/** Polls the slots of each managed estate's members in the leading replica. No failover waits for it. */
@Singleton
class SlotPoller {
    private static final Logger LOG = Logger.getLogger(SlotPoller.class);
    private static final int AFTER_THE_ESTATES = 3000;
    private static final Duration WITH_SLOTS = Duration.ofSeconds(1);

    /** Only the primary is polled then, unless the estate has had a slot before. */
    private static final Duration WITHOUT_SLOTS = Duration.ofSeconds(5);

    private final EstateRegistry estates;
    private final Engines engines;
    private final AgentClient agents;
    private final Lead lead;
    private final Scheduler scheduler;
    private final EstateTimer timer = new EstateTimer();
    private final PerEstate<AtomicBoolean> underWay = new PerEstate<>(_ -> new AtomicBoolean());
    private final PerEstate<Map<String, String>> failures = new PerEstate<>(_ -> new HashMap<>());
    private final PerEstate<PrimarySlots> primaries;

    SlotPoller(
            EstateRegistry estates,
            Engines engines,
            AgentClient agents,
            SlotRecords records,
            Lead lead,
            Scheduler scheduler) {
        this.estates = estates;
        this.engines = engines;
        this.agents = agents;
        this.lead = lead;
        this.scheduler = scheduler;
        this.primaries = new PerEstate<>(estate -> new PrimarySlots(estate, agents, records));
    }

    void start(@Observes @Priority(AFTER_THE_ESTATES) StartupEvent started) {
        scheduler.every(
                "logical slots",
                WITH_SLOTS.dividedBy(2),
                WorkQueue.Priority.BACKGROUND,
                () -> estates.all().forEach(this::wake));
    }

    /** The agents are asked outside the queue, where a silent one delays no other estate. */
    private void wake(EstateState estate) {
        if (lead.held()
                && isManaged(estate)
                && timer.isDue(estate)
                && underWay.of(estate).compareAndSet(false, true)) {
            scheduler.threads().execute(() -> {
                try {
                    poll(estate);
                } finally {
                    timer.dueIn(estate, estate.reading().slots().slots().isEmpty() ? WITHOUT_SLOTS : WITH_SLOTS);
                    underWay.of(estate).set(false);
                }
            });
        }
    }

    private static boolean isManaged(EstateView estate) {
        return !estate.stopped() && !estate.estate().dryRun() && !(estate.permit() instanceof Permit.Absent);
    }

    private void poll(EstateState estate) {
        Optional<SlotCopies> ofLeader = Optional.empty();
        Map<String, String> failed = new HashMap<>();
        for (Pod pod : engines.of(estate).pods(estate.local()).orElse(List.of())) {
            String name = pod.getMetadata().getName();
            Optional<Member.Running> member = estate.observation().running(name).filter(_ -> AgentClient.hasAgent(pod));
            try {
                if (member.isPresent()) {
                    Set<String> copies = poll(estate, pod, member.get().role());
                    if (member.get().role() == Member.Role.STANDBY_LEADER && !copies.isEmpty()) {
                        ofLeader = Optional.of(new SlotCopies(name, copies));
                    }
                }
            } catch (IOException e) {
                failed.put(name, String.valueOf(e.getMessage()));
            }
        }
        estate.health().copiedSlots(ofLeader);
        tell(estate, failed);
    }

    /** Answers the copies that the member has. */
    private Set<String> poll(EstateState estate, Pod pod, Member.Role role) throws IOException {
        if (role == Member.Role.PRIMARY) {
            Optional<EpochRecord> held = estate.reading().heldBy(estate.self());
            if (held.isPresent()) {
                primaries.of(estate).poll(pod, held.get().epoch());
            }
            return Set.of();
        }
        LogicalSlots recorded = estate.reading().slots();
        // Until another primary is recorded, a demoted one may be promoted again, and needs its slots.
        if (recorded.equals(LogicalSlots.NONE)
                || estate.local().cloudNativePg()
                || recorded.primary().equals(pod.getMetadata().getName())) {
            return Set.of();
        }
        SlotReport report = agents.slots(pod);
        if (report.primary() || report.timeline() != recorded.timeline()) {
            return Set.of();
        }
        if (report.logical().stream().anyMatch(slot -> slot.failover() && !slot.synced())) {
            agents.dropStaleSlots(pod);
        }
        boolean cascading = role != Member.Role.STANDBY_LEADER && !PrimarySlots.isHere(estate, recorded.primary());
        SlotSettings wanted = SlotSettings.ofStandby(report, cascading, recorded);
        if (!wanted.equals(report.settings())) {
            agents.set(pod, wanted);
        }
        return report.validCopies();
    }

    private void tell(EstateView estate, Map<String, String> failed) {
        Map<String, String> told = failures.of(estate);
        told.keySet().retainAll(failed.keySet());
        failed.forEach((member, why) -> {
            if (!why.equals(told.put(member, why))
                    && !estate.reading().slots().slots().isEmpty()) {
                LOG.warnf(
                        "estate=%s the logical slots of %s aren't kept up to date: its agent: %s",
                        estate.key(), member, why);
            }
        });
    }
}
