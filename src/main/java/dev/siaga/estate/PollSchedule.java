package dev.siaga.estate;

import dev.siaga.operator.OperatorClock;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Observation;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Says when the own city's database is polled, and which members are asked. While nothing is under way, only the leader
 * is asked, once before each renewal. Otherwise all members are asked, and at each tick while a step is near.
 */
public final class PollSchedule {
    /** An operator that has just started reports what it doesn't know yet only after this time (I7). */
    static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(15);

    static final Duration LONGEST_INTERVAL = Duration.ofSeconds(4);
    private static final Duration FULL_POLL_EVERY = Duration.ofSeconds(15);
    /** The wait for the next tick, and the time that a poll takes. */
    private static final Duration POLL_DELAY = Duration.ofMillis(350);
    /** The leading replica decides several times in this time. One that has lost the lead stops hurrying after it. */
    private static final Duration DECIDED_WITHIN = Duration.ofSeconds(5);
    /** A decision that stands for longer waits for a human, or for a city to come back. */
    private static final Duration URGENT_FOR = Duration.ofMinutes(1);

    /**
     * A poll of all members, on which a later poll of the leader alone can build.
     *
     * @param began by the operator's monotonic clock
     * @param configured Patroni's configuration, without what was measured beside it
     */
    public record FullPoll(long began, List<Pod> pods, Observation.Settings configured) {
        public FullPoll showing(List<Pod> now) {
            return new FullPoll(began, now, configured);
        }
    }

    /** @param elsewhere whether only another city can take the next step */
    private record UnderWay(String what, long since, boolean elsewhere) {}

    private final OperatorClock clock;
    private final MemberTracker members;
    private Optional<UnderWay> underWay = Optional.empty();
    private long hurriedAt;
    private Optional<FullPoll> fullPoll = Optional.empty();
    private boolean onlyLeaderPolled;
    private long skippedAt;
    private long renewedAt;
    private Duration renewalInterval = Duration.ZERO;

    PollSchedule(OperatorClock clock, MemberTracker members) {
        this.clock = clock;
        this.members = members;
        this.hurriedAt = clock.nanoTime() - members.sincePoll().toNanos();
        this.skippedAt = hurriedAt;
        this.renewedAt = hurriedAt;
    }

    /** @param expectsPrimary the city is about to get a primary, so each moment counts even if the decision is to go on */
    public synchronized void decided(FailoverDecision decision, boolean expectsPrimary) {
        if (decision.settled() && !expectsPrimary) {
            underWay = Optional.empty();
        } else {
            hurry(decision.action() + "/" + decision.reason(), decision.looksElsewhere());
        }
    }

    /** Something may have to be done soon: from now on all members are asked, and often. */
    public synchronized void hurry() {
        hurry("a poll of all members", false);
    }

    private void hurry(String what, boolean elsewhere) {
        long now = clock.nanoTime();
        long since = current()
                .filter(last -> last.what().equals(what))
                .map(UnderWay::since)
                .orElse(now);
        underWay = Optional.of(new UnderWay(what, since, elsewhere));
        hurriedAt = now;
    }

    private Optional<UnderWay> current() {
        return underWay.filter(_ -> within(hurriedAt, DECIDED_WITHIN));
    }

    /** Whether the next step may come any moment, so that each late poll delays it. */
    public synchronized boolean isUrgent() {
        return current()
                .filter(step -> !step.elsewhere() && within(step.since(), URGENT_FOR))
                .isPresent();
    }

    public synchronized boolean isDue(Duration interval) {
        // Patroni may repeat a failed start every second. Polls at that same rate could see only the starts.
        Duration usual = members.starts().hasFailingMember() ? interval.dividedBy(2) : interval;
        return isUrgent() || !within(skippedAt, usual) && members.sincePoll().compareTo(usual) >= 0;
    }

    /** Whether a poll of the leader alone may be left out, because a later one still comes before the next renewal. */
    public synchronized boolean canSkip(Duration interval) {
        long now = clock.nanoTime();
        Duration age = members.sincePoll();
        long neededFrom =
                renewedAt + renewalInterval.minus(interval).minus(POLL_DELAY).toNanos();
        boolean polledForIt = now - age.toNanos() - Math.max(neededFrom, renewedAt) > 0;
        return (polledForIt || now - neededFrom < 0) && age.compareTo(LONGEST_INTERVAL) < 0;
    }

    public synchronized void skipped() {
        skippedAt = clock.nanoTime();
    }

    /** Each renewal tells the other cities how long this city's fence takes, which only a poll shows. */
    public synchronized void renewing() {
        long now = clock.nanoTime();
        renewalInterval = Duration.ofNanos(now - renewedAt);
        renewedAt = now;
    }

    /** Empty if the next poll must ask all members: the last such poll is old, or something was under way since. */
    public synchronized Optional<FullPoll> lastFullPoll() {
        return fullPoll.filter(
                poll -> current().isEmpty() && poll.began() - hurriedAt > 0 && within(poll.began(), FULL_POLL_EVERY));
    }

    /** @param poll empty if the next poll must ask all members too */
    public synchronized void polledAll(Optional<FullPoll> poll) {
        fullPoll = poll;
        onlyLeaderPolled = false;
    }

    public synchronized void polledLeader(FullPoll basis) {
        fullPoll = Optional.of(basis);
        onlyLeaderPolled = true;
    }

    public synchronized boolean onlyLeaderPolled() {
        return onlyLeaderPolled;
    }

    private boolean within(long since, Duration time) {
        return clock.nanoTime() - since < time.toNanos();
    }
}
