package dev.siaga.agent;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.siaga.adapter.wire.Fields;
import dev.siaga.adapter.wire.MalformedAnswer;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;

/**
 * Asks the API server whether this instance may hold its Cluster's Lease now. The request is a dry run, so it changes
 * nothing, and needs no right that the instance lacks. The admission policy answers it by the city's permit.
 */
final class PermitCheck {
    /** The refusals of config/components/cloudnativepg/admission.yaml begin so. Other errors are no verdict. */
    static final String REFUSAL = "this instance may not be primary";

    private static final DateTimeFormatter MICRO_TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSS'Z'").withZone(ZoneOffset.UTC);
    /** The instance manager renews the Lease too, and a write over an older version is a conflict. */
    private static final int TRIES = 3;

    private record Reply(int status, byte[] body) {}

    private final AgentSettings settings;
    private final Permission permission;
    private final URI lease;
    private final SSLSocketFactory tls;

    PermitCheck(AgentSettings settings, Permission permission) throws IOException {
        this.settings = settings;
        this.permission = permission;
        this.lease = settings.apiServer()
                .resolve("/apis/coordination.k8s.io/v1/namespaces/%s/leases/%s"
                        .formatted(
                                Files.readString(settings.account().resolve("namespace"))
                                        .strip(),
                                settings.cluster()));
        this.tls = trusting(settings.account().resolve("ca.crt"));
    }

    /** Answers why there is no verdict; empty if the permission has one now. */
    Optional<String> ask() {
        try {
            int status = HttpURLConnection.HTTP_CONFLICT;
            for (int tried = 0; tried < TRIES && status == HttpURLConnection.HTTP_CONFLICT; tried++) {
                status = askOnce();
            }
            return status == HttpURLConnection.HTTP_OK
                    ? Optional.empty()
                    : Optional.of("the API server answers HTTP " + status);
        } catch (IOException | MalformedAnswer e) {
            return Optional.of(e.toString());
        }
    }

    private int askOnce() throws IOException {
        Reply read = send("GET", lease, new byte[0]);
        if (read.status() != HttpURLConnection.HTTP_OK) {
            return read.status();
        }
        if (!(Fields.tree(read.body()) instanceof ObjectNode held)) {
            throw new MalformedAnswer("no Lease");
        }
        long sent = System.nanoTime();
        held.withObject("/spec")
                .put("holderIdentity", settings.pod())
                .put("renewTime", MICRO_TIME.format(Instant.now()));
        Reply verdict =
                send("PUT", URI.create(lease + "?dryRun=All"), held.toString().getBytes(StandardCharsets.UTF_8));
        boolean admitted = verdict.status() == HttpURLConnection.HTTP_OK;
        if (!admitted && !new String(verdict.body(), StandardCharsets.UTF_8).contains(REFUSAL)) {
            return verdict.status();
        }
        permission.answered(sent, admitted);
        return HttpURLConnection.HTTP_OK;
    }

    /** Half the timeout for each request leaves time to try another API server. */
    private Reply send(String method, URI address, byte[] body) throws IOException {
        Duration timeout = settings.retryTimeout().dividedBy(2);
        var connection = (HttpsURLConnection) address.toURL().openConnection();
        connection.setSSLSocketFactory(tls);
        connection.setConnectTimeout(Math.toIntExact(timeout.toMillis()));
        connection.setReadTimeout(Math.toIntExact(timeout.toMillis()));
        connection.setInstanceFollowRedirects(false);
        connection.setRequestMethod(method);
        connection.setRequestProperty("User-Agent", "siaga-agent");
        connection.setRequestProperty("Accept", "application/json");
        // The kubelet replaces the token from time to time.
        connection.setRequestProperty(
                "Authorization",
                "Bearer "
                        + Files.readString(settings.account().resolve("token")).strip());
        if (body.length > 0) {
            connection.setRequestProperty("Content-Type", "application/json");
            connection.setDoOutput(true);
            connection.getOutputStream().write(body);
        }
        int status = connection.getResponseCode();
        try (InputStream answer = status < HttpURLConnection.HTTP_BAD_REQUEST
                ? connection.getInputStream()
                : connection.getErrorStream()) {
            return new Reply(status, answer == null ? new byte[0] : answer.readAllBytes());
        }
    }

    private static SSLSocketFactory trusting(Path authority) throws IOException {
        try (InputStream pem = Files.newInputStream(authority)) {
            KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
            trusted.load(null, null);
            for (Certificate certificate :
                    CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
                trusted.setCertificateEntry("authority-" + trusted.size(), certificate);
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(trusted);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context.getSocketFactory();
        } catch (GeneralSecurityException e) {
            throw new IOException(authority + " holds no usable certificate", e);
        }
    }
}
