package dev.siaga.cli;

import io.fabric8.kubernetes.api.model.AuthInfo;
import io.fabric8.kubernetes.api.model.Cluster;
import io.fabric8.kubernetes.api.model.Config;
import io.fabric8.kubernetes.api.model.Context;
import io.fabric8.kubernetes.api.model.NamedCluster;
import io.fabric8.kubernetes.api.model.NamedContext;
import io.fabric8.kubernetes.client.internal.KubeConfigUtils;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The files of a kubeconfig, read once. Where several have the same name for something, the first wins. Reading logs nobody in. */
final class Kubeconfig {
    /** What the context is called where there is only a Pod's ServiceAccount. */
    private static final String IN_POD = "default";

    private final List<Config> files = new ArrayList<>();
    private final Map<String, NamedContext> contexts = new HashMap<>();
    private final Map<String, NamedCluster> clusters = new HashMap<>();
    private final Map<String, KubeconfigUser> users = new HashMap<>();
    private final boolean fromEnvironment;

    /** That file, or else those of {@code $KUBECONFIG} that can be read. */
    Kubeconfig(Optional<Path> named) {
        fromEnvironment = named.isEmpty();
        named.map(Stream::of)
                .orElseGet(() -> io.fabric8.kubernetes.client.Config.getKubeconfigFilenames().stream()
                        .map(Path::of)
                        .filter(file -> Files.isRegularFile(file) && Files.isReadable(file)))
                .forEach(file -> parsed(file).ifPresent(content -> add(file, content)));
    }

    List<String> contexts() {
        return contexts.keySet().stream().sorted().toList();
    }

    /** How to reach the cluster of a context; of the current one for null. It has nothing of any other context. */
    ClusterAccess access(String wanted) {
        if ((wanted == null || wanted.equals(IN_POD)) && fromEnvironment && contexts.isEmpty()) {
            return new ClusterAccess(IN_POD, io.fabric8.kubernetes.client.Config.autoConfigure(null));
        }
        String name = Optional.ofNullable(wanted)
                .or(this::current)
                .orElseThrow(() -> new Problem(
                        "the kubeconfig has no current-context: name one with --context; it has " + listed()));
        if (!contexts.containsKey(name)) {
            throw new Problem("there is no context %s in the kubeconfig; it has %s".formatted(name, listed()));
        }
        Context context = contexts.get(name).getContext();
        NamedCluster cluster = Optional.ofNullable(clusters.get(context.getCluster()))
                .filter(found -> found.getCluster().getServer() != null)
                .orElseThrow(() -> new Problem(
                        "the context %s names the cluster %s, which has no server in the kubeconfig: add it with kubectl config set-cluster"
                                .formatted(name, context.getCluster())));
        var config = io.fabric8.kubernetes.client.Config.empty();
        KubeConfigUtils.merge(config, name, files.toArray(Config[]::new));
        if (fromEnvironment) {
            io.fabric8.kubernetes.client.Config.configFromSysPropsOrEnvVars(config);
            // The client renews the token of an auth-provider by reading all files again.
            config.setAutoConfigure(config.getAuthProvider() != null);
        }
        var access = new ClusterAccess(name, config);
        Optional.ofNullable(cluster.getCluster().getProxyUrl()).ifPresent(access::through);
        Optional.ofNullable(users.get(context.getUser())).ifPresent(user -> user.logIn(access, cluster));
        return access;
    }

    /** For contexts that name none, since an estate has the same namespace in all its cities. */
    Optional<String> usualNamespace() {
        return current()
                .filter(_ -> fromEnvironment)
                .map(contexts::get)
                .map(named -> named.getContext().getNamespace());
    }

    private Optional<String> current() {
        return files.stream()
                .flatMap(file -> Stream.ofNullable(file.getCurrentContext()))
                .filter(name -> !name.isEmpty())
                .findFirst();
    }

    private String listed() {
        return contexts.isEmpty() ? "none" : String.join(", ", contexts());
    }

    private void add(Path file, Config content) {
        files.add(content);
        each(content.getContexts()).filter(one -> one.getContext() != null).forEach(one -> {
            one.setContext(withoutEmpty(one.getContext(), Context.class));
            contexts.putIfAbsent(one.getName(), one);
        });
        each(content.getClusters()).filter(one -> one.getCluster() != null).forEach(one -> {
            one.setCluster(withoutEmpty(one.getCluster(), Cluster.class));
            clusters.putIfAbsent(one.getName(), one);
        });
        each(content.getUsers()).filter(one -> one.getUser() != null).forEach(one -> {
            AuthInfo user = withoutEmpty(one.getUser(), AuthInfo.class);
            users.putIfAbsent(one.getName(), new KubeconfigUser(user, file.toAbsolutePath()));
            // The client would run it in a shell, and take its messages for its answer.
            one.setUser(user.edit().withExec(null).build());
        });
    }

    /** For kubectl, an empty text is the same as none. */
    private static <T> T withoutEmpty(T entry, Class<T> kind) {
        Map<?, ?> fields = Serialization.unmarshal(Serialization.asJson(entry), Map.class);
        fields.values().removeIf(""::equals);
        return Serialization.unmarshal(Serialization.asJson(fields), kind);
    }

    static <T> Stream<T> each(List<T> orNull) {
        return Stream.ofNullable(orNull).flatMap(List::stream);
    }

    private static Optional<Config> parsed(Path file) {
        if (!Files.isReadable(file)) {
            throw new Problem("the kubeconfig %s can't be read".formatted(file));
        }
        try {
            // A pipe has no size, and can be read only once.
            boolean empty = Files.isRegularFile(file) && Files.size(file) == 0;
            return empty ? Optional.empty() : Optional.of(KubeConfigUtils.parseConfig(file.toFile()));
        } catch (IOException | RuntimeException e) {
            throw new Problem("the kubeconfig %s isn't one: see what kubectl config view says of it".formatted(file));
        }
    }
}
