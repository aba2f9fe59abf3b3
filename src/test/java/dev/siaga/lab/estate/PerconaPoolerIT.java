package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.lab.City;
import dev.siaga.lab.Layout;
import dev.siaga.lab.maker.Maker;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Applications write through the PgBouncer that Percona's operator makes. */
@Tag("slow")
class PerconaPoolerIT extends FaultScenario {
    @Override
    Maker maker() {
        return Maker.named("percona");
    }

    @Override
    Layout layout() {
        return super.layout().withDefaultPolicy();
    }

    @Test
    @Fault("percona-pooled")
    void a_switchover_and_its_return_cause_no_client_error() throws Exception {
        var clients = new PoolerClients(running(), PerconaPooler.start(running(), old()));
        for (City to : List.of(others().getFirst(), old())) {
            running().policies().askToMove(to, "pooled-" + to);
            running().awaitWhole(to, PATIENCE);
            clients.awaitWrites(lab().everyCity());
        }
        running().policies().withdrawMove();

        var errors = clients.errors();
        var lost = clients.lost();
        running()
                .judges()
                .tell("percona-pooled switchovers=%d client_errors=%d lost_rows=%d longest_pause_s=%.1f"
                        .formatted(
                                moves(), errors.size(), lost.size(), Verdict.seconds(clients.longestPause(begun()))));
        assertEquals(List.of(), errors);
        assertEquals(List.of(), lost);
    }
}
