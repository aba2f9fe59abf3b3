package dev.siaga.adapter.patroni;

import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.PromotionProtection;
import dev.siaga.rules.failover.model.Timing;
import dev.siaga.rules.words.Longer;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * When and how soon Patroni stops a primary. The fence relies on it to do that when it may not renew its lock:
 * whatever lets it go on without the lock, or stop later than other cities expect, breaks the fence.
 */
public final class PatroniFence {
    private static final Duration LEAST_TTL = Duration.ofSeconds(20);
    private static final Duration LEAST_LOOP_WAIT = Duration.ofSeconds(1);
    private static final Duration LEAST_RETRY_TIMEOUT = Duration.ofSeconds(3);
    private static final Pattern VERSION = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})");

    /** The name of the samples' hook, and for how long it lets a lock go without a renewal. */
    private static final Pattern HOOK = Pattern.compile("guard-promotion\\S*\\s.*--after[ =](\\d{1,6})(\\s|$)");

    /** From the end of that time to the signal: the hook looks every half second, and waits a second for an answer. */
    private static final Duration HOOKS_TURN = Duration.ofSeconds(2);

    private PatroniFence() {}

    public static Timing.LockTiming timing(Duration ttl, Duration loopWait, Duration retryTimeout) {
        return timing(ttl, loopWait, retryTimeout, false);
    }

    /**
     * Patroni raises values that are too low. It demotes after one loop and two rounds of retries. A renewal carries the
     * time of its first try and may be accepted a round later, so a loop counts as at least one round.
     *
     * @param direct with {@code bypass_api_service}, Patroni may list the API servers before and after each renewal
     */
    public static Timing.LockTiming timing(Duration ttl, Duration loopWait, Duration retryTimeout, boolean direct) {
        Duration wait = Longer.of(loopWait, LEAST_LOOP_WAIT);
        Duration retry = Longer.of(retryTimeout, LEAST_RETRY_TIMEOUT);
        Duration loop = Longer.of(wait, retry.multipliedBy(direct ? 2 : 1));
        Duration renewal = retry.multipliedBy(direct ? 3 : 1);
        return new Timing.LockTiming(
                Longer.of(ttl, LEAST_TTL), wait, retry, loop.plus(retry).plus(renewal));
    }

    /** Judges by Patroni's configuration; what an immediate stop takes is part of the grace. */
    public static PromotionProtection promotionProtection(Observation observation, Timing timing) {
        if (timing.watchdogRequired()) {
            return new PromotionProtection.Watchdog();
        }
        if (observation.settings().isEmpty()) {
            return new PromotionProtection.Unknown();
        }
        Duration most =
                timing.demotionGrace(observation).minus(timing.stopMargin()).minus(HOOKS_TURN);
        Optional<Duration> after = observation
                .settings()
                .flatMap(settings -> settings.scripts().prePromote())
                .map(HOOK::matcher)
                .filter(Matcher::find)
                .map(found -> Duration.ofSeconds(Long.parseLong(found.group(1))));
        return after.<PromotionProtection>map(time -> time.compareTo(most) > 0
                        ? new PromotionProtection.TooSlow(time, most)
                        : new PromotionProtection.Hook(time))
                .orElseGet(() -> new PromotionProtection.NoHook(most));
    }

    /**
     * Why this city may not be promoted with Patroni's settings, with the remedy.
     *
     * @param place where a setting is to be changed so that nobody undoes it, such as " in spec.patroni"; empty if in Patroni itself
     * @param agents whether fencing agents stop the primary. Then it doesn't matter whether Patroni does, or how soon
     */
    public static Optional<String> fault(Observation.Settings settings, Timing timing, String place, boolean agents) {
        return failsToStop(settings, timing, place, agents)
                .or(() -> Optional.of("Patroni is paused, so it promotes nobody: run patronictl resume")
                        .filter(_ -> settings.paused()))
                .or(() -> tooSlow(settings, timing, place).filter(_ -> !agents))
                .or(() -> tooOld(settings));
    }

    /** The faults with which a primary may outlast the fence grace. A slow Patroni is none: the grace grows with it. */
    public static Optional<String> failsToStop(
            Observation.Settings settings, Timing timing, String place, boolean agents) {
        return outlivesItsLock(settings, place).filter(_ -> !agents).or(() -> wrongClock(settings, timing));
    }

    private static Optional<String> outlivesItsLock(Observation.Settings settings, String place) {
        if (settings.failsafe()) {
            return Optional.of(
                    "Patroni's failsafe_mode is on, so it stays primary without its lock: set failsafe_mode: false"
                            + place);
        }
        if (settings.paused()) {
            return Optional.of("Patroni is paused, so it doesn't demote itself: run patronictl resume");
        }

        if (settings.scripts().beforeStop().isPresent()) {
            return Optional.of(
                    "Patroni runs postgresql.before_stop before it stops a primary, and waits for it without a limit: remove it (patronictl edit-config), and let the callback on_stop do what it did");
        }
        return Optional.empty();
    }

    private static Optional<String> wrongClock(Observation.Settings settings, Timing timing) {
        if (settings.clockSkew().compareTo(timing.margin()) > 0) {
            return Optional.of(
                    "the clock of a Patroni member differs from the operator's by %.1f s or more, beyond lease.margin: synchronise the nodes' clocks"
                            .formatted(settings.clockSkew().toMillis() / 1000.0));
        }
        return Optional.empty();
    }

    private static Optional<String> tooSlow(Observation.Settings settings, Timing timing, String place) {
        if (settings.timing().slowerThan(timing.lock())) {
            return Optional.of(
                    "Patroni's ttl, loop_wait or retry_timeout is longer than the policy's patroni section says: lower it%s, or raise it in the policy of every city"
                            .formatted(place));
        }
        return Optional.empty();
    }

    private static Optional<String> tooOld(Observation.Settings settings) {
        return settings.oldestVersion()
                .filter(PatroniFence::isOld)
                .map(version -> "a member runs Patroni %s, whose demotion can lose data: upgrade to 4.1 or newer"
                        .formatted(version));
    }

    /** An unreadable version is no fault: development builds have such. */
    private static boolean isOld(String version) {
        Matcher m = VERSION.matcher(version);
        if (!m.lookingAt()) {
            return false;
        }
        int major = Integer.parseInt(m.group(1));
        return major < 4 || major == 4 && Integer.parseInt(m.group(2)) < 1;
    }
}
