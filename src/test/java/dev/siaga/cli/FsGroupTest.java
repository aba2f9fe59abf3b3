package dev.siaga.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FsGroupTest {
    @ParameterizedTest
    @CsvSource({
        "999, , exec patroni, true",
        "999, Always, exec patroni, true",
        "999, OnRootMismatch, exec patroni, false",
        "999, , chmod 0700 /data; exec patroni, false",
        ", , exec patroni, false"
    })
    void it_opens_the_data_folder_unless_the_policy_or_a_command_prevents_that(
            Long group, String policy, String command, boolean opens) {
        Pod pod = new PodBuilder()
                .withNewSpec()
                .withNewSecurityContext()
                .withFsGroup(group)
                .withFsGroupChangePolicy(policy)
                .endSecurityContext()
                .addNewContainer()
                .withCommand("sh", "-c", command)
                .endContainer()
                .addNewVolume()
                .withNewPersistentVolumeClaim("data-db-0", false)
                .endVolume()
                .endSpec()
                .build();

        assertEquals(opens, FsGroup.opensDataFolder(pod));
    }
}
