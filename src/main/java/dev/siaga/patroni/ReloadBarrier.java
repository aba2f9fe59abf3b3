package dev.siaga.patroni;

import dev.siaga.adapter.patroni.ConfigPatch;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.ReplicationTracker;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.Member;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Has a standby city receive nothing any more, and makes certain of that, or of whom commits wait for. */
record ReloadBarrier(ConfigWriter changes, PatroniAnnotations notes) {
    /** How often the lock is read for a loop of Patroni before the next decision. */
    private static final int LOOKS = 50;

    /** The pauses between those reads. Patroni waits a second after each change, and its loop may take seconds more. */
    private static final List<Duration> PAUSES = IntStream.of(20, 40, 80, 100, 100, 200, 200, 200, 400, 400)
            .mapToObj(Duration::ofMillis)
            .toList();

    /** Patroni does at once what it is told, and nobody can see that: but two loops later it certainly has. They are waited for here, since writes are waiting. */
    Optional<String> certain(EstateState estate) {
        Optional<String> leader =
                estate.observation().running(Member.Role.STANDBY_LEADER).map(Member.Running::name);
        if (leader.isEmpty()) {
            return Optional.of("this city has no standby leader, so its WAL position is unknown");
        }
        Optional<String> refusal =
                estate.replication().silent(estate.observation()) ? Optional.empty() : silence(estate);
        return refusal.or(() ->
                loops(estate, leader.get(), lock -> estate.replication().turned(leader.get(), lock)));
    }

    /**
     * A planned move begins when commits certainly wait for the successor. Patroni's loops show that long before its
     * fence grace has passed.
     */
    Optional<String> named(EstateState estate) {
        Optional<String> primary =
                estate.observation().running(Member.Role.PRIMARY).map(Member.Running::name);
        boolean due = estate.estate().commits().synchronous()
                && estate.snapshot(estate.clock().now()).streams().settled().isEmpty();
        return primary.filter(_ -> due)
                .flatMap(
                        name -> loops(estate, name, lock -> estate.replication().named(name, lock)));
    }

    /** Has Patroni make one loop after the other, until enough are counted. */
    private Optional<String> loops(
            EstateState estate, String leader, Function<Object, ReplicationTracker.Loops> count) {
        Optional<String> refusal = Optional.empty();
        int pauses = 0;
        for (int look = 0; look < LOOKS && pauses < PAUSES.size() && refusal.isEmpty(); look++) {
            Optional<Object> lock = notes.lock(estate.local());
            if (lock.isEmpty()) {
                return Optional.of("Patroni's lock can't be read");
            }
            ReplicationTracker.Loops loops = count.apply(lock.get());
            if (loops.enough()) {
                return Optional.empty();
            }
            if (loops.another()) {
                refusal = changes.wake(estate, leader);
                pauses = 0;
            }
            if (refusal.isEmpty() && estate.clock().sleep(PAUSES.get(pauses))) {
                pauses++;
            }
        }
        return refusal;
    }

    /** Only tells Patroni: nothing is certain by that. */
    Optional<String> silence(EstateState estate) {
        Estate.Upstream nowhere = Estate.Upstream.NOWHERE;
        Optional<String> refusal =
                changes.make(estate, ConfigPatch.follow(nowhere.host(), nowhere.port(), Optional.empty()));
        if (refusal.isEmpty()) {
            estate.replication().silenced();
        }
        return refusal;
    }
}
