package dev.siaga.fence;

import static dev.siaga.fence.GuardedCity.ALLOWED;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.adapter.patroni.ConfigPatch;
import dev.siaga.adapter.patroni.Maker;
import dev.siaga.city.EstatePods;
import dev.siaga.fence.GuardedCity.Lock;
import dev.siaga.lab.Tools;
import dev.siaga.patroni.OperatorResource;
import dev.siaga.patroni.PatroniAnnotations;
import dev.siaga.patroni.PatroniMembers;
import dev.siaga.rules.failover.model.Permit;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.dsl.base.CustomResourceDefinitionContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A city whose Patroni configuration is written by Percona's or Crunchy's operator, with their own definitions of its resource. What that operator writes, after
 * each change of the resource, replaces the whole configuration.
 */
class MakersConfigurationIT {
    private static final String STANDBY = "a city without primacy may not leave standby";

    /** As patronictl edit-config --replace writes what Percona's operator 2.9 gives it, with backups and the defaults of everything else. */
    private static final String THEIRS = """
            {"loop_wait":10,"postgresql":{"parameters":{"archive_command":"pgbackrest --stanza=db archive-push \\"%%p\\"",\
            "archive_mode":"on","archive_timeout":"60s","huge_pages":"off","jit":"off","password_encryption":"scram-sha-256",\
            "restore_command":"/opt/crunchy/bin/restore-command-wrapper.sh pgbackrest --stanza=db archive-get %%f \\"%%p\\"",\
            "ssl":"on","ssl_ca_file":"/pgconf/tls/ca.crt","unix_socket_directories":"/tmp/postgres","wal_level":"logical"},\
            "pg_hba":["local all \\"postgres\\" peer","hostssl replication \\"_crunchyrepl\\" all cert","hostssl all all all scram-sha-256"],\
            "use_pg_rewind":true,"use_slots":true},%s"ttl":30}""";

    private static final String FOLLOWING =
            "\"standby_cluster\":{\"create_replica_methods\":[\"pgbackrest\",\"basebackup\"],\"host\":\"10.20.254.10\",\"port\":5432},";

    private static final String CLUSTER = """
            apiVersion: %s
            kind: %s
            metadata: {name: orders-db, namespace: orders}
            spec:
              postgresVersion: 17
              backups: {enabled: false}
              instances:
                - dataVolumeClaimSpec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
            """;

    @TempDir
    private static Path folder;

    private static GuardedCity city;

    @BeforeAll
    static void standBy() {
        city = GuardedCity.start(folder);
        assertEquals(Optional.empty(), city.guard().ensure(city.estate()));
        city.permit(new Permit.Standby(1));
        city.awaitVerdict(STANDBY, Lock.ENDPOINTS, Map.of("config", "{}"));
        city.admin()
                .resource(Lock.ENDPOINTS.object(
                        GuardedCity.metadata("orders-db-config", Map.of("config", THEIRS.formatted(FOLLOWING)))))
                .create();
    }

    @AfterAll
    static void stop() {
        city.close();
    }

    @Test
    void their_operator_can_keep_a_standby_city_on_standby_and_not_take_it_out() {
        city.assertVerdict(ALLOWED, Lock.ENDPOINTS, Map.of("config", THEIRS.formatted(FOLLOWING)));

        city.assertVerdict(STANDBY, Lock.ENDPOINTS, Map.of("config", THEIRS.formatted("")));
        // What is left of the slot on a city that was promoted makes no standby.
        city.assertVerdict(
                STANDBY,
                Lock.ENDPOINTS,
                Map.of("config", THEIRS.formatted("\"standby_cluster\":{\"primary_slot_name\":\"siaga_jakarta\"},")));
    }

    @ParameterizedTest
    @CsvSource({
        "PERCONA, pgv2.percona.com_perconapgclusters.yaml, pgv2.percona.com/v2, PerconaPGCluster",
        "CRUNCHY, postgres-operator.crunchydata.com_postgresclusters.yaml, postgres-operator.crunchydata.com/v1beta1, PostgresCluster"
    })
    void the_operator_may_change_whom_their_resource_follows(
            Maker maker, String definition, String version, String kind) throws IOException {
        city.apply(Tools.percona().resolve(definition).toString());
        city.apply(Files.writeString(folder.resolve(kind + ".yaml"), CLUSTER.formatted(version, kind))
                .toString());
        var pods = new EstatePods(city.operator());
        var resources = new OperatorResource(
                city.operator(), new PatroniAnnotations(city.operator()), new PatroniMembers(city.operator(), pods));
        var bandung = ConfigPatch.follow("10.10.254.10", 5432, Optional.of("siaga_jakarta"));
        assertEquals(Optional.empty(), resources.change(city.estate().local(), maker, bandung.document()));

        GenericKubernetesResource cluster = city.admin()
                .genericKubernetesResources(CustomResourceDefinitionContext.fromCrd(city.admin()
                        .apiextensions()
                        .v1()
                        .customResourceDefinitions()
                        .withName(kind.toLowerCase(Locale.ROOT) + "s." + version.split("/")[0])
                        .get()))
                .inNamespace("orders")
                .withName("orders-db")
                .get();
        assertEquals("10.10.254.10", cluster.get("spec", "standby", "host"));
        assertEquals(
                "siaga_jakarta",
                cluster.get("spec", "patroni", "dynamicConfiguration", "standby_cluster", "primary_slot_name"));
        assertEquals(Optional.empty(), resources.keep(city.estate(), maker, true));
    }
}
