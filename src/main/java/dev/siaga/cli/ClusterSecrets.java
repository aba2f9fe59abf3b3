package dev.siaga.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.siaga.adapter.cloudnativepg.ClusterState;
import dev.siaga.adapter.wire.PemTls;
import dev.siaga.cli.doctor.ClusterTls;
import dev.siaga.cli.doctor.ClusterTls.Login;
import dev.siaga.cli.doctor.ClusterTls.Pem;
import dev.siaga.rules.failover.model.Estate;
import io.fabric8.kubernetes.api.model.Secret;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads the certificates in the Secrets that a Cluster of CloudNativePG names. It keeps no private key. */
final class ClusterSecrets {
    static final String AUTHORITY = "ca.crt";
    static final String CERTIFICATE = "tls.crt";

    /** The Secrets of {@code spec.certificates}. */
    enum Role {
        SERVER_AUTHORITY("serverCASecret", "-ca"),
        CLIENT_AUTHORITY("clientCASecret", "-ca"),
        SERVER("serverTLSSecret", "-server"),
        REPLICATION("replicationTLSSecret", "-replication");

        private final String field;
        private final String suffix;

        Role(String field, String suffix) {
            this.field = field;
            this.suffix = suffix;
        }

        String secret(JsonNode cluster) {
            return named(cluster).orElse(cluster.at("/metadata/name").asText() + suffix);
        }

        private Optional<String> named(JsonNode cluster) {
            return Optional.of(cluster.at("/spec/certificates").path(field).asText())
                    .filter(name -> !name.isEmpty());
        }

        private Role authority() {
            return switch (this) {
                case SERVER_AUTHORITY, SERVER -> SERVER_AUTHORITY;
                case CLIENT_AUTHORITY, REPLICATION -> CLIENT_AUTHORITY;
            };
        }
    }

    private final JsonNode document;
    private final Function<String, Optional<Secret>> find;
    private final Map<String, Optional<Secret>> found = new HashMap<>();

    private ClusterSecrets(JsonNode document, Function<String, Optional<Secret>> find) {
        this.document = document;
        this.find = find;
    }

    static ClusterTls read(Cluster cluster, JsonNode document) {
        return read(document, name -> cluster.find(Secret.class, name));
    }

    static ClusterTls read(JsonNode document, Function<String, Optional<Secret>> find) {
        return new ClusterSecrets(document, find).tls();
    }

    private ClusterTls tls() {
        ClusterState cluster = ClusterState.parse(document);
        Map<String, JsonNode> byName = new HashMap<>();
        document.at("/spec/externalClusters")
                .forEach(entry -> byName.put(entry.path("name").asText(), entry));
        Map<Estate.Upstream, Login> entries = new HashMap<>();
        cluster.externals().stream()
                .flatMap(entry -> entry.address().stream())
                .forEach(address ->
                        cluster.at(address).ifPresent(used -> entries.put(address, login(byName.get(used.name())))));
        return new ClusterTls(
                cluster.name(),
                pem(Role.SERVER.secret(document), CERTIFICATE),
                pem(Role.CLIENT_AUTHORITY.secret(document), AUTHORITY),
                entries,
                new Login(
                        Optional.of(pem(Role.SERVER_AUTHORITY.secret(document), AUTHORITY)),
                        Optional.of(pem(Role.REPLICATION.secret(document), CERTIFICATE))));
    }

    private Login login(JsonNode entry) {
        return entry.at("/connectionParameters/sslmode").asText().equals("disable")
                ? new Login(Optional.empty(), Optional.empty())
                : new Login(pem(entry.path("sslRootCert")), pem(entry.path("sslCert")));
    }

    private Optional<Pem> pem(JsonNode selector) {
        return Optional.of(selector.path("name").asText())
                .filter(name -> !name.isEmpty())
                .map(name -> pem(name, selector.path("key").asText()));
    }

    /** CloudNativePG may still make a Secret of the Cluster. Any other that is missing has no certificate. */
    private Pem pem(String name, String key) {
        Optional<Role> role = Stream.of(Role.values())
                .filter(one -> one.secret(document).equals(name))
                .findFirst();
        return new Pem(
                name,
                role.filter(one -> one.authority().named(document).isEmpty()).isPresent(),
                FactFinder.known(() -> {
                    Optional<Secret> secret = found.computeIfAbsent(name, find);
                    if (secret.isEmpty() && role.isPresent()) {
                        throw new Problem("the Secret %s doesn't exist yet".formatted(name));
                    }
                    return secret.map(one -> one.getData().get(key))
                            .map(ClusterSecrets::certificates)
                            .orElse(List.of());
                }));
    }

    private static List<X509Certificate> certificates(String data) {
        try {
            return PemTls.certificates(new String(Base64.getDecoder().decode(data), StandardCharsets.US_ASCII)).stream()
                    .map(X509Certificate.class::cast)
                    .toList();
        } catch (CertificateException _) {
            return List.of();
        }
    }
}
