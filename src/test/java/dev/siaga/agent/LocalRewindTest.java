package dev.siaga.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LocalRewindTest {
    private static final long LONG = LocalRewind.WAITS_FOR_WAL.plusSeconds(1).toNanos();

    private final Path nowhere = Path.of("/nonexistent/pgdata");
    private final LocalRewind rewind = new LocalRewind(nowhere, nowhere, new Launcher(nowhere), "/usr/local/sbin");

    @Test
    void a_start_has_failed_when_it_gets_no_further_segment_for_long() {
        rewind.stuckAt("postgres: db: startup waiting for 000000020000000000000006", 0);

        assertEquals(
                Optional.of("its start waits in vain for the WAL segment 0000000000000006"),
                rewind.stuckAt("postgres: db: startup recovering 000000010000000000000005", LONG));
        assertEquals(
                Optional.empty(), rewind.stuckAt("postgres: db: startup recovering 000000020000000000000007", LONG));
        assertEquals(Optional.empty(), rewind.stuckAt("", 3 * LONG), "it runs");
    }

    @Test
    void a_name_leads_to_no_other_folder_and_an_id_to_no_other_json() {
        assertThrows(IllegalArgumentException.class, () -> rewind.list("../pgdata/pg_hba.conf"));
        assertThrows(IllegalArgumentException.class, () -> rewind.allow("a\", \"siaga_paused\": \"true"));
    }
}
