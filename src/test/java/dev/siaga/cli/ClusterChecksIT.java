package dev.siaga.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.siaga.cli.CliCity.Ran;
import dev.siaga.lab.CertificateAuthority;
import dev.siaga.lab.NewKinds;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What init, adopt and doctor say of the version and the certificates of CloudNativePG. The cities are namespaces of a real
 * API server, and the test writes what CloudNativePG would.
 */
class ClusterChecksIT {
    private static final List<String> CITIES = List.of("jakarta", "bandung");
    private static final String OWN = "a Cluster without spec.certificates has its own certificate authority";
    private static final String SAME = "all cities need the same";
    private static final String NAMED = "certificates: {serverCASecret: shared, clientCASecret: shared}";

    private static CliCity server;
    private final List<HasMetadata> made = new ArrayList<>();

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        server = CliCity.start(folder);
        server.operator(2);
        server.client().resource("""
                # YAML
                {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: clusters.postgresql.cnpg.io},
                  spec: {group: postgresql.cnpg.io, scope: Namespaced, names: {kind: Cluster, plural: clusters}, versions: [
                    {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}""").create();
        CITIES.forEach(city -> Stream.of(
                        "{apiVersion: v1, kind: Namespace, metadata: {name: %s}}",
                        "{apiVersion: v1, kind: ServiceAccount, metadata: {name: default, namespace: %s}}")
                .forEach(text -> server.client()
                        .resource("# YAML\n" + text.formatted(city))
                        .create()));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @AfterEach
    void removeEstate() {
        made.forEach(
                object -> server.client().resource(object).withGracePeriod(0).delete());
    }

    @Test
    void clusters_that_replicate_through_an_archive_and_name_no_authority_are_told_to_share_one() {
        CITIES.forEach(city -> cluster(city, "", "{name: db-%s, plugin: {name: archive}}".formatted(other(city))));

        Ran patch = init("--cluster-patch=jakarta");
        assertSays(patch.err(), OWN, SAME);
        server.client()
                .genericKubernetesResources("postgresql.cnpg.io/v1", "Cluster")
                .inNamespace("jakarta")
                .withName("db-jakarta")
                .patch(PatchContext.of(PatchType.JSON_MERGE), patch.out());
        assertSays(init().out(), "# jakarta: db-jakarta can't stream from bandung", OWN, SAME);

        estate();
        assertSays(doctor("certificates", "jakarta"), "ADVICE", OWN, SAME);
        assertSays(doctor("certificates", "jakarta,bandung"), "FAULT", OWN, SAME);
    }

    @Test
    void secrets_of_one_name_with_different_authorities_are_a_fault() {
        for (String city : CITIES) {
            cluster(city, NAMED, "");
            certificates(city, "shared", new CertificateAuthority("db"));
        }

        assertSays(init().err(), "no authority in its Secret shared", SAME);
        estate();
        assertSays(doctor("certificates", "jakarta,bandung"), "FAULT", "no authority in its Secret shared");
    }

    @Test
    void a_copy_of_the_authority_that_cloudnativepg_made_for_one_cluster_is_shared() {
        var authority = new CertificateAuthority("db");
        cluster("jakarta", "", "");
        certificates("jakarta", "db-jakarta-ca", authority);
        cluster("bandung", NAMED, "");
        certificates("bandung", "shared", authority);

        assertEquals("", init().err());
        estate();
        assertSays(doctor("certificates", "jakarta,bandung"), "GOOD");
        assertSays(doctor("certificates", "bandung"), "UNKNOWN", "Name the contexts of all cities");
    }

    @Test
    void own_authorities_work_once_each_city_has_copies_of_the_certificates_of_the_other() {
        var authorities = Map.of("jakarta", new CertificateAuthority("a"), "bandung", new CertificateAuthority("b"));
        for (String city : CITIES) {
            cluster(city, "", """
                    {name: db-%s, connectionParameters: {host: %s, sslmode: verify-ca},
                      sslRootCert: {name: copied, key: root}, sslCert: {name: copied, key: client}}""".formatted(other(city), address(other(city))));
            certificates(city, "db-%s-ca".formatted(city), authorities.get(city));
        }
        assertSays(init().err(), "no authority in its Secret copied");

        for (String city : CITIES) {
            CertificateAuthority theirs = authorities.get(other(city));
            secret(city, "copied", Map.of("root", theirs.certificatePem(), "client", signed(theirs)));
        }
        assertEquals("", init().err());
    }

    @Test
    void adopt_changes_nothing_while_the_cities_could_not_stream() {
        // An estate has one namespace, so both cities have the same Cluster here. Its authority has signed nothing.
        cluster("jakarta", NAMED, "");
        certificates("jakarta", "unused", new CertificateAuthority("db"));
        secret("jakarta", "shared", Map.of("ca.crt", new CertificateAuthority("db").certificatePem()));

        assertSays(refusalOfAdopt(), "nothing was changed", "can't stream from bandung", SAME);
    }

