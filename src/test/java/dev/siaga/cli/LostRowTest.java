package dev.siaga.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.api.v1alpha1.FailoverPolicyStatus;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LostRowTest {
    private static final FailoverPolicyStatus.Move FAILOVER = row(2, "bandung", "HolderLost", 4096L);

    @Test
    void aCityThatWonAgainIsTheLastFailoverUnlessItKeptAllItsWal() {
        var unknown = row(3, "jakarta", "HolderLost", null);

        assertEquals(Optional.of(unknown), LostRow.last(List.of(unknown, FAILOVER)));
        assertEquals(Optional.of(FAILOVER), LostRow.last(List.of(row(3, "jakarta", "HolderLost", 0L), FAILOVER)));
    }

    @Test
    void aDrainDoesNotHideTheFailoverBeforeItAndIsMentioned() {
        var rows = List.of(row(2, "jakarta", "PrimaryDown", null), row(2, "jakarta", "LocalFailover", null), FAILOVER);

        assertEquals(Optional.of(FAILOVER), LostRow.last(rows));
        assertEquals(Optional.of(FAILOVER), LostRow.ofEpoch(rows, 2));
        assertTrue(LostRow.followedByLocalFailover(rows, FAILOVER));
    }

    @Test
    void aMeasuredLossInsideACityIsTheLastFailover() {
        var local = row(2, "jakarta", "LocalFailover", 512L);

        assertEquals(Optional.of(local), LostRow.last(List.of(local, FAILOVER)));
    }

    @Test
    void anEpochWithAnUnmeasuredChangeOfMemberIsNotSaidToHaveLostNothing() {
        var local = row(3, "jakarta", "LocalFailover", null);

        assertEquals(Optional.of(local), LostRow.ofEpoch(List.of(local, row(3, "bandung", "SwitchedOver", 0L)), 3));
    }

    private static FailoverPolicyStatus.Move row(long epoch, String from, String reason, Long lost) {
        return Serialization.unmarshal(
                "{\"epoch\": %d, \"from\": \"%s\", \"to\": \"jakarta\", \"reason\": \"%s\", \"lostBytes\": %s}"
                        .formatted(epoch, from, reason, lost),
                FailoverPolicyStatus.Move.class);
    }
}
