package dev.siaga.agent;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.lab.Patience;
import dev.siaga.lab.SingleCity;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.UncheckedIOException;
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
    private Deadline deadline;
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
            askUntil("to arm itself", () -> stopsWithoutAnswer() && holdsIn(Duration.ZERO));
            city.killApi();
            restart();
            assertTrue(check.ask().isPresent());
            Patience.until(
                    "the deadline to pass without an API server",
                    RETRY_TIMEOUT.multipliedBy(2),
                    () -> check.ask().isPresent() && !holdsIn(Duration.ZERO));

            city.startApi();
            askUntil("to have its permission again", () -> holdsIn(Duration.ZERO));
            assertTrue(stopsWithoutAnswer());
            client.resource(binding).delete();
            askUntil("to disarm itself again", () -> !stopsWithoutAnswer());
        }
    }

    private boolean stopsWithoutAnswer() {
        return !holdsIn(RETRY_TIMEOUT);
    }

    private boolean holdsIn(Duration time) {
        try {
            return deadline.holdsAt(Deadline.now().plus(time));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void restart() throws IOException {
        deadline = new Deadline(settings.state());
        check = new PermitCheck(settings, deadline);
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
