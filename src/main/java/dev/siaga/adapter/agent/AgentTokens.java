package dev.siaga.adapter.agent;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.fabric8.kubernetes.api.model.authentication.TokenRequestBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** The tokens by which the agents know the operator. The API server accepts none of them, because of their audience. */
@Singleton
public class AgentTokens {
    /** Long, so that the members can still be polled while the API server is away. */
    private static final Duration VALID_FOR = Duration.ofHours(12);

    private static final Duration RENEW_AFTER = Duration.ofMinutes(30);
    private static final Duration RETRY_AFTER = Duration.ofSeconds(5);

    private record Token(String text, long renewAt) {}

    private final KubernetesClient client;
    private final String operators;

    private final Cache<String, Token> tokens =
            Caffeine.newBuilder().expireAfterWrite(VALID_FOR).build();

    public AgentTokens(KubernetesClient client, @ConfigProperty(name = "siaga.namespace") String operators) {
        this.client = client;
        this.operators = operators;
    }

    /** Only the first call for a namespace waits for the API server. */
    public String of(String namespace) throws IOException {
        Token known = tokens.getIfPresent(namespace);
        if (known == null) {
            return request(namespace);
        }
        if (System.nanoTime() - known.renewAt() >= 0) {
            renew(namespace, known);
        }
        return known.text();
    }

    /** An agent has refused it. The API server may have another key by now. */
    void refused(String namespace) {
        long soon = System.nanoTime() + RETRY_AFTER.toNanos();
        tokens.asMap()
                .computeIfPresent(
                        namespace, (_, known) -> known.renewAt() - soon > 0 ? new Token(known.text(), soon) : known);
    }

    private void renew(String namespace, Token known) {
        if (tokens.asMap()
                .replace(namespace, known, new Token(known.text(), System.nanoTime() + RETRY_AFTER.toNanos()))) {
            Thread.startVirtualThread(() -> {
                try {
                    request(namespace);
                } catch (IOException _) {
                    // The known token lasts for hours, and a later call tries again.
                }
            });
        }
    }

    private String request(String namespace) throws IOException {
        try {
            String text = client.serviceAccounts()
                    .inNamespace(operators)
                    .withName(AgentStatus.OPERATOR_ACCOUNT)
                    .tokenRequest(new TokenRequestBuilder()
                            .withNewSpec()
                            .withAudiences(AgentStatus.audience(namespace))
                            .withExpirationSeconds(VALID_FOR.toSeconds())
                            .endSpec()
                            .build())
                    .getStatus()
                    .getToken();
            tokens.put(namespace, new Token(text, System.nanoTime() + RENEW_AFTER.toNanos()));
            return text;
        } catch (KubernetesClientException e) {
            throw new IOException(
                    e.getCode() == HttpURLConnection.HTTP_FORBIDDEN
                            ? "the operator may not ask for a token of its ServiceAccount: apply config/rbac of this version"
                            : "the API server gives the operator no token for the agents",
                    e);
        }
    }
}
