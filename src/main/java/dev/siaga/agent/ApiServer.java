package dev.siaga.agent;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** The API server, asked with the Pod's own ServiceAccount. The Kubernetes client would double the agent's memory. */
final class ApiServer {
    record Reply(int status, String body) {
        boolean succeeded() {
            return status == HttpURLConnection.HTTP_OK || status == HttpURLConnection.HTTP_CREATED;
        }
    }

    private final AgentSettings settings;
    private final String namespace;
    private final HttpClient client;

    ApiServer(AgentSettings settings) throws IOException {
        this.settings = settings;
        this.namespace =
                Files.readString(settings.account().resolve("namespace")).strip();
        // With HTTP/1.1 a timeout closes the connection, so the next request may reach another API server.
        this.client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(trusting(settings.account().resolve("ca.crt")))
                .executor(Runnable::run)
                .build();
    }

    /** @param api such as {@code api/v1} */
    URI address(String api, String resource, String name) {
        return settings.apiServer().resolve("/%s/namespaces/%s/%s/%s".formatted(api, namespace, resource, name));
    }

    Reply get(URI address, Duration timeout) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(address), timeout);
    }

    String namespace() {
        return namespace;
    }

    /** The public keys of ServiceAccounts' tokens, as a JSON Web Key Set. */
    String signingKeys(Duration timeout) throws IOException, InterruptedException {
        Reply reply = get(settings.apiServer().resolve("/openid/v1/jwks"), timeout);
        if (!reply.succeeded()) {
            throw new IOException("the API server answers HTTP " + reply.status());
        }
        return reply.body();
    }

    /** A dry run: it changes nothing, and is judged like a real write. */
    Reply tryUpdate(URI address, JsonNode object, Duration timeout) throws IOException, InterruptedException {
        return send(
                HttpRequest.newBuilder(URI.create(address + "?dryRun=All"))
                        .header("Content-Type", "application/json")
                        .PUT(BodyPublishers.ofString(object.toString())),
                timeout);
    }

    /** The same as a server-side apply, which needs no read and doesn't mind if the object is missing. */
    Reply tryApply(URI address, JsonNode object, Duration timeout) throws IOException, InterruptedException {
        return send(
                HttpRequest.newBuilder(URI.create(address + "?dryRun=All&force=true&fieldManager=siaga-agent"))
                        .header("Content-Type", "application/apply-patch+yaml")
                        .method("PATCH", BodyPublishers.ofString(object.toString())),
                timeout);
    }

    private Reply send(HttpRequest.Builder request, Duration timeout) throws IOException, InterruptedException {
        // The kubelet replaces the token from time to time.
        String token = Files.readString(settings.account().resolve("token")).strip();
        request.headers(
                "User-Agent", "siaga-agent", "Accept", "application/json, */*", "Authorization", "Bearer " + token);
        // The request's own timeout would end with the headers of the answer.
        Future<HttpResponse<String>> answer = client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString());
        try {
            HttpResponse<String> response = answer.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            return new Reply(response.statusCode(), response.body());
        } catch (ExecutionException e) {
            throw new IOException(e.getCause().toString(), e);
        } catch (TimeoutException e) {
            answer.cancel(true);
            throw new IOException("it didn't answer in time", e);
        }
    }

    private static SSLContext trusting(Path authority) throws IOException {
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
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException(authority + " holds no usable certificate", e);
        }
    }
}
