package dev.siaga.primacy;

import dev.siaga.city.WayWatcher;
import dev.siaga.engine.Engine;
import dev.siaga.engine.Engines;
import dev.siaga.estate.EstateRegistry;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.PollSchedule;
import dev.siaga.fence.Guard;
import dev.siaga.fence.GuardWatch;
import dev.siaga.operator.Refusals;
import dev.siaga.operator.Scheduler;
import dev.siaga.operator.WorkQueue.Priority;
import dev.siaga.quorum.QuorumReader;
import dev.siaga.rules.failover.model.Permit;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.function.Consumer;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;

/**
 * The periodic tasks that feed the {@link FailoverLoop} and keep the permits alive. They run in every replica, and in the
 * simulation. A task that hangs delays no other task, and an estate that is slow delays no other estate.
 */
@Singleton
class FailoverTasks {
    private static final Logger LOG = Logger.getLogger(FailoverTasks.class);
    /** Also the shortest time between polls. Patroni answers them from the process that promotes, so more would delay that. */
    private static final Duration TICK = Duration.ofMillis(250);

    private static final Duration READ_EVERY = Duration.ofMillis(500);

    private final EstateRegistry estates;
    private final Engines engines;
    private final Engine.Check fenceCheck;
    private final WayWatcher peers;
    private final QuorumReader reader;
    private final RenewalRounds renewals;
    private final PermitRenewer renewer;
    private final ReconcileTrigger trigger;
    private final Scheduler scheduler;
    private final Refusals refusals;
    private final Duration pollInterval;

    FailoverTasks(
            EstateRegistry estates,
            Engines engines,
            Guard guard,
            WayWatcher peers,
            QuorumReader reader,
            RenewalRounds renewals,
            PermitRenewer renewer,
            ReconcileTrigger trigger,
            Scheduler scheduler,
            Refusals refusals,
            @ConfigProperty(name = "siaga.look-every", defaultValue = "0.9S") Duration pollInterval) {
        this.estates = estates;
        this.engines = engines;
        this.fenceCheck = new Engine.Check("checking the fence", guard::dueWithAll, guard::check);
        this.peers = peers;
        this.reader = reader;
        this.renewals = renewals;
        this.renewer = renewer;
        this.trigger = trigger;
        this.scheduler = scheduler;
        this.refusals = refusals;
        this.pollInterval = pollInterval;
    }

    void start(@Observes StartupEvent started, GuardWatch guardWatch) {
        if (scheduler.runsTasks()) {
            estates.start();
            guardWatch.start();
            schedule();
            LOG.infof("city=%s renewing permits", estates.self());
        }
    }

    void schedule() {
        scheduler.onOwnThread("polls", TICK, this::submitDueJobs);
        scheduler.onOwnThread("quorum-reader", READ_EVERY, reader::readAll);
        scheduler.onOwnThread("quorum-revision", TICK, reader::glimpse);
        scheduler.onOwnThread("renewals", TICK, () -> renewals.turn(estates.all()));
        scheduler.every("changes", TICK, Priority.URGENT, () -> trigger.tick(estates.all()));
    }

    private void submitDueJobs() {
        refusals.forgetOld();
        for (EstateState estate : estates.all()) {
            guarded(estate, "scheduling its polls", this::submitDueJobs);
        }
    }

    private void submitDueJobs(EstateState estate) {
        PollSchedule schedule = estate.schedule();
        if (schedule.isDue(pollInterval)) {
            if (schedule.canSkip(pollInterval) && engines.of(estate).leaderIsEnough(estate)) {
                schedule.skipped();
            } else {
                scheduler.submitIfIdle(priorityOfPoll(estate), this, estate.key(), () -> poll(estate));
            }
        }
        peers.look(estate);
        engines.of(estate).checks().forEach(check -> submitIfDue(estate, check));
        submitIfDue(estate, fenceCheck);
    }

    private void submitIfDue(EstateState estate, Engine.Check check) {
        if (check.due().test(estate)) {
            scheduler.submitIfIdle(
                    estate.priority(), check, estate.key(), () -> guarded(estate, check.what(), check.run()));
        }
    }

    /** A permit is renewed only if the database was polled within the permit's duration. */
    static Priority priorityOfPoll(EstateState estate) {
        Duration recent = estate.estate().timing().permit().dividedBy(3);
        return estate.permit() instanceof Permit.Primary && !estate.members().polledWithin(recent)
                ? Priority.URGENT
                : estate.priority();
    }

    private void poll(EstateState estate) {
        guarded(estate, "reading the permit", renewer::learn);
        guarded(estate, "polling " + estate.estate().engine().name(), engines.of(estate)::poll);
        guarded(estate, "evaluating the poll", trigger::polled);
    }

    private void guarded(EstateState estate, String what, Consumer<EstateState> work) {
        refusals.guard(estate.key().whose(), what, () -> work.accept(estate));
    }
}
