package dev.siaga.simulation;

import dev.siaga.simulation.Timeline.End;
import java.util.Optional;

/**
 * One member's database: its data, whether it runs and as what. It accepts writes from the end of its promotion until it has really stopped;
 * while it is frozen it does nothing, and what it was told takes effect when it is thawed.
 */
final class Postgres {
    enum State {
        DOWN,
        STARTING,
        RECOVERY,
        PRIMARY,
        STOPPING
    }

    /** Where a database in recovery streams from: a member of its own city, another city's leader, or nowhere. */
    sealed interface Source {
        record Nowhere() implements Source {}

        record Local(Member leader) implements Source {}

        record Remote(int city) implements Source {}
    }

    static final Source NOWHERE = new Source.Nowhere();

    final Member member;
    State state = State.DOWN;
    long stateSince;
    Source source = NOWHERE;
    /** When it was last given another source. */
    long turnedAt;

    boolean streaming;
    boolean frozen;
    boolean diskFull;

    /** Since when its volume takes no commit. */
    Optional<Long> stalledAt = Optional.empty();

    boolean crashed;
    boolean startsAsPrimary;
    /** Its data directory has no standby.signal. */
    boolean primaryData;
    /** The newest timeline whose history file it has fetched from a source that it can't follow. */
    Timeline fetched;
    /** It was primary when it crashed, and the Patroni that saw it still runs: so it goes on where it was, without a new timeline. */
    boolean resumes;
    /** A clean shutdown has ended every session, and only sends what standbys lack. */
    private boolean drained;

    /** After a clean shutdown Patroni gives standbys time to catch up: until then it says that the database is stopping, and doesn't start it. */
    private long lingers;

    /** It was told to become primary: it opens when replay is done, whatever its Patroni and the lock have come to since. */
    boolean promoting;

    /** A long read query holds replay back, and with it the end of a promotion. */
    boolean heldBack;

    /** Until then Patroni, which asks each second, takes it for one that is starting. */
    private long noticedAt;

    private long askedAt;
    long promotedAt = -World.S;
    /** Empty data directory: null. */
    End log;
    /** What a standby that asks is sent: as of the last tick, so that a crash loses the tail. */
    End sent;

    long dataSince;
    /** It has streamed another log over its own, which can't be told any more: its data must be made anew. */
    boolean mixed;

    /** Each start on this data fails. */
    boolean spoilt;

    boolean rewinding;
    final Commits commits = new Commits(this);
    final WalReplay replay = new WalReplay(this);
    private int incarnation;
    /** Counts the times that its postmaster was started. */
    int postmasters;

    Postgres(Member member) {
        this.member = member;
    }

    private World world() {
        return member.estate.world;
    }

    boolean accepting() {
        return (state == State.PRIMARY || state == State.STOPPING && !member.stoppingStandby && !drained) && !frozen;
    }

    /** A primary can outlive its full disk. It sends its log, but no session opens, not even Patroni's. */
    boolean refusesSessions() {
        return diskFull && state == State.PRIMARY;
    }

    /** As what Patroni knows it. */
    State known() {
        return world().now() < noticedAt ? State.STARTING : state;
    }

    private void become(State next) {
        boolean before = accepting();
        drained = false;
        promoting = false;
        noticedAt = 0;
        commits.drop();
        state = next;
        stateSince = world().now();
        incarnation++;
        if (next != State.RECOVERY) {
            streaming = false;
        }
        member.estate.witness.accepting(member, before, accepting());
    }

    /** Ends as a crash does, frozen or not. */
    void kill() {
        frozen = false;
        rewinding = false;
        lingers = 0;
        become(State.DOWN);
    }

    void freeze() {
        boolean before = accepting();
        frozen = true;
        member.estate.witness.accepting(member, before, accepting());
    }

    void thaw() {
        if (frozen && state == State.STOPPING) {
            kill(); // the signal to end is the first thing it gets
            member.supervisor.wake();
            return;
        }
        boolean before = accepting();
        frozen = false;
        member.estate.witness.accepting(member, before, accepting());
    }

    void crash() {
        if (state != State.DOWN) {
            resumes = state == State.PRIMARY || state == State.STARTING && startsAsPrimary;
            crashed = true;
            kill();
            if (member.estate.cloudNativePg()) {
                member.supervisor.wake();
            }
        }
    }

