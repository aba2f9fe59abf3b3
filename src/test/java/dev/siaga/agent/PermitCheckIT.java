package dev.siaga.agent;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.lab.Patience;
import dev.siaga.lab.SingleCity;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The agent's requests, at a real API server with the shipped admission policy. */
class PermitCheckIT {
    private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(5);
    private static final String BINDING = """
        apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicyBinding
        metadata: {name: orders}
        spec:
          policyName: siaga-cloudnativepg
          validationActions: [Deny]
          paramRef: {name: permit, namespace: orders, parameterNotFoundAction: Deny}
          matchResources:
            resourceRules: [{apiGroups: [coordination.k8s.io], apiVersions: ["*"], operations: [UPDATE], resources: [leases], resourceNames: [db]}]
        """;
    private static final String LEASE =
            "{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: db, namespace: orders}}";

    @TempDir
    private Path folder;

    private KubernetesClient client;
    private AgentSettings settings;
    private Permission permission;
    private PermitCheck check;

    @Test
    void only_an_agent_whose_cluster_is_managed_stops_a_primary_without_an_answer_also_after_its_restart()
            throws IOException {
        try (SingleCity city = SingleCity.start(Files.createDirectory(folder.resolve("city")))) {
            client = city.client();
            prepare();
            restart();
            assertTrue(stopsWithoutAnswer(), "it has never had an answer");

            askUntil("to disarm itself", () -> !stopsWithoutAnswer());
            client.leases().inNamespace("orders").withName("db").delete();
            restart();
            assertTrue(check.ask().isPresent());
            assertFalse(stopsWithoutAnswer(), "it isn't managed, and has lost the Lease");

            create(LEASE);
            HasMetadata binding = create(BINDING);
            askUntil("to arm itself", () -> permission.armed() && permission.holdsAt(System.nanoTime()));
            city.killApi();
            restart();
            assertTrue(check.ask().isPresent());
            assertFalse(permission.holdsAt(System.nanoTime()), "it is managed, and has no API server");

            city.startApi();
            askUntil("to have its permission again", () -> permission.holdsAt(System.nanoTime()));
            assertTrue(stopsWithoutAnswer());
            client.resource(binding).delete();
            askUntil("to disarm itself again", () -> !stopsWithoutAnswer());
        }
    }

    private boolean stopsWithoutAnswer() {
        return !permission.holdsAt(System.nanoTime() + RETRY_TIMEOUT.toNanos());
    }

    private void restart() throws IOException {
        permission = new Permission(RETRY_TIMEOUT);
        check = new PermitCheck(settings, permission);
    }

    private void askUntil(String what, BooleanSupplier done) {
        Patience.until(
                "the agent " + what, Duration.ofSeconds(60), () -> check.ask().isEmpty() && done.getAsBoolean());
    }

    private void prepare() throws IOException {
        create("{apiVersion: v1, kind: Namespace, metadata: {name: orders}}");
        create("{apiVersion: v1, kind: ServiceAccount, metadata: {name: db, namespace: orders}}");
        create("""
        {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: db, namespace: orders},
         rules: [{apiGroups: [coordination.k8s.io], resources: [leases], resourceNames: [db], verbs: [get, update]}]}""");
        create("""
        {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: db, namespace: orders},
         roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: db}, subjects: [{kind: ServiceAccount, name: db}]}""");
        create(LEASE);
        create("""
        {apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: permit, namespace: orders, annotations: {siaga.dev/role: primary}},
         spec: {renewTime: "%s", leaseDurationSeconds: 3600}}""".formatted(Instant.now().truncatedTo(ChronoUnit.SECONDS).plusNanos(1000)));
        create(Files.readString(Path.of("config/components/cloudnativepg/admission.yaml")));

        Path account = Files.createDirectory(folder.resolve("account"));
        Config config = client.getConfiguration();
        Files.write(
                account.resolve("ca.crt"),
                config.getCaCertData() == null
                        ? Files.readAllBytes(Path.of(config.getCaCertFile()))
                        : Base64.getDecoder().decode(config.getCaCertData()));
        Files.writeString(account.resolve("namespace"), "orders");
        Files.writeString(
                account.resolve("token"),
                client.serviceAccounts()
                        .inNamespace("orders")
                        .withName("db")
                        .tokenRequest()
                        .getStatus()
                        .getToken());
        settings = new AgentSettings(
                "db",
                "db-1",
                "uid",
                RETRY_TIMEOUT,
                URI.create(config.getMasterUrl()),
                account,
                folder,
                folder,
                Files.createDirectory(folder.resolve("state")));
    }

    private HasMetadata create(String yaml) {
        return client.resource("---\n" + yaml).create();
    }
}
