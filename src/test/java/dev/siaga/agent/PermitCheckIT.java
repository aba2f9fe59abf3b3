package dev.siaga.agent;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.agent.AgentTokens;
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
    private static final Duration PERMIT = Duration.ofHours(1);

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
    private static final String PATRONI_BINDING = """
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingAdmissionPolicyBinding
            metadata: {name: patroni}
            spec:
              policyName: siaga-primacy
              validationActions: [Deny]
              paramRef: {name: permit, namespace: orders, parameterNotFoundAction: Deny}
              matchResources:
                objectSelector: {matchLabels: {cluster-name: db}}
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
    void the_deadline_follows_the_permit_of_a_managed_database_and_outlives_the_agent() throws Exception {
        try (SingleCity city = SingleCity.start(Files.createDirectory(folder.resolve("city")))) {
            client = city.client();
            prepare();
            withCloudNativePg(city);
            withPatroni(true);
            withPatroni(false);
            answersOnlyTheOperator();
        }
    }

    private void answersOnlyTheOperator() throws IOException, InterruptedException {
        create("{apiVersion: v1, kind: Namespace, metadata: {name: operators}}");
        create("{apiVersion: v1, kind: ServiceAccount, metadata: {name: siaga, namespace: operators}}");
        create("{apiVersion: v1, kind: ServiceAccount, metadata: {name: siaga, namespace: orders}}");
        var operator = new OperatorCheck(new ApiServer(settings), "operators");
        var tokens = new AgentTokens(client, "operators");
        String own = tokens.of("orders");

        assertTrue(operator.accepts(own));
        assertFalse(operator.accepts(""), "no token");
        assertFalse(operator.accepts(tokens.of("billing")), "one for the agents of another namespace");
        assertFalse(operator.accepts(new AgentTokens(client, "orders").of("orders")), "one of another ServiceAccount");
        assertFalse(operator.accepts(own.substring(0, own.lastIndexOf('.') + 1)), "one without its signature");
    }

    private void withPatroni(boolean endpoints) throws IOException {
        use(new AgentSettings.Patroni(endpoints, "cluster-name"));
        permit("primary", PERMIT);
        askUntil("to disarm itself while Patroni has no lock yet", () -> holdsIn(PERMIT));
        HasMetadata binding = create(PATRONI_BINDING);
        askUntil("to arm itself", () -> !holdsIn(PERMIT) && holdsIn(PERMIT.dividedBy(2)));

        create("{apiVersion: v1, kind: %s, metadata: {name: %s, namespace: orders, labels: {cluster-name: db}}}"
                .formatted(endpoints ? "Endpoints" : "ConfigMap", endpoints ? "db" : "db-leader"));
        permit("standby", PERMIT);
        askUntil("to refuse a primary in a standby city", () -> !holdsIn(Duration.ZERO));
        permit("primary", PERMIT);
        askUntil("to have its permission again", () -> holdsIn(Duration.ZERO));
        permit("ended", PERMIT);
        askUntil("to follow a permit that was closed", () -> !holdsIn(Duration.ZERO));

        client.resource(binding).delete();
        askUntil("to disarm itself again", () -> holdsIn(PERMIT));
    }

    private void withCloudNativePg(SingleCity city) throws IOException, InterruptedException {
        use(new AgentSettings.CloudNativePg(RETRY_TIMEOUT, folder, folder));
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

        use(new AgentSettings.CloudNativePg(PERMIT.multipliedBy(2), folder, folder));
        askUntil("to end a longer timeout with the permit", () -> holdsIn(PERMIT.dividedBy(2)) && !holdsIn(PERMIT));

        client.resource(binding).delete();
        askUntil("to disarm itself again", () -> holdsIn(PERMIT));
    }

    private boolean stopsWithoutAnswer() {
        return !holdsIn(RETRY_TIMEOUT);
    }

    private boolean holdsIn(Duration time) {
        try {
            return deadline.remaining().map(left -> left.compareTo(time) > 0).orElse(true);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void restart() throws IOException {
        deadline = new Deadline(settings.volume());
        check = new PermitCheck(settings, new ApiServer(settings), deadline);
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
         rules: [{apiGroups: [coordination.k8s.io], resources: [leases], resourceNames: [db], verbs: [get, update]},
                         {apiGroups: [""], resources: [endpoints, configmaps], verbs: [create, patch]}]}""");
        create("""
        {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: db, namespace: orders},
         roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: db}, subjects: [{kind: ServiceAccount, name: db}]}""");
        create(LEASE);
        permit("primary", PERMIT);
        client.resourceList(Files.readString(Path.of("config/admission/primacy.yaml")))
                .create();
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
    }

    private void use(AgentSettings.Engine engine) throws IOException {
        settings = new AgentSettings(
                "db",
                "db-1",
                "uid",
                "operators",
                engine,
                URI.create(client.getConfiguration().getMasterUrl()),
                folder.resolve("account"),
                Files.createTempDirectory(folder, "state"));
        restart();
    }

    private void permit(String role, Duration length) {
        Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS).plusNanos(1000);
        client.resource("""
                ---
                {apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: permit, namespace: orders, annotations: {siaga.dev/role: %s, siaga.dev/member: db-1}},
                 spec: {renewTime: "%s", leaseDurationSeconds: %d}}""".formatted(role, now, length.toSeconds())).serverSideApply();
    }

    private HasMetadata create(String yaml) {
        return client.resource("---\n" + yaml).create();
    }
}