    void start(boolean asPrimary) {
        postmasters++;
        startsAsPrimary = asPrimary;
        primaryData = asPrimary;
        member.agent.ifPresent(SimAgent::notice);
        commits.await(member.supervisor.awaited());
        become(State.STARTING);
        later(member.estate.slowness / 2 + world().between(150 * World.MS, 1500 * World.MS), () -> {
            // In a city without another member to clone, a human mends it.
            spoilt &= member.city.members.stream().anyMatch(m -> m.database.log != null && !m.database.spoilt);
            if (diskFull || spoilt) {
                crash();
                return;
            }
            crashed = false;
            resumes = false;
            sent = log;
            replay.started();
            become(startsAsPrimary ? State.PRIMARY : State.RECOVERY);
            promotedAt = world().now() - World.S;
            noticedAt = world().now() + world().between(0, World.S);
            later(noticedAt - world().now(), member.supervisor::wake);
        });
    }

    void promote() {
        if (!member.estate.cloudNativePg()
                && member.agent.filter(SimAgent::refusesPromotion).isPresent()) {
            return;
        }
        later(member.estate.slowness + world().between(50 * World.MS, 500 * World.MS), this::open);
        if (!promoting) {
            promoting = true;
            askedAt = world().now();
            member.agent.ifPresent(SimAgent::notice);
        }
    }

    /** Patroni hears of it at once as long as it waits for that, which it does for a loop; later in its next one. */
    private void open() {
        if (heldBack || replay.underWay()) {
            later(100 * World.MS, this::open);
            return;
        }
        if (diskFull) { // a new timeline needs a new file
            crash();
            return;
        }
        End from = log;
        SimCity city = member.city;
        city.newestTimeline = Math.max(city.newestTimeline, from.timeline().number) + 1;
        log = new End(new Timeline(city.newestTimeline, from.timeline(), from.lsn()), from.lsn());
        sent = log;
        source = NOWHERE;
        primaryData = true;
        member.estate.witness.promoted(member, from);
        if (mixed) {
            member.estate.witness.violated(
                    "corruption: %s is promoted with another log in its own".formatted(member.name));
        }
        become(State.PRIMARY);
        promotedAt = world().now();
        if (world().now() - askedAt < city.kube.config.loopWait().toNanos()) {
            member.supervisor.wake();
        }
    }

    /** As an immediate stop: no standby gets anything more. */
    void stopAtOnce() {
        member.stoppingStandby = state != State.PRIMARY;
        become(State.STOPPING);
        later(world().between(20 * World.MS, member.estate.stopMargin - 100 * World.MS), this::stopped);
    }

    /** A shutdown that sends its last checkpoint to every standby that streams; one that doesn't end may hold it up. */
    void stopCleanly() {
        boolean primary = state == State.PRIMARY;
        member.stoppingStandby = !primary;
        become(State.STOPPING);
        long takes = world().chance(0.05) ? 40 * World.S : world().between(50 * World.MS, 800 * World.MS);
        later(Math.min(takes, world().between(20 * World.MS, 300 * World.MS)), () -> {
            boolean before = accepting();
            drained = true;
            member.estate.witness.accepting(member, before, accepting());
        });
        later(takes, () -> {
            log = new End(log.timeline(), log.lsn() + 1);
            sent = log;
            member.estate.replication.finish(this);
            lingers = world().now() + (world().chance(0.5) ? World.S : 0);
            stopped();
            world().after(Math.max(0, lingers - world().now()), member.supervisor::wake);
        });
    }

    boolean lingers() {
        return state == State.DOWN && world().now() < lingers;
    }

    void stopForRewind() {
        become(State.DOWN);
    }

    private void stopped() {
        become(State.DOWN);
        member.supervisor.wake();
    }

    /** Something that takes a while and comes to nothing when the process has changed in the meantime. */
    private void later(long nanos, Runnable what) {
        int then = incarnation;
        world().after(nanos, () -> whenThawed(then, what));
    }

    private void whenThawed(int then, Runnable what) {
        if (incarnation != then) {
            return;
        }
        if (frozen) {
            world().after(50 * World.MS, () -> whenThawed(then, what));
        } else {
            what.run();
        }
    }

    void follow(Source next) {
        if (!source.equals(next)) {
            source = next;
            turnedAt = world().now();
            streaming = false;
        }
    }
}
