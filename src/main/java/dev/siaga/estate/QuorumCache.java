package dev.siaga.estate;

import dev.siaga.adapter.etcd.QuorumAnswer;
import dev.siaga.adapter.etcd.Revision;
import dev.siaga.operator.OperatorClock;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.QuorumSilence;
import dev.siaga.rules.failover.model.Timing;
import dev.siaga.rules.words.City;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** What the quorum said of one estate at the last read, and for how long that has been so, by the operator's clock. */
public final class QuorumCache implements EstateView.LastRead {
    /** A quorum that has lost its leader answers again within this time. */
    static final Duration ELECTION = Duration.ofSeconds(5);

    /** A city polls its database before its heartbeat, and the heartbeat is read here after it. */
    private static final Duration POLL_AND_READ = Duration.ofSeconds(2);

    /** The first question also loads classes and opens a connection: on a busy Node it may run out of time for that alone. */
    static final int FIRST_QUESTIONS = 2;

    /**
     * What a city tells the others of its last read.
     *
     * @param lookedAt the revision of that read
     * @param setBack whether it knows that the quorum was restored, and hasn't heard from every city since
     */
    public record Reported(long lookedAt, boolean setBack) {}

    private final OperatorClock clock;
    private final PositionArrivals arrivals;
    private final WriteSight writes;
    private final RenewalSight renewals;
    private final long started;
    private volatile QuorumReading reading = QuorumReading.EMPTY;
    private Optional<Revision> readingRevision = Optional.empty();
    /** The cluster ID of the quorum that this city trusts, or trusted before this replica started. */
    private Optional<String> remembered = Optional.empty();

    private long readAt;
    private boolean readable;
    private Optional<String> silence = Optional.of("not asked yet");
    /** How many more questions may fail before it is known that the quorum is silent. */
    private int firstQuestions = FIRST_QUESTIONS;

    private long lostAt;
    private long goneEpoch;
    private long goneSince;
    private boolean setBack;
    private long setBackAt;
    private long backInTouch;
    /** Whether this replica has already waited out the restore that other cities may still report. */
    private boolean outwaited;

    QuorumCache(OperatorClock clock) {
        this.clock = clock;
        this.arrivals = new PositionArrivals(clock::nanoTime);
        this.writes = new WriteSight(clock);
        this.renewals = new RenewalSight(clock);
        this.started = clock.nanoTime();
        this.readAt = started;
        this.lostAt = started;
    }

    QuorumReading reading() {
        return reading;
    }

    /** The revision of the last answer, unless that is older than this or was unreadable. */
    public synchronized Optional<Revision> readWithin(Duration time) {
        return readingRevision.filter(_ -> readable && since(readAt).compareTo(time) < 0);
    }

    /** Whether this replica has only just started to run the estate. */
    public boolean isNew() {
        return since(started).compareTo(PollSchedule.STARTUP_TIMEOUT) < 0;
    }

    @Override
    public PositionArrivals arrivals() {
        return arrivals;
    }

    /**
     * Sets the cluster ID from the policy's status. Only the first read is compared with it: this replica notices a
     * later restore by itself.
     */
    public synchronized void remember(String cluster) {
        remembered = Optional.of(cluster);
    }

    /**
     * The cluster ID for the policy's status. A restored quorum is recorded only once the restore has been waited out.
     * Otherwise an operator that starts in between would not notice it.
     */
    synchronized Optional<String> recordable(Optional<String> recorded) {
        return trusted().or(() -> recorded).or(() -> remembered);
    }

    private Optional<String> trusted() {
        return readingRevision.map(Revision::cluster).filter(id -> !id.isEmpty() && !setBack && silence.isEmpty());
    }

    /** A read has begun. */
    public synchronized void asked(long at) {
        renewals.asked(at);
    }

    /** Whether a linearizable read takes so long that one member should be asked for its revision. */
    public synchronized boolean wantsGlimpse() {
        return renewals.wantsGlimpse();
    }

    /**
     * One member has reported this revision, without asking the others. It serves only to date what a majority says
     * later.
     */
    public synchronized void glimpsed(Revision reached) {
        renewals.glimpsed(reached);
    }

    /**
     * Two threads read, and an older answer never replaces a newer one. But if a read that began after the newer
     * answer returns a lower revision, or another cluster ID, the quorum was rebuilt. Returns false if the answer
     * changes nothing.
     */
    synchronized boolean said(long askedAt, Revision revision, QuorumReading said) {
        // While the quorum was silent, it may have been restored again.
        outwaited &= silence.isEmpty();
        if (readingRevision.filter(before -> !revision.continues(before)).isPresent()) {
            if (askedAt - readAt < 0) {
                return false;
            }
            rebuilt(said);
            backInTouch = revision.number();
        } else if (readingRevision.isEmpty() && anotherThanRemembered(revision)) {
            rebuilt(said);
        }
        if (silence.isPresent()) {
            backInTouch = revision.number();
        }
        readingRevision = Optional.of(revision);
        readAt = clock.nanoTime();
        firstQuestions = 0;
        readable = said.unreadable().isEmpty();
        if (!readable) {
            silent("the document " + said.unreadable().get() + " can't be read");
            return false;
        }
        reading = said;
        silence = Optional.empty();
        if (said.setBack() && !setBack && !outwaited) {
            // Another city has noticed a restore that this replica missed.
            setBack = true;
            setBackAt = clock.nanoTime();
        }
        if (renewals.said(askedAt, revision, said)) {
            said.epoch().filter(_ -> said.holder().isPresent()).ifPresent(arrivals::renewed);
        }
        trusted().ifPresent(this::remember);
        seeHolder(said);
        return true;
    }

