package dev.siaga.cli;

import io.fabric8.kubernetes.api.model.AuthInfo;
import io.fabric8.kubernetes.api.model.NamedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** What a kubeconfig says of a user, and the client doesn't read as kubectl does. Without it the plugin would have other rights. */
final class KubeconfigUser {
    private final AuthInfo user;
    private final Path kubeconfig;
    private final Map<String, LoginProgram> logins = new ConcurrentHashMap<>();

    KubeconfigUser(AuthInfo user, Path kubeconfig) {
        this.user = user;
        this.kubeconfig = kubeconfig;
    }

    void logIn(ClusterAccess access, NamedCluster cluster) {
        access.impersonate(user.getAs(), user.getAsGroups());
        access.impersonateFurther(user.getAsUid(), user.getAsUserExtra());
        if (user.getTokenFile() != null) {
            access.use(new BearerToken(filedToken(), _ -> filedToken()));
        } else if (user.getExec() != null && !hasCredentials()) {
            // Cities that share a user ask for one password, unless the program is told the cluster.
            boolean told = Boolean.TRUE.equals(user.getExec().getProvideClusterInfo());
            LoginProgram program = logins.computeIfAbsent(
                    told ? cluster.getName() : "",
                    _ -> new LoginProgram(user.getExec(), kubeconfig, told ? access.described(cluster) : Map.of()));
            LoginProgram.Login login = program.login();
            access.use(new BearerToken(login.token(), program::insteadOf));
            if (!login.certificate().isEmpty()) {
                access.show(login.certificate(), login.key());
            }
        }
    }

    private boolean hasCredentials() {
        return Stream.of(
                        user.getToken(),
                        user.getUsername(),
                        user.getClientCertificate(),
                        user.getClientCertificateData())
                .anyMatch(Objects::nonNull);
    }

    /** The file comes before a token beside it, since it may be newer. */
    private String filedToken() {
        Path file = kubeconfig.resolveSibling(user.getTokenFile());
        try {
            return Files.readString(file).strip();
        } catch (IOException _) {
            if (user.getToken() != null) {
                return user.getToken();
            }
            throw new Problem("the tokenFile %s can't be read: correct its path in %s".formatted(file, kubeconfig));
        }
    }
}
