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
 *
 * <p>No permit lasts for a year. So a request for a renewal that far ahead is admitted only if the policy isn't bound to
 * the Cluster, which means that Siaga doesn't manage it.
 */
final class PermitCheck {
    /** The refusals of config/components/cloudnativepg/admission.yaml begin so. Other errors are no verdict. */
    static final String REFUSAL = "this instance may not be primary";

    private static final DateTimeFormatter MICRO_TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSS'Z'").withZone(ZoneOffset.UTC);
    /** The instance manager renews the Lease too, and a write over an older version is a conflict. */
    private static final int TRIES = 3;

    private static final Duration BEYOND_EVERY_PERMIT = Duration.ofDays(365);
    /** So often the agent asks whether Siaga still manages the Cluster. While it doesn't, the agent asks each time. */
    private static final Duration BINDING_CHECK_EVERY = Duration.ofSeconds(5);

    /** An answer of the API server that is neither a yes nor the admission policy's no. */
    private static final class NoVerdict extends IOException {
        private static final long serialVersionUID = 1;
        private final int status;

        NoVerdict(int status) {
            super("the API server answers HTTP " + status);
            this.status = status;
        }
    }

    private record Reply(int status, byte[] body) {}

    private final AgentSettings settings;
    private final Deadline deadline;
    private final URI lease;
    private final SSLSocketFactory tls;
    private Duration bindingCheckAt = Duration.ZERO;

    PermitCheck(AgentSettings settings, Deadline deadline) throws IOException {
        this.settings = settings;
        this.deadline = deadline;
        this.lease = settings.apiServer()
                .resolve("/apis/coordination.k8s.io/v1/namespaces/%s/leases/%s"
                        .formatted(
                                Files.readString(settings.account().resolve("namespace"))
                                        .strip(),
                                settings.cluster()));
        this.tls = trusting(settings.account().resolve("ca.crt"));
    }

    /** Updates the deadline by the verdict. Without a verdict it leaves the deadline alone, and returns why. */
    Optional<String> ask() {
        for (int tried = 1; ; tried++) {
            try {
                askOnce();
                return Optional.empty();
            } catch (NoVerdict e) {
                if (e.status != HttpURLConnection.HTTP_CONFLICT || tried == TRIES) {
                    return Optional.of(e.getMessage());
                }
            } catch (IOException | MalformedAnswer e) {
                return Optional.of(e.toString());
            }
        }
    }

    private void askOnce() throws IOException {
        Reply read = send("GET", lease, new byte[0]);
        if (read.status() != HttpURLConnection.HTTP_OK) {
            throw new NoVerdict(read.status());
        }
        if (!(Fields.tree(read.body()) instanceof ObjectNode held)) {
            throw new MalformedAnswer("no Lease");
        }
        // Counted from before the request, so that a late answer extends nothing.
        Duration sent = Deadline.now();
        if (!admits(held, Instant.now())) {
            deadline.expire();
            return;
        }
        boolean lifted = deadline.isLifted();
        if (!lifted) {
            deadline.set(sent.plus(settings.retryTimeout()));
        }
        if (lifted || sent.compareTo(bindingCheckAt) >= 0) {
            if (admits(held, Instant.now().plus(BEYOND_EVERY_PERMIT))) {
                deadline.lift();
            } else {
                deadline.set(sent.plus(settings.retryTimeout()));
            }
            bindingCheckAt = sent.plus(BINDING_CHECK_EVERY);
        }
    }

    private boolean admits(ObjectNode held, Instant renewal) throws IOException {
        held.withObject("/spec").put("holderIdentity", settings.pod()).put("renewTime", MICRO_TIME.format(renewal));
        Reply verdict =
                send("PUT", URI.create(lease + "?dryRun=All"), held.toString().getBytes(StandardCharsets.UTF_8));
        boolean admitted = verdict.status() == HttpURLConnection.HTTP_OK;
        if (!admitted && !new String(verdict.body(), StandardCharsets.UTF_8).contains(REFUSAL)) {
            throw new NoVerdict(verdict.status());
        }
        return admitted;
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
