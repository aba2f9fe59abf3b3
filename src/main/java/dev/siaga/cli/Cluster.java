package dev.siaga.cli;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One API server as a context of the kubeconfig leads to it, and the namespace that is meant there. */
public record Cluster(String context, KubernetesClient client, String namespace) implements AutoCloseable {
    private static final int UNPROCESSABLE = 422;

    /** The same API server, and another namespace of it. */
    public Cluster in(String other) {
        return new Cluster(context, client, other);
    }

    /** All objects of a kind in the namespace, by name. */
    <T extends HasMetadata> List<T> all(Class<T> kind) {
        return all(kind, false, null);
    }

    /**
     * The same, or those of all namespaces, by namespace and name.
     *
     * @param labels as kubectl takes them; null for any
     */
    public <T extends HasMetadata> List<T> all(Class<T> kind, boolean everywhere, String labels) {
        var wanted = new ListOptionsBuilder().withLabelSelector(labels).build();
        return asked(
                kind,
                () -> (everywhere
                                ? client.resources(kind).inAnyNamespace()
                                : client.resources(kind).inNamespace(namespace))
                        .list(wanted).getItems().stream()
                                .sorted(Comparator.<T, String>comparing(
                                                object -> object.getMetadata().getNamespace())
                                        .thenComparing(
                                                object -> object.getMetadata().getName()))
                                .toList());
    }

    /**
     * The objects of each namespace, from one request for all. A user who may not list them in all namespaces asks for
     * each one.
     */
    <T extends HasMetadata> Function<String, List<T>> byNamespace(Class<T> kind) {
        try {
            Map<String, List<T>> listed = all(kind, true, null).stream()
                    .collect(
                            Collectors.groupingBy(object -> object.getMetadata().getNamespace()));
            return where -> listed.getOrDefault(where, List.of());
        } catch (Problem.Forbidden _) {
            return where -> in(where).all(kind);
        }
    }

    public <T extends HasMetadata> T named(Class<T> kind, String typed) {
        String name = bare(kind, typed);
        return Optional.ofNullable(asked(
                        kind,
                        () -> client.resources(kind)
                                .inNamespace(namespace)
                                .withName(name)
                                .get()))
                .orElseThrow(() -> new Problem("there is no %s %s in the namespace %s (context %s)"
                        .formatted(HasMetadata.getKind(kind), name, namespace, context)));
    }

    /** The name alone: {@code -o name} prints it with its kind before it. */
    private static String bare(Class<? extends HasMetadata> kind, String typed) {
        int slash = typed.indexOf('/');
        String before = typed.substring(0, Math.max(0, slash)).replaceFirst("\\..*", "");
        return Stream.of(HasMetadata.getSingular(kind), HasMetadata.getPlural(kind))
                        .anyMatch(before::equalsIgnoreCase)
                ? typed.substring(slash + 1)
                : typed;
    }

    /** The one that is named; the only one there is, when none is. */
    <T extends HasMetadata> T meant(Class<T> kind, Optional<String> name) {
        if (name.isPresent()) {
            return named(kind, name.get());
        }
        List<T> all = all(kind);
        return switch (all.size()) {
            case 0 ->
                throw new Problem("there is no %s in the namespace %s (context %s): name another with -n"
                        .formatted(HasMetadata.getKind(kind), namespace, context));
            case 1 -> all.getFirst();
            default ->
                throw new Problem("there are several: name one of "
                        + String.join(
                                ", ",
                                all.stream()
                                        .map(one -> one.getMetadata().getName())
                                        .toList()));
        };
    }

    public <T extends HasMetadata> T create(T object) {
        return asked(object.getClass(), () -> client.resource(object).create());
    }

    /** A JSON merge patch. */
    public <T extends HasMetadata> T patch(T object, String mergePatch) {
        return asked(
                object.getClass(),
                () -> client.resource(object).patch(PatchContext.of(PatchType.JSON_MERGE), mergePatch));
    }

    /** Sets one annotation, or removes it if the value is null. */
    <T extends HasMetadata> T annotate(T object, String name, String value) {
        return patch(
                object,
                Serialization.asJson(Map.of("metadata", Map.of("annotations", Collections.singletonMap(name, value)))));
    }

    /** One object of any kind by its name; empty when there is none. */
    public <T extends HasMetadata> Optional<T> find(Class<T> kind, String name) {
        return find(kind, namespace, name);
    }

    /** The same in another namespace, such as the operators'. */
    public <T extends HasMetadata> Optional<T> find(Class<T> kind, String where, String name) {
        return Optional.ofNullable(asked(
                kind,
                () -> client.resources(kind).inNamespace(where).withName(name).get()));
    }

    /** Asks the API server, and says in words what it answered when that was no. */
    public <R> R asked(Class<? extends HasMetadata> kind, Supplier<R> question) {
        try {
            return question.get();
        } catch (KubernetesClientException e) {
            throw problem(HasMetadata.getKind(kind), e);
        }
    }

    /** What an exception means to whoever typed the command. */
    public Problem problem(String kind, KubernetesClientException e) {
        return switch (e.getCode()) {
            case HttpURLConnection.HTTP_CONFLICT -> new Problem.Conflict();
            case HttpURLConnection.HTTP_NOT_FOUND ->
                new Problem(
                        told(e).startsWith("namespaces ")
                                ? "the context %s: %s: name another with -n".formatted(context, told(e))
                                : "the cluster of the context %s has no kind %s: install Siaga there, or choose another with --context"
                                        .formatted(context, kind));
            case HttpURLConnection.HTTP_UNAUTHORIZED ->
                new Problem(
                        "the context %s: You must be logged in to the server (Unauthorized): log in again, as your kubeconfig does it"
                                .formatted(context));
            case HttpURLConnection.HTTP_FORBIDDEN ->
                new Problem.Forbidden("the context %s may not do that: %s".formatted(context, told(e)));
            case UNPROCESSABLE -> new Problem(refusal(e));
            default ->
                new Problem("the context %s: %s"
                        .formatted(context, Unanswered.why(e, server()).orElseGet(() -> told(e))));
        };
    }

    private URI server() {
        return URI.create(client.getConfiguration().getMasterUrl());
    }

    private static String told(KubernetesClientException e) {
        return Optional.ofNullable(e.getStatus()).map(Status::getMessage).orElse(e.getMessage());
    }

    /** What the rules of the resource say, without the API server's preamble. */
    private static String refusal(KubernetesClientException e) {
        return told(e).replaceFirst("^.* is invalid: ", "");
    }

    @Override
    public void close() {
        client.close();
    }
}
