package dev.siaga.cli;

import static io.fabric8.kubernetes.client.utils.Utils.isNotNullOrEmpty;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.siaga.adapter.wire.PemTls;
import dev.siaga.operator.ApiSockets;
import dev.siaga.operator.ApiSockets.Silence;
import io.fabric8.kubernetes.api.model.NamedCluster;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.internal.CertUtils;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.fabric8.kubernetes.client.utils.TokenRefreshInterceptor;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The client of one context, while it is put together. Its Config is changed in place: a copy by ConfigBuilder fills every empty field from the current
 * context, also with that one's token and key.
 */
final class ClusterAccess {
    private static final Duration MACHINE_SILENT = Duration.ofSeconds(30);

    private final String context;
    private final Config config;
    /** The operator may be newer than the plugin, and write fields that it doesn't know. */
    private final KubernetesClientBuilder client = new KubernetesClientBuilder()
            .withKubernetesSerialization(new KubernetesSerialization(
                    new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES), true));

    ClusterAccess(String context, Config config) {
        this.context = context;
        this.config = config;
    }

    /** By itself, the client uses a proxy only for a server of the same scheme. */
    void through(String proxy) {
        config.setHttpProxy(proxy);
        config.setHttpsProxy(proxy);
        config.setNoProxy(new String[0]);
    }

    void use(BearerToken token) {
        client.withHttpClientBuilderConsumer(http -> http.addOrReplaceInterceptor(TokenRefreshInterceptor.NAME, token));
    }

    void show(String certificate, String key) {
        config.setClientCertData(certificate);
        config.setClientKeyData(key);
    }

    /** What is null or empty stays as it was. */
    void impersonate(String user, List<String> groups) {
        if (isNotNullOrEmpty(user)) {
            config.setImpersonateUsername(user);
        }
        if (groups != null && !groups.isEmpty()) {
            config.setImpersonateGroups(groups.toArray(String[]::new));
        }
    }

    void impersonateFurther(String uid, Map<String, List<String>> extra) {
        if (isNotNullOrEmpty(uid)) {
            config.setCustomHeaders(Map.of("Impersonate-Uid", uid));
        }
        if (extra != null) {
            // Each key becomes part of a header's name.
            config.setImpersonateExtras(extra.keySet().stream()
                    .collect(Collectors.toMap(
                            key -> URLEncoder.encode(key, StandardCharsets.UTF_8)
                                    .replace("+", "%20"),
                            extra::get)));
        }
    }

    /** What a login program is told of its cluster. */
    Map<String, Object> described(NamedCluster named) {
        var cluster = named.getCluster();
        var told = new HashMap<String, Object>();
        told.put("server", cluster.getServer());
        told.put("tls-server-name", cluster.getTlsServerName());
        told.put("insecure-skip-tls-verify", cluster.getInsecureSkipTlsVerify());
        told.put("proxy-url", cluster.getProxyUrl());
        authority()
                .ifPresent(pem -> told.put(
                        "certificate-authority-data", Base64.getEncoder().encodeToString(pem)));
        Kubeconfig.each(cluster.getExtensions())
                .filter(extension -> "client.authentication.k8s.io/exec".equals(extension.getName()))
                .forEach(extension -> told.put("config", extension.getExtension()));
        told.values().removeIf(Objects::isNull);
        return told;
    }

    Optional<String> namespace() {
        return Optional.ofNullable(config.getNamespace());
    }

    /** @param patience for an answer, in milliseconds */
    Cluster open(String namespace, int patience) {
        config.setRequestTimeout(patience);
        config.setConnectionTimeout(patience);
        config.setRequestRetryBackoffLimit(1);
        authority(); // so that a missing file is named
        readKey();
        // The request's own timeout comes first where it applies: it says better what happened.
        var allowed = new Silence(MACHINE_SILENT, Duration.ofMillis(patience).multipliedBy(2));
        String name = config.getTlsServerName();
        client.withHttpClientFactory(isNotNullOrEmpty(name) ? new ServerName(name, allowed) : new ApiSockets(allowed));
        config.setTlsServerName(null); // or the client warns that it ignores it
        return new Cluster(context, client.withConfig(config).build(), namespace);
    }

    private Optional<byte[]> authority() {
        return content("certificate-authority", config.getCaCertData(), config.getCaCertFile());
    }

    /** A key's first line needn't say its kind, and the client then takes it for RSA. The certificate always says it. */
    private void readKey() {
        Optional<byte[]> certificate =
                content("client-certificate", config.getClientCertData(), config.getClientCertFile());
        Optional<byte[]> key = content("client-key", config.getClientKeyData(), config.getClientKeyFile());
        if (certificate.isEmpty() || key.isEmpty()) {
            return;
        }
        String chain = blocks(certificate.get(), "CERTIFICATE");
        show(chain, blocks(key.get(), "PRIVATE KEY"));
        try {
            config.setClientKeyAlgo(PemTls.certificates(chain).stream()
                    .findFirst()
                    .orElseThrow(GeneralSecurityException::new)
                    .getPublicKey()
                    .getAlgorithm());
            SSLUtils.keyManagers(config);
        } catch (GeneralSecurityException | IOException | IllegalArgumentException _) {
            throw new Problem(
                    "the context %s: its client-certificate and client-key must be RSA or ECDSA, in PEM and without a password"
                            .formatted(context));
        }
    }

    /** One file may hold the certificate, the key and its curve. The client fails at any block that it didn't look for. */
    private static String blocks(byte[] pem, String kind) {
        return Pattern.compile("(?s)-----BEGIN ([A-Z ]*%s)-----.*?-----END \\1-----".formatted(kind))
                .matcher(new String(pem, StandardCharsets.US_ASCII))
                .results()
                .map(MatchResult::group)
                .collect(Collectors.joining("\n"));
    }

    private Optional<byte[]> content(String field, String data, String file) {
        try {
            return isNotNullOrEmpty(data) || isNotNullOrEmpty(file)
                    ? Optional.of(
                            CertUtils.getInputStreamFromDataOrFile(data, file).readAllBytes())
                    : Optional.empty();
        } catch (IOException _) {
            throw new Problem("the context %s: its %s %s can't be read: correct the path in the kubeconfig"
                    .formatted(context, field, file));
        }
    }
}
