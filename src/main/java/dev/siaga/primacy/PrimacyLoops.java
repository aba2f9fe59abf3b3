package dev.siaga.primacy;

import dev.siaga.city.CityObserver;
import dev.siaga.city.CommitSettingsPoll;
import dev.siaga.city.WayWatcher;
import dev.siaga.city.WriteTrial;
import dev.siaga.estate.Crowd;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateRegistry;
import dev.siaga.estate.EstateRuntime;
import dev.siaga.fence.Guard;
import dev.siaga.fence.GuardWatch;
import dev.siaga.operator.Backlog;
import dev.siaga.operator.Brake;
import dev.siaga.operator.Chores;
import dev.siaga.operator.Loop;
import dev.siaga.operator.Refusals;
import dev.siaga.operator.Turnstile;
import dev.siaga.quorum.QuorumReader;
import dev.siaga.quorum.Sessions;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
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
    private final CityObserver observer;
    private final WriteTrial trial;
    private final CommitSettingsPoll commits;
    private final WayWatcher ways;
    private final Guard guard;
    private final GuardWatch guardWatch;
    private final QuorumReader reader;
    private final RenewalRounds rounds;
    private final PrimacyKeeper keeper;
    private final EstateNews news;
    private final Refusals refusals;
    private final boolean enabled;
    private final Duration lookEvery;
    private volatile Duration share = Duration.ZERO;
    private final Chores<EstateKey> looking = new Chores<>(Turnstile.briskAtLeast(() -> share));

    private final Chores<EstateKey> trying = new Chores<>(Turnstile.unhurried());
    private final Chores<EstateKey> verifying = new Chores<>(Turnstile.brisk());
    private final Chores<EstateKey> guarding = new Chores<>(Turnstile.patient());

    private volatile List<Loop> loops = List.of();

    PrimacyLoops(
            EstateRegistry estates,
            CityObserver observer,
            WriteTrial trial,
            CommitSettingsPoll commits,
            WayWatcher ways,
            Guard guard,
            GuardWatch guardWatch,
            QuorumReader reader,
            Sessions sessions,
            PrimacyKeeper keeper,
            EstateNews news,
            Refusals refusals,
            Backlog backlog,
            @ConfigProperty(name = "siaga.loops", defaultValue = "true") boolean enabled,
            @ConfigProperty(name = "siaga.look-every", defaultValue = "0.9S") Duration lookEvery) {
        this.estates = estates;
        this.observer = observer;
        this.trial = trial;
        this.commits = commits;
        this.ways = ways;
        this.guard = guard;
        this.guardWatch = guardWatch;
        this.reader = reader;
        this.rounds = new RenewalRounds(sessions, keeper, refusals, backlog);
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
                new Loop("observer", LOOK_TURN, this::look).start(),
                new Loop("quorum-reader", READ_EVERY, reader::readAll).start(),
                new Loop("quorum-glimpse", TURN, reader::glimpse).start(),
                new Loop("keeper", TURN, () -> rounds.turn(estates.all())).start(),
                new Loop("news", NEWS_EVERY, news::look).start(),
                new Loop("ways", TURN, this::askOtherCities).start());
        LOG.infof("city=%s keeping primacy", estates.self());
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

    private void look() {
        Brake.FOR_PERMITS.press(OverduePermits.many(estates.all()));
        if (rounds.lag(estates.all())) {
            Brake.FOR_PERMITS.touch();
        }
        refusals.forgetOld();
        LookPace pace = LookPace.of(estates.all(), lookEvery, Brake.FOR_PERMITS.drags());
        share = LookPace.share(estates.all(), pace.sparing());
        whereDue(estate -> estate.looks().lookDue(pace.of(estate)) && !rests(estate), looking, this::look);
        whereDue(trial::due, trying, estate -> guarded(estate, "asking whether Patroni takes changes", trial::attempt));
        whereDue(commits::due, verifying, estate -> guarded(estate, "reading the settings of commits", commits::poll));
        whereDue(guard::dueWithAll, guarding, estate -> guarded(estate, "looking at the fence", guard::check));
    }

    private void askOtherCities() {
        Crowd crowd = estates.crowd();
        estates.all().forEach(estate -> ways.look(estate, crowd));
    }

    private void whereDue(Predicate<EstateRuntime> due, Chores<EstateKey> chores, Consumer<EstateRuntime> work) {
        for (EstateRuntime estate : estates.all()) {
            if (!chores.underWay(estate.key()) && due.test(estate)) {
                chores.begin(estate.key(), () -> work.accept(estate));
            }
        }
    }

    /** Asked in the loop itself, since most do. What fails here fails in the look, too, and is told there. */
    private boolean rests(EstateRuntime estate) {
        try {
            return observer.rests(estate);
        } catch (RuntimeException _) {
            return false;
        }
    }

    private void look(EstateRuntime estate) {
        guarded(estate, "reading the permit", keeper::learn);
        guarded(estate, "looking at Patroni", observer::look);
        guarded(estate, "judging what was seen", news::looked);
    }

    private void guarded(EstateRuntime estate, String what, Consumer<EstateRuntime> work) {
        refusals.guard(estate.key().whose(), what, () -> work.accept(estate));
    }
}
