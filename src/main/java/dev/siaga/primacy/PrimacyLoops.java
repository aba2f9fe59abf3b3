package dev.siaga.primacy;

import dev.siaga.city.WayWatcher;
import dev.siaga.engine.Engine;
import dev.siaga.estate.EstateRegistry;
import dev.siaga.estate.EstateState;
import dev.siaga.fence.Guard;
import dev.siaga.fence.GuardWatch;
import dev.siaga.operator.Loop;
import dev.siaga.operator.Refusals;
import dev.siaga.operator.WorkQueue;
import dev.siaga.quorum.QuorumReader;
import dev.siaga.quorum.Sessions;
import dev.siaga.rules.failover.model.Permit;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;

/**
 * The loops of a replica: look at Patroni, read the quorum, renew. They run in every replica and share nothing but the estates; one
 * that hangs doesn't hold up another. An estate that is slow holds up only itself.
 */
@Singleton
public class PrimacyLoops {
    private static final Logger LOG = Logger.getLogger(PrimacyLoops.class);
    /** Patroni answers from the program that also starts and promotes its database: who asks more often holds that up. */
    private static final Duration LOOK_TURN = Duration.ofMillis(250);

    private static final Duration READ_EVERY = Duration.ofMillis(500);
    private static final Duration NEWS_EVERY = Duration.ofMillis(250);

    private static final Duration TURN = Duration.ofMillis(250);

    private final EstateRegistry estates;
    private final Engine engine;
    private final List<Engine.Check> checks;
    private final WayWatcher ways;

    private final GuardWatch guardWatch;
    private final QuorumReader reader;
    private final RenewalRounds rounds;
    private final PermitRenewer keeper;
    private final EstateNews news;
    private final Refusals refusals;
    private final boolean enabled;
    private final Duration lookEvery;

    private volatile List<Loop> loops = List.of();

    PrimacyLoops(
            EstateRegistry estates,
            Engine engine,
            WayWatcher ways,
            Guard guard,
            GuardWatch guardWatch,
            QuorumReader reader,
            Sessions sessions,
            PermitRenewer keeper,
            EstateNews news,
            Refusals refusals,
            @ConfigProperty(name = "siaga.loops", defaultValue = "true") boolean enabled,
            @ConfigProperty(name = "siaga.look-every", defaultValue = "0.9S") Duration lookEvery) {
        this.estates = estates;
        this.engine = engine;
        this.checks = Stream.concat(
                        engine.checks().stream(),
                        Stream.of(new Engine.Check("checking the fence", guard::dueWithAll, guard::check)))
                .toList();
        this.ways = ways;

        this.guardWatch = guardWatch;
        this.reader = reader;
        this.rounds = new RenewalRounds(sessions, keeper, refusals);
        this.keeper = keeper;
        this.news = news;
        this.refusals = refusals;
        this.enabled = enabled;
        this.lookEvery = lookEvery;
    }

    void start(@Observes StartupEvent started) {
        if (!enabled) {
            return;
        }
        estates.start();
        guardWatch.start();
        loops = List.of(
                new Loop("observer", LOOK_TURN, this::submitDueJobs).start(),
                new Loop("quorum-reader", READ_EVERY, reader::readAll).start(),
                new Loop("quorum-glimpse", TURN, reader::glimpse).start(),
                new Loop("keeper", TURN, () -> rounds.turn(estates.all())).start(),
                new Loop("news", NEWS_EVERY, news::look).start(),
                new Loop("ways", TURN, () -> estates.all().forEach(ways::look)).start());
        LOG.infof("city=%s renewing permits", estates.self());
    }

    void stop(@Observes ShutdownEvent stopping) {
        loops.forEach(Loop::stop);
    }

    /** The loop that has been still for longest, and how long. */
    public Map.Entry<String, Duration> slowest() {
        return loops.stream()
                .map(loop -> Map.entry(loop.name(), loop.sinceLastTurn()))
                .max(Map.Entry.comparingByValue())
                .orElse(Map.entry("none", Duration.ZERO));
    }

    /** Asked in the loop itself, since most do. What fails here fails in the look, too, and is told there. */
    private boolean rests(EstateState estate) {
        try {
            return engine.pollCanWait(estate);
        } catch (RuntimeException _) {
            return false;
        }
    }

    private void submitDueJobs() {
        refusals.forgetOld();
        for (EstateState estate : estates.all()) {
            if (estate.members().lookDue(lookEvery) && !rests(estate)) {
                WorkQueue.SHARED.submitIfIdle(priorityOfPoll(estate), this, estate.key(), () -> poll(estate));
            }
            checks.stream()
                    .filter(check -> check.due().test(estate))
                    .forEach(check -> WorkQueue.SHARED.submitIfIdle(
                            estate.priority(), check, estate.key(), () -> guarded(estate, check.what(), check.run())));
        }
    }

    /** A permit is renewed only if the database was polled within the permit's duration. */
    static WorkQueue.Priority priorityOfPoll(EstateState estate) {
        Duration recent = estate.estate().timing().permit().dividedBy(3);
        return estate.permit() instanceof Permit.Primary && !estate.members().polledWithin(recent)
                ? WorkQueue.Priority.PERMIT
                : estate.priority();
    }

    private void poll(EstateState estate) {
        guarded(estate, "reading the permit", keeper::learn);
        guarded(estate, "polling " + estate.estate().engine().name(), engine::poll);
        guarded(estate, "evaluating the poll", news::looked);
    }

    private void guarded(EstateState estate, String what, Consumer<EstateState> work) {
        refusals.guard(estate.key().whose(), what, () -> work.accept(estate));
    }
}
