package dev.siaga.lab.estate;

import static dev.siaga.lab.City.BANDUNG;
import static dev.siaga.lab.City.JAKARTA;

import dev.siaga.lab.maker.CloudNativePg;
import dev.siaga.lab.maker.Maker;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Siaga changes the Clusters that Flux applies, and CloudNativePG's webhooks judge Flux's dry runs. */
@Tag("slow")
class CloudNativePgGitOpsIT extends GitOpsScenario {
    private final Maker maker = new CloudNativePg();

    @Override
    Maker maker() {
        return maker;
    }

    @Override
    String databaseKind() {
        return "clusters.postgresql.cnpg.io";
    }

    @Test
    @Fault("cloudnativepg-gitops")
    void flux_reverts_nothing_of_a_failover_between_its_clusters() {
        git().change(EstateInGit.Part.DATABASE, JAKARTA, CloudNativePgGitOpsIT::asReplicaCluster);

        failOverAndReconcile("cloudnativepg-gitops");
    }

    /** As docs/gitops.md says for the first city. */
    private static String asReplicaCluster(String manifests) {
        String source = CloudNativePg.cluster(BANDUNG);
        return manifests
                .replace("initdb: {", "pg_basebackup: {source: %s, ".formatted(source))
                .replaceFirst("replica: \\{primary: .*}", "replica: {primary: %1$s, source: %1$s}".formatted(source));
    }
}