    private boolean anotherThanRemembered(Revision first) {
        return !first.cluster().isEmpty()
                && remembered.filter(id -> !id.equals(first.cluster())).isPresent();
    }

    /**
     * The times that were counted so far say nothing of the epochs that the quorum has lost. Every city notices an
     * empty quorum, but a restored one looks as if nothing had happened since its backup.
     */
    private void rebuilt(QuorumReading said) {
        setBack = said.epoch().isPresent();
        outwaited = !setBack;
        setBackAt = clock.nanoTime();
        goneEpoch = 0;
        renewals.forget();
    }

    /**
     * A restored quorum is trusted again when no permit from before the restore can still run, and every city has a
     * heartbeat.
     */
    synchronized void heard(List<City> cities, Duration quiet) {
        if (setBack
                && since(setBackAt).compareTo(quiet) >= 0
                && reading.beacons().keySet().containsAll(cities)) {
            setBack = false;
            outwaited = true;
        }
    }

    private void seeHolder(QuorumReading said) {
        if (said.holder().isPresent()) {
            goneEpoch = 0;
            return;
        }
        said.epoch().map(EpochRecord::epoch).filter(epoch -> epoch != goneEpoch).ifPresent(epoch -> {
            goneEpoch = epoch;
            goneSince = clock.nanoTime();
        });
    }

    synchronized void silent(String why) {
        if (silence.isEmpty()) {
            lostAt = clock.nanoTime();
        }
        silence = Optional.of(why);
        firstQuestions = Math.max(0, firstQuestions - 1);
    }

    /**
     * Records the result of a write. While this city's writes were refused, those of others may have been too, so
     * their heartbeats may be old.
     */
    public synchronized void wrote(QuorumAnswer<?> answer, Timing timing) {
        if (writes.wrote(answer, timing)) {
            backInTouch = readingRevision.map(Revision::number).orElse(backInTouch);
        }
    }

    /** Whether the quorum has accepted a write of this city since then, by the monotonic clock. */
    public synchronized boolean tookWriteSince(long nanos) {
        return writes.tookSince(nanos);
    }

    /** Why nobody can be elected; empty while the quorum answers and takes writes. */
    synchronized Optional<Quorum.Unreachable> unreachable() {
        boolean untried = firstQuestions > 0 && isNew();
        return silence.map(why -> new Quorum.Unreachable(why, since(lostAt), untried))
                .or(() -> writes.refusal(isNew()));
    }

    @Override
    public synchronized Quorum quorum(Timing timing) {
        return unreachable()
                .map(Quorum.class::cast)
                .orElseGet(() -> new Quorum.Reachable(
                        reading.holder(),
                        reading.epoch(),
                        reading.beacons(),
                        holderGoneFor(),
                        renewals.age(),
                        view(),
                        arrivals.knownFor(timing.resolution().plus(POLL_AND_READ))));
    }

    /** The first questions of a new replica prove no partition: a restart of the operator must not stop the primary. */
    synchronized QuorumSilence silence(List<City> others) {
        Duration time = renewals.unansweredFor();
        return firstQuestions > 0 || !time.isPositive()
                ? QuorumSilence.NONE
                : new QuorumSilence(
                        time,
                        others.stream()
                                .map(reading.beacons()::get)
                                .filter(Objects::nonNull)
                                .flatMap(city -> city.leader().stream())
                                .toList());
    }

    private Quorum.View view() {
        if (setBack) {
            return Quorum.View.SET_BACK;
        }
        return reading.oldestBeacon() > backInTouch ? Quorum.View.CURRENT : Quorum.View.CATCHING_UP;
    }

    /** For the cities that haven't noticed a restore themselves. */
    public synchronized Reported reported() {
        return new Reported(readingRevision.map(Revision::number).orElse(0L), setBack);
    }

    /** How long ago this replica first saw the last holder's key missing. */
    synchronized Duration holderGoneFor() {
        return goneEpoch == 0 ? Duration.ZERO : since(goneSince);
    }

    /**
     * How long ago this replica saw the holder's last renewal, or zero without an epoch. The key of a dead holder
     * stays for a whole lease, but its users notice the outage at once.
     */
    public synchronized Duration holderSilentFor() {
        return reading.epoch().isEmpty() ? Duration.ZERO : renewals.silence();
    }

    private Duration since(long nanos) {
        return Duration.ofNanos(clock.nanoTime() - nanos);
    }

    /** For how long the primary's city hasn't been heard of, if its database was reached once, and hasn't been since. */
    Optional<Duration> holderLost(PeerLatency ways) {
        Duration silent = holderSilentFor();
        long since = clock.nanoTime() - silent.toNanos();
        return reading().primary().filter(city -> ways.lost(city, since)).map(_ -> silent);
    }
}
