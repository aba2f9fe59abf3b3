package dev.siaga.adapter.patroni;

import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Timing;
import dev.siaga.rules.words.Longer;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** How soon Patroni demotes a primary by itself, and the settings with which its city may not be promoted. */
public final class PatroniFence {
    private static final Duration LEAST_TTL = Duration.ofSeconds(20);
    private static final Duration LEAST_LOOP_WAIT = Duration.ofSeconds(1);
    private static final Duration LEAST_RETRY_TIMEOUT = Duration.ofSeconds(3);
    private static final Pattern VERSION = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})");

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

    /**
     * Why this city may not be promoted with Patroni's settings, with the remedy.
     *
     * @param place where a setting is to be changed so that nobody undoes it, such as " in spec.patroni"; empty if in Patroni itself
     * @param agents whether fencing agents stop the primary. Then it doesn't matter whether Patroni does, or how soon
     *
     */
    public static Optional<String> fault(Observation.Settings settings, Timing timing, String place, boolean agents) {
        if (settings.paused()) {
            return Optional.of("Patroni is paused, so it promotes nobody: run patronictl resume");
        }
        if (settings.failsafe() && !agents) {
            return Optional.of(
                    "Patroni has failsafe_mode or postgresql.before_stop, so without the fencing agent nothing is sure to stop a primary: remove before_stop, and set failsafe_mode: false"
                            + place);
        }
        if (settings.timing().slowerThan(timing.lock()) && !agents) {
            return Optional.of(
                    "Patroni's ttl, loop_wait or retry_timeout is longer than the policy's patroni section says: add the fencing agent, or lower it"
                            + place);
        }
        return wrongClock(settings, timing).or(() -> tooOld(settings));
    }

    /** An agent reads the permit's end by its own clock, so a wrong one breaks the fence. */
    public static Optional<String> wrongClock(Observation.Settings settings, Timing timing) {
        if (settings.clockSkew().compareTo(timing.margin()) > 0) {
            return Optional.of(
                    "the clock of a Patroni member differs from the operator's by %.1f s or more, beyond lease.margin: synchronise the nodes' clocks"
                            .formatted(settings.clockSkew().toMillis() / 1000.0));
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