    @Test
    void an_earlier_version_is_noticed_also_while_the_cluster_has_no_pod() {
        CITIES.forEach(city -> cluster(city, NAMED, ""));
        version("1.30.2");
        String fault = "CloudNativePG 1.30.2 runs the Cluster db-jakarta";

        assertSays(init().out(), "# jakarta: " + fault, "1.31 or newer");
        Ran patch = init("--cluster-patch=jakarta");
        assertEquals("1 ", patch.code() + " " + patch.out());
        assertSays(patch.err(), fault);
        assertSays(refusalOfAdopt(), "nothing was changed", fault);
        estate();
        assertSays(doctor("Cluster", "jakarta"), "FAULT", fault, "1.31 or newer");
    }

    @Test
    void after_an_upgrade_only_a_pod_of_the_earlier_version_is_in_the_way() {
        CITIES.forEach(city -> cluster(city, NAMED, ""));
        version("2.0.0-rc1");
        instance(1, "kube-api-access");
        assertFalse(init().out().contains("1.31"));

        instance(2, "kube-api-access-x7k2p");
        assertSays(init("--cluster-patch=jakarta").err(), "the Pod db-jakarta-2 is of an earlier CloudNativePG");
    }

    private static Ran init(String... more) {
        return server.run(
                Stream.concat(Stream.of("init", "orders", "--city=jakarta,bandung", "--witness=medan"), Stream.of(more))
                        .toArray(String[]::new));
    }

    private static String refusalOfAdopt() {
        Ran ran = server.run("adopt", "orders", "-n", "jakarta", "--context=jakarta,bandung", "--witness=medan");
        assertEquals(1, ran.code(), ran.toString());
        return ran.err();
    }

    /** The findings of one check, which must have one verdict. */
    private static String doctor(String check, String contexts) {
        Ran ran = server.run("doctor", "--context", contexts, "-o", "json");
        List<JsonNode> findings = Serialization.unmarshal(ran.out(), JsonNode.class)
                .path("findings")
                .valueStream()
                .filter(finding -> finding.path("check").asText().equals(check))
                .toList();
        assertEquals(
                1, findings.stream().map(one -> one.path("verdict")).distinct().count(), ran.toString());
        return findings.toString();
    }

    private static void assertSays(String text, String... parts) {
        Stream.of(parts).forEach(part -> assertTrue(text.contains(part), () -> part + " is missing in: " + text));
    }

    private void cluster(String city, String certificates, String external) {
        create(city, """
                {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: db-%s},
                  spec: {replica: {primary: db-jakarta, source: db-jakarta}, externalClusters: [%s], %s}}""".formatted(city, external, certificates));
        HasMetadata balancer = create(city, """
                {apiVersion: v1, kind: Service, metadata: {name: stream},
                  spec: {type: LoadBalancer, ports: [{port: 5432}], selector: {cnpg.io/cluster: db-%s, cnpg.io/instanceRole: primary}}}""".formatted(city));
        RestartingCities.merge(server.client().resource(balancer).subresource("status"), """
                {"status": {"loadBalancer": {"ingress": [{"ip": "%s"}]}}}""".formatted(address(city)));
    }

    private void estate() {
        for (String city : CITIES) {
            create(city, """
                    {apiVersion: siaga.dev/v1alpha1, kind: FailoverPolicy, metadata: {name: orders},
                      spec: {cities: [jakarta, bandung], witness: medan, preferredPrimary: jakarta}}""");
            CITIES.forEach(each -> create(city, """
                    {apiVersion: siaga.dev/v1alpha1, kind: CityCluster, metadata: {name: %1$s},
                      spec: {cloudNativePG: {cluster: db-%1$s}, streaming: {host: %2$s}}}""".formatted(each, address(each))));
        }
    }

    private void version(String version) {
        create("jakarta", """
                {apiVersion: v1, kind: Service, metadata: {name: db-jakarta-rw, annotations: {cnpg.io/operatorVersion: %s}},
                  spec: {ports: [{port: 5432}]}}""".formatted(version));
    }

    private void instance(int number, String volume) {
        create("jakarta", """
                {apiVersion: v1, kind: Pod, metadata: {name: db-jakarta-%d, labels: {cnpg.io/cluster: db-jakarta, cnpg.io/podRole: instance}},
                  spec: {automountServiceAccountToken: false, containers: [{name: postgres, image: postgres}], volumes: [{name: %s, emptyDir: {}}]}}""".formatted(number, volume));
    }

    private void certificates(String city, String name, CertificateAuthority authority) {
        secret(city, name, Map.of("ca.crt", authority.certificatePem()));
        secret(city, "db-%s-server".formatted(city), Map.of("tls.crt", signed(authority)));
        secret(city, "db-%s-replication".formatted(city), Map.of("tls.crt", signed(authority)));
    }

    private static String signed(CertificateAuthority authority) {
        return authority.client("CN=db").certificate();
    }

    private void secret(String city, String name, Map<String, String> data) {
        made.add(server.client()
                .resource(new SecretBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .withNamespace(city)
                        .endMetadata()
                        .withStringData(data)
                        .build())
                .create());
    }

    private HasMetadata create(String city, String yaml) {
        NewKinds.onceKnown(() -> made.add(
                server.client().resource("# YAML\n" + yaml).inNamespace(city).create()));
        return made.getLast();
    }

    private static String other(String city) {
        return CITIES.get(1 - CITIES.indexOf(city));
    }

    private static String address(String city) {
        return "10.%d0.254.10".formatted(CITIES.indexOf(city) + 1);
    }
}
