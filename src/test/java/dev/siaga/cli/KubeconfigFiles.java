package dev.siaga.cli;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.lab.CertificateAuthority;
import dev.siaga.lab.Credentials;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** A kubeconfig in several files, with the certificates, the token and the login program that it may name. */
final class KubeconfigFiles {
    private static final String VERSION = "client.authentication.k8s.io/v1beta1";
    private static final String LOGIN = "apiVersion: %s, command: ./login".formatted(VERSION);
    static final String CERTIFICATE = "client-certificate: tls.crt, client-key: tls.key";

    private final Path folder;

    KubeconfigFiles(Path folder, CertificateAuthority authority) throws IOException {
        this.folder = folder;
        Credentials admin = authority.client("CN=admin");
        write("ca.crt", authority.certificatePem().strip());
        write("tls.crt", admin.certificate());
        write("tls.key", admin.key());
        write("both.pem", admin.certificate() + admin.key());
        write("token", "filed\n");
        write(
                "certificate.json",
                answer(Map.of("clientCertificateData", admin.certificate(), "clientKeyData", admin.key())));
        write("empty", "");
        login("token \"$1$WORD\"");
    }

    /** As {@code $KUBECONFIG} lists them. */
    String paths() {
        return "%1$s/missing:%1$s/empty:%1$s/first:%1$s/second".formatted(folder);
    }

    /** As if {@code $KUBECONFIG} named them. */
    <T> T inUse(Supplier<T> work) {
        System.setProperty("kubeconfig", paths());
        try {
            return work.get();
        } finally {
            System.clearProperty("kubeconfig");
        }
    }

    void kubeconfig(Doorman door, String cluster, String user) throws IOException {
        write(
                "first",
                "current-context: jakarta\nusers: [{name: u, user: {%s}}]".formatted(user.replace("LOGIN", LOGIN)));
        write("second", """
                clusters: [{name: c, cluster: {server: "%s", %s}}]
                contexts:
                  - {name: jakarta, context: {cluster: c, user: u, namespace: orders}}
                  - {name: medan, context: {cluster: c, user: u}}
                  - {name: bogor, context: {cluster: c}}
                  - {name: bandung, context: {cluster: c, user: b}}
                  - {name: surabaya, context: {cluster: c, user: s}}
                users: [{name: u, user: {token: hidden}}, {name: b, user: {token: bandung}}, {name: s, user: {%s}}]
                """.formatted(door.url(), cluster, CERTIFICATE));
    }

    /** The program that LOGIN stands for in a user. Its script can answer by {@code token WORD}. */
    void login(String script) throws IOException {
        assertTrue(write("login", """
                #!/bin/sh
                cd "$(dirname "$0")"
                echo $KUBERNETES_EXEC_INFO >>logins
                echo 'a login program may warn' >&2
                token() { printf '%s' "$1"; }
                %s
                """.formatted(answer(Map.of("token", "%s")), script))
                .toFile()
                .setExecutable(true));
    }

    private static String answer(Map<String, String> status) {
        return Serialization.asJson(Map.of("kind", "ExecCredential", "apiVersion", VERSION, "status", status));
    }

    /** What that program was told, a line for each run. */
    List<String> logins() throws IOException {
        return Files.readAllLines(folder.resolve("logins"));
    }

    Path write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }
}
