package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.lab.Layout;
import dev.siaga.rules.words.Longer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A replica takes over from a synchronous primary that has shut down. */
@Tag("slow")
class SynchronousDrainIT extends WaitingCommitsScenario {
    /** Three cities saturate two cores here, and the outage would then be mostly a wait for CPU time. */
    @Override
    Layout layout() {
        return Layout.TWO.withOperators(1).withDefaultPolicy();
    }

    @BeforeEach
    void commits_wait() {
        running().commitsWait(true);
    }

    @Test
    @Fault("sync-local-switchover")
    void a_switchover_inside_the_city_and_a_deleted_primary_pod_keep_the_primary_in_its_city() throws Exception {
        var candidate = running().estate().replica(old());
        var switched =
                localOutage(() -> PatroniRest.switchover(running().estate().awaitPrimary(), candidate.pod()));
        assertEquals(candidate.pod(), running().estate().awaitPrimary().pod());

        running().commitsWait(true);
        var deleted = localOutage(() -> client(old())
                .pods()
                .inNamespace(Estate.NAMESPACE)
                .withName(candidate.pod())
                .delete());

        var lost = lost();
        running()
                .judges()
                .tell(String.format(
                        Locale.ROOT,
                        "sync-local-switchover cities=2 outage_s=%.1f switchover_s=%.1f deleted_pod_s=%.1f lost_rows=%d primary=%s",
                        Verdict.seconds(Longer.of(switched, deleted)),
                        Verdict.seconds(switched),
                        Verdict.seconds(deleted),
                        lost.size(),
                        old()));
        assertEquals(List.of(), lost);
        assertEquals(0, moves(), "moves to another city");
    }

    /** The longest time without a commit in any city, until the estate is whole again with its primary in the same city. */
    private Duration localOutage(Callable<?> fault) throws Exception {
        var before = Instant.now();
        running().awaitWrites(lab().everyCity(), PATIENCE);
        var struck = Instant.now();
        fault.call();
        running().awaitRecovery(struck, old(), PATIENCE);
        assertEquals(old(), running().settle());
        running().awaitWrites(lab().everyCity(), PATIENCE);
        return longestOutage(before);
    }
}
