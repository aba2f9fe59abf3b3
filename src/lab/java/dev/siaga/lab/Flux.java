package dev.siaga.lab;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Flux's real source-controller and kustomize-controller, with a Git repository. As in {@code config/gitops/flux}, one cluster holds Flux's
 * resources and a kubeconfig for each city. The controllers run outside the cities, so no partition keeps them from a city.
 */
public final class Flux implements AutoCloseable {
    private static final String NAMESPACE = "flux-system";
    private static final String REPOSITORY = "siaga";
    private static final String ARTIFACTS = "127.0.0.1:9790";
    private static final Duration TO_RECONCILE = Duration.ofSeconds(150);
    private static final Template EXAMPLE = Template.read("config/gitops/flux/cities.yaml");

    /** How a reconciliation has ended, by the condition Ready. */
    public record Outcome(boolean ready, String message) {}

    private final KubernetesClient client;
    private final Path logs;
    private final GitServer git;
    private final List<Process> controllers = new ArrayList<>();
    private volatile String commit = "";

    private Flux(KubernetesClient client, Folder folder, Path logs) {
        this.client = client;
        this.logs = logs;
        git = new GitServer(folder.folder("git"));
    }

    /** The client and the kubeconfig are those of the cluster that holds Flux's resources. */
    public static Flux start(KubernetesClient client, Path kubeconfig, Path folder, Path logs) throws IOException {
        Path programs = Tools.flux();
        Path kubectl = Tools.installed().kubectl();
        Manifests.apply(kubectl, kubeconfig, programs.resolve("config/crd/bases"));
        new Kubectl(kubectl, kubeconfig)
                .require("wait", "--for=condition=Established", "crd", "--all", "--timeout=60s");
        client.resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(NAMESPACE)
                        .endMetadata()
                        .build())
                .create();
        Folder home = Folder.at(folder);
        var flux = new Flux(client, home, logs);
        flux.launch(
                programs.resolve("source-controller"),
                kubeconfig,
                home,
                "--storage-path=" + home.folder("artifacts").path(),
                "--storage-addr=" + ARTIFACTS,
                "--storage-adv-addr=" + ARTIFACTS);
        flux.launch(programs.resolve("kustomize-controller"), kubeconfig, home);
        flux.create("GitRepository", REPOSITORY, REPOSITORY, spec -> spec.put("url", flux.git.url()));
        return flux;
    }

    private void launch(Path program, Path kubeconfig, Folder home, String... more) throws IOException {
        var command = new ProcessBuilder("setsid", program.toString(), "--metrics-addr=0", "--health-addr=0")
                .redirectErrorStream(true)
                .redirectOutput(logs.resolve(program.getFileName() + ".log").toFile());
        command.command().addAll(List.of(more));
        // Nothing of the machine's proxies or clouds may reach it.
        command.environment().keySet().retainAll(List.of("PATH", "TMPDIR"));
        command.environment().put("HOME", home.path().toString());
        command.environment().put("KUBECONFIG", kubeconfig.toString());
        controllers.add(command.start());
    }

    public GitServer git() {
        return git;
    }

    /** Commits the repository's files, and waits until Flux has fetched them. */
    public void push(String message) {
        commit = git.commit(message);
        request("GitRepository", REPOSITORY);
        await(
                "GitRepository",
                REPOSITORY,
                status -> status.at("/artifact/revision").asText().endsWith(commit));
    }

    /** Lets Kustomizations apply to a city. */
    public void connect(City city, Path kubeconfig) {
        try {
            client.resource(new SecretBuilder()
                            .withNewMetadata()
                            .withName(city.name())
                            .withNamespace(NAMESPACE)
                            .endMetadata()
                            .addToStringData("value", Files.readString(kubeconfig))
                            .build())
                    .create();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Has the folder of this name applied to a city, with the settings that the example has for an estate. */
    public void add(String name, City city, Consumer<ObjectNode> change) {
        create("Kustomization", "orders-bandung", name, spec -> {
            spec.remove("dependsOn");
            spec.put("path", name).put("retryInterval", "5s");
            spec.withObject("/kubeConfig/secretRef").put("name", city.name());
            change.accept(spec);
        });
    }

    private void create(String kind, String example, String name, Consumer<ObjectNode> change) {
        List<HasMetadata> examples = client.resourceList(EXAMPLE.text()).items();
        JsonNode object = examples.stream()
                .filter(one -> one.getMetadata().getName().equals(example))
                .map(this::json)
                .findFirst()
                .orElseThrow();
        object.withObject("/metadata").put("name", name);
        change.accept(object.withObject("/spec"));
        all(kind)
                .resource(client.getKubernetesSerialization().convertValue(object, GenericKubernetesResource.class))
                .create();
    }

    /** Changes a Kustomization by a JSON merge patch. */
    public void change(String name, String patch) {
        patch("Kustomization", name, patch);
    }

    /** Waits until a Kustomization has applied the last commit, and all its objects are healthy. */
    public void awaitReady(String name) {
        await(
                "Kustomization",
                name,
                status -> ofLastCommit(status).filter(Outcome::ready).isPresent());
    }

    /** What {@code flux reconcile kustomization} does. */
    public Outcome reconcile(String name) {
        String request = request("Kustomization", name);
        return ofLastCommit(await(
                        "Kustomization",
                        name,
                        status -> status.path("lastHandledReconcileAt").asText().equals(request)
                                && ofLastCommit(status).isPresent()))
                .orElseThrow();
    }

    /** The lines of kustomize-controller's log so far, oldest first. */
    public List<JsonNode> log() {
        try {
            String text = Files.readString(logs.resolve("kustomize-controller.log"));
            return text.substring(0, text.lastIndexOf('\n') + 1)
                    .lines()
                    .filter(line -> line.startsWith("{"))
                    .map(line -> client.getKubernetesSerialization().unmarshal(line, JsonNode.class))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Optional<Outcome> ofLastCommit(JsonNode status) {
        return status.path("conditions")
                .valueStream()
                .filter(_ -> status.path("lastAttemptedRevision").asText().endsWith(commit))
                .filter(one -> one.path("type").asText().equals("Ready")
                        && !one.path("status").asText().equals("Unknown"))
                .map(one -> new Outcome(
                        one.path("status").asText().equals("True"),
                        one.path("message").asText()))
                .findFirst();
    }

    private String request(String kind, String name) {
        String request = UUID.randomUUID().toString();
        patch(
                kind,
                name,
                "{\"metadata\": {\"annotations\": {\"reconcile.fluxcd.io/requestedAt\": \"%s\"}}}".formatted(request));
        return request;
    }

    private void patch(String kind, String name, String patch) {
        all(kind).withName(name).patch(PatchContext.of(PatchType.JSON_MERGE), patch);
    }

    private JsonNode await(String kind, String name, Predicate<JsonNode> wanted) {
        return Patience.untilFound(
                "the %s %s".formatted(kind, name),
                TO_RECONCILE,
                () -> {
                    if (!controllers.stream().allMatch(Process::isAlive)) {
                        throw new IllegalStateException("a controller of Flux has ended: see its log in " + logs);
                    }
                    return Optional.of(status(kind, name)).filter(wanted);
                },
                () -> ": " + status(kind, name).path("conditions"));
    }

    private JsonNode status(String kind, String name) {
        return json(all(kind).withName(name).get()).path("status");
    }

    private JsonNode json(HasMetadata object) {
        return client.getKubernetesSerialization().convertValue(object, JsonNode.class);
    }

    private NonNamespaceOperation<GenericKubernetesResource, ?, Resource<GenericKubernetesResource>> all(String kind) {
        boolean source = kind.equals("GitRepository");
        return client.genericKubernetesResources(new ResourceDefinitionContext.Builder()
                        .withGroup((source ? "source" : "kustomize") + ".toolkit.fluxcd.io")
                        .withVersion("v1")
                        .withKind(kind)
                        .withPlural(source ? "gitrepositories" : "kustomizations")
                        .withNamespaced(true)
                        .build())
                .inNamespace(NAMESPACE);
    }

    @Override
    public void close() {
        controllers.forEach(Process::destroyForcibly);
        git.close();
    }
}
