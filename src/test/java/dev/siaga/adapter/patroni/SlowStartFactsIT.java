package dev.siaga.adapter.patroni;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.adapter.ClientsOnly;
import dev.siaga.rules.failover.model.Estate;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * What becomes of a standby leader that was starting when it was to be told for whom commits wait. It must know that
 * before it is primary. {@code make facts} runs this against each version of Patroni that is supported.
 */
@Tag("slow")
@QuarkusTest
@TestProfile(ClientsOnly.class)
class SlowStartFactsIT extends TwoClusters {
    private static final String NAMES = "ANY 1 (\"elsewhere\")";

    @BeforeEach
    void a_database_that_is_starting_is_not_told() throws IOException, SQLException {
        Path held = standby.data().resolve("held");
        change(standby, ConfigPatch.awaitReceipts(Optional.empty()));
        change(standby, "{'standby_cluster':{'restore_command':'while [ -e held ]; do sleep 0.1; done; false'}}");
        awaitLoops(standby);

        Files.createFile(held);
        standby.stopDatabase();
        until(
                "a start",
                () -> status(standby).filter(s -> s.state().equals("starting")).isPresent());
        change(standby, ConfigPatch.awaitReceipts(Optional.of(NAMES)));
        awaitLoops(standby);
        Files.delete(held);
        oneStreamsFromTheOther();
        awaitLoops(standby);

        assertEquals("", awaited(standby));
    }

    @Test
    void it_is_told_when_its_city_stops_receiving() throws SQLException {
        var nowhere = Estate.Upstream.NOWHERE;
        change(standby, ConfigPatch.follow(nowhere.host(), nowhere.port(), Optional.empty()));
        awaitLoops(standby);

        assertEquals(NAMES, awaited(standby));
        change(standby, ConfigPatch.follow("127.0.0.1", primary.port(), Optional.empty()));
    }

    @Test
    void and_with_any_other_change() throws SQLException {
        change(standby, "{'facts':{'changed':true}}");
        awaitLoops(standby);

        assertEquals(NAMES, awaited(standby));
    }

    /** Patroni does both at once: nothing holds the promotion back until the database knows. */
    @Test
    void at_the_latest_with_its_promotion() throws SQLException {
        handOver(following(standby));
        awaitLoops(primary);

        assertEquals(NAMES, awaited(primary));
        change(primary, ConfigPatch.awaitReceipts(Optional.empty()));
    }

    private static String awaited(RealPatroni member) throws SQLException {
        return member.ask("SHOW synchronous_standby_names").orElseThrow();
    }
}
