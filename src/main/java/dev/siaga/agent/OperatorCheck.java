package dev.siaga.agent;

import dev.siaga.adapter.agent.AgentStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jose4j.jwk.JsonWebKey;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwt.consumer.InvalidJwtException;
import org.jose4j.jwt.consumer.JwtConsumerBuilder;
import org.jose4j.keys.resolvers.JwksVerificationKeyResolver;
import org.jose4j.lang.JoseException;
import org.jose4j.lang.UnresolvableKeyException;

/**
 * Whether a caller is Siaga's operator. It shows a token of its ServiceAccount that is valid only for the agents of this
 * namespace. Every ServiceAccount may read the API server's public keys, so this needs no permission and no Secret.
 */
final class OperatorCheck {
    /** A caller with an unknown key makes the agent read the keys again, but not more often than this. */
    private static final Duration READ_EVERY = Duration.ofSeconds(2);

    private static final int CLOCK_SKEW_SECONDS = 60;

    private final ApiServer api;
    private final String operator;
    private final AtomicLong readAt = new AtomicLong(System.nanoTime() - READ_EVERY.toNanos());
    private final ChangeLog failures = new ChangeLog();
    private volatile List<JsonWebKey> keys = List.of();

    OperatorCheck(ApiServer api, String operatorNamespace) {
        this.api = api;
        this.operator = "system:serviceaccount:%s:%s".formatted(operatorNamespace, AgentStatus.OPERATOR_ACCOUNT);
    }

    boolean accepts(String token) throws InterruptedException {
        try {
            verify(token);
            return true;
        } catch (InvalidJwtException e) {
            return e.getCause() instanceof UnresolvableKeyException && readKeys() && accepts(token);
        }
    }

    private void verify(String token) throws InvalidJwtException {
        new JwtConsumerBuilder()
                .setVerificationKeyResolver(new JwksVerificationKeyResolver(keys))
                .setExpectedSubject(operator)
                .setExpectedAudience(AgentStatus.audience(api.namespace()))
                .setRequireExpirationTime()
                .setAllowedClockSkewInSeconds(CLOCK_SKEW_SECONDS)
                .build()
                .process(token);
    }

    /** Answers whether it has read them. The known keys stay while the API server is away. */
    private boolean readKeys() throws InterruptedException {
        long last = readAt.get();
        if (System.nanoTime() - last < READ_EVERY.toNanos() || !readAt.compareAndSet(last, System.nanoTime())) {
            return false;
        }
        try {
            keys = new JsonWebKeySet(api.signingKeys(READ_EVERY)).getJsonWebKeys();
            return true;
        } catch (IOException | JoseException e) {
            failures.say("The operator's token can't be verified without /openid/v1/jwks: " + e.getMessage());
            return false;
        } finally {
            readAt.set(System.nanoTime());
        }
    }
}
