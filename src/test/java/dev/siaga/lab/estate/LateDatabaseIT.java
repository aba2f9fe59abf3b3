package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** After a power cut the operator is back long before PostgreSQL, and has to follow without having seen it run. */
@Tag("slow")
class LateDatabaseIT extends FaultScenario {
    @Test
    @Fault("late-database")
    void the_loss_is_measured_though_the_city_followed_before_a_member_ran_and_its_operator_restarted()
            throws Exception {
        patchPolicy("{\"rto\": \"5s\"}");
        var oldData = Divergence.dataFolder(running(), running().estate().awaitPrimary());
        var folders = running().estate().members(old()).stream()
                .map(member -> Divergence.dataFolder(running(), member))
                .toList();

        faultBegins();
        lab().powerCut(old().name());
        takenOver("late-database-failover");
        var diverged = Divergence.bytes(oldData, running().estate().awaitPrimary());
        // PostgreSQL doesn't start on such a folder.
        permit(folders, "rwxrwx---");
        var followed = follows();
        lab().restore(old().name());
        running().until(old() + " to follow", PATIENCE.multipliedBy(2), () -> follows() > followed);
        assertEquals("silent", running().estate().role(old()));
        lab().operator(old().name()).crashOne();
        permit(folders, "rwx------");
        running().settle();

        var told = ToldLoss.of(running().policies(), old());
        running().judges().tell("late-database diverged_bytes=%d told_lost=%s".formatted(diverged, told));
        assertTrue(told.agrees(diverged, lost().size()), told::toString);
    }

    private int follows() {
        return lab().linesOfSiaga("city=" + old() + " decision=Follow reason=Rejoining")
                .size();
    }

    private static void permit(List<Path> folders, String mode) throws IOException {
        for (Path folder : folders) {
            Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString(mode));
        }
    }
}
