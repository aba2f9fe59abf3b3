package dev.siaga.patroni;

import dev.siaga.adapter.patroni.ConfigPatch;
import dev.siaga.adapter.patroni.GuardSettings;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.EstateTimer;
import dev.siaga.estate.PerEstate;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Tells the guard scripts of a pause, by a key in Patroni's dynamic configuration. A rewind that Patroni begins meanwhile
 * waits in its Pod, until the gate for data allows it.
 */
final class RewindPause {
    private static final Duration AFTER_A_CHANGE = Duration.ofSeconds(2);
    /** Somebody may replace the whole configuration in a pause. */
    private static final Duration IN_A_PAUSE = Duration.ofSeconds(30);

    private final ConfigWriter changes;
    private final PatroniAnnotations notes;
    private final EstateTimer retry = new EstateTimer();
    private final EstateTimer recheck = new EstateTimer();
    private final PerEstate<AtomicReference<Optional<Boolean>>> found =
            new PerEstate<>(_ -> new AtomicReference<>(Optional.empty()));

    RewindPause(ConfigWriter changes, PatroniAnnotations notes) {
        this.changes = changes;
        this.notes = notes;
    }

    boolean due(EstateState estate) {
        boolean paused = estate.estate().paused();
        return !estate.stopped()
                && !estate.estate().dryRun()
                && estate.observation().settings().isPresent()
                && retry.isDue(estate)
                && (!found.of(estate).get().equals(Optional.of(paused)) || paused && recheck.isDue(estate));
    }

    void update(EstateState estate) {
        boolean paused = estate.estate().paused();
        found.of(estate).set(Optional.empty());
        retry.dueIn(estate, AFTER_A_CHANGE);
        recheck.dueIn(estate, IN_A_PAUSE);
        if (notes.configuration(estate.local()).filter(GuardSettings::paused).isPresent() == paused) {
            found.of(estate).set(Optional.of(paused));
            retry.dueIn(estate, Duration.ZERO);
        } else {
            changes.make(estate, ConfigPatch.pauseRewinds(paused));
        }
    }
}
