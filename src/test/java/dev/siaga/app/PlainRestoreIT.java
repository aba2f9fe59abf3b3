package dev.siaga.app;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.incident.OperatorProcess;
import dev.siaga.lab.Patience;
import dev.siaga.lab.SingleCity;
import dev.siaga.operator.Lead;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A city's etcd is restored without {@code --bump-revision}. The replica that doesn't lead outlives that. */
@Tag("slow")
class PlainRestoreIT {
    private static final String NAMESPACE = "siaga-system";
    /** More than an API server writes by itself during the test. */
    private static final int WRITES = 500;
    /** Longer than the operator needs for a look, and a watch to connect again. */
    private static final Duration A_WHILE = Duration.ofSeconds(20);

    @TempDir
    private Path folder;

    @Test
    void a_watch_shows_nothing_afterwards_so_the_replica_ends() throws Exception {
        try (var api = SingleCity.start(folder)) {
            api.prepareForOperator();
            anotherReplicaLeads(api);
            var backup = api.backUp();
            IntStream.range(0, WRITES).forEach(_ -> anotherReplicaLeads(api));
            write(api, "lost");
            try (var operator = new OperatorProcess(api, folder);
                    var watch = api.client().configMaps().inNamespace(NAMESPACE).inform()) {
                operator.start(OperatorProcess.AS_IN_THE_LAB);
                operator.awaitReady();
                var process = ProcessHandle.of(operator.pid()).orElseThrow();
                Patience.throughout(A_WHILE, () -> assertTrue(process.isAlive()));

                backup.restorePlainly();

                Patience.until("the operator's end", Duration.ofSeconds(60), () -> !process.isAlive());
                String log = Files.readString(folder.resolve("operator.log"));
                assertTrue(log.contains("was restored from a snapshot"), log);
                write(api, "later");
                Patience.throughout(A_WHILE, () -> assertNull(watch.getStore().getByKey(NAMESPACE + "/later")));
            }
        }
    }

    private static void write(SingleCity api, String name) {
        var map = new ConfigMapBuilder().withNewMetadata().withName(name).endMetadata();
        api.client().resource(map.build()).inNamespace(NAMESPACE).create();
    }

    private static void anotherReplicaLeads(SingleCity api) {
        var lease = new LeaseBuilder()
                .withNewMetadata()
                .withName(Lead.LEASE)
                .withNamespace(NAMESPACE)
                .endMetadata()
                .withNewSpec()
                .withHolderIdentity("another")
                .withLeaseDurationSeconds(3600)
                .withLeaseTransitions(0)
                .withAcquireTime(ZonedDateTime.now(ZoneOffset.UTC))
                .withRenewTime(ZonedDateTime.now(ZoneOffset.UTC))
                .endSpec();
        api.client().resource(lease.build()).serverSideApply();
    }
}
