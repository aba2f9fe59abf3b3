package dev.siaga.lab.kubelet;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnerTest {
    @ParameterizedTest
    @CsvSource({"false, rwxrwx---", "true, rwx------"})
    void each_mount_opens_a_data_folder_to_the_fs_group_unless_the_policy_is_on_root_mismatch(
            boolean onRootMismatch, String mode, @TempDir Path volume) throws IOException {
        var owner = new Owner(0, (int) Files.getAttribute(volume, "unix:gid"), true);
        owner.share(volume, onRootMismatch);
        Path data = Files.createDirectory(
                volume.resolve("pgdata"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));

        owner.share(volume, onRootMismatch);

        assertEquals(mode, PosixFilePermissions.toString(Files.getPosixFilePermissions(data)));
    }
}
