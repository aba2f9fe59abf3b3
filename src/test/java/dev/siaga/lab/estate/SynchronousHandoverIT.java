package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.lab.Layout;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A synchronous primary hands over while its city runs, and no acknowledged row is lost. */
@Tag("slow")
class SynchronousHandoverIT extends WaitingCommitsScenario {
    @Override
    Layout layout() {
        return super.layout().withDefaultPolicy();
    }

    @BeforeEach
    void commits_wait() {
        running().commitsWait(true);
    }

    @Test
    @Fault("sync-unreachable")
    void a_primary_that_no_standby_city_can_connect_to_hands_over_without_a_loss() throws Exception {
        faultBegins();
        running().estate().pointStreams(old(), "nobody");
        Superuser.ask(
                running().estate().awaitPrimary(),
                "SELECT count(pg_terminate_backend(pid)) FROM pg_stat_replication WHERE sync_state = 'quorum'");
        Replacement seen;
        try {
            seen = replacement("sync-unreachable-takeover", others().getLast());
        } finally {
            running().estate().pointStreams(old(), "primary");
        }
        assertEquals(seen.primary(), running().settle());
        var lost = lost();
        running()
                .judges()
                .tell(String.format(
                        Locale.ROOT,
                        "sync-unreachable first_write_s=%.1f lost_rows=%d",
                        Verdict.seconds(seen.firstWrite()),
                        lost.size()));
        assertEquals(List.of(), lost);
    }
}
