package dev.siaga.adapter.notify;

import com.fasterxml.jackson.databind.JsonNode;
import dev.siaga.adapter.wire.BoundedExchange;
import dev.siaga.adapter.wire.HttpOutcome;
import dev.siaga.adapter.wire.KeptClients;
import dev.siaga.adapter.wire.PemTls;
import dev.siaga.adapter.wire.Reach;
import dev.siaga.adapter.wire.RestClients;
import dev.siaga.rules.incident.Courier.Receipt;
import io.quarkus.rest.client.reactive.QuarkusRestClientBuilder;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Posts JSON within bounds of time and size, and makes a receipt of whatever comes back. Of an answer only the status is kept: whoever names an
 * address must not read through Siaga what is behind it.
 */
final class Webhook {
    /** Request timeout, too early, too many requests: the same request may succeed later. */
    private static final Set<Integer> PATIENCE = Set.of(408, 425, 429);

    private final KeptClients<Optional<String>, WebhookApi> clients = new KeptClients<>();
    private final NotifySettings settings;
    private final Reach reach;
    private final BoundedExchange exchange;
    private final Duration attempt;

    Webhook(NotifySettings settings, Reach reach) {
        this.attempt = settings.attempt();
        this.exchange = new BoundedExchange(settings.maxAnswer());
        this.settings = settings;
        this.reach = reach;
    }

    Receipt json(String url, SinkAccess access, String key, JsonNode body) {
        return json(url, access, key, body, _ -> Optional.empty());
    }

    /** @param remedy what to do about a refusal with that body. It must quote no text of it */
    Receipt json(String url, SinkAccess access, String key, JsonNode body, Function<byte[], Optional<String>> remedy) {
        return post(() -> api(access).json(url, authorization(access), key, bytes(body)), remedy);
    }

    Receipt cloudEvent(String url, SinkAccess access, String key, JsonNode body) {
        return post(() -> api(access).cloudEvent(url, authorization(access), key, bytes(body)), _ -> Optional.empty());
    }

    /** What is there, if anything is. */
    Optional<byte[]> read(String url, SinkAccess access) {
        HttpOutcome outcome = exchange.perform(() -> api(access).read(url, authorization(access)), attempt);
        return outcome instanceof HttpOutcome.Replied(int status, byte[] body) && status / 100 == 2
                ? Optional.of(body)
                : Optional.empty();
    }

    /** One for each authority that is trusted; every call names its own address. */
    private WebhookApi api(SinkAccess access) {
        return clients.by(access.authority(), authority -> {
            QuarkusRestClientBuilder builder = RestClients.to(
                            URI.create("https://sink.invalid"), settings.connect(), settings.attempt())
                    .register(reach.of("the sink's url"));
            authority.map(PemTls::trusting).ifPresent(builder::tlsConfiguration);
            return builder.build(WebhookApi.class);
        });
    }

    private Receipt post(Supplier<Response> call, Function<byte[], Optional<String>> remedy) {
        AtomicReference<Optional<Duration>> retryAfter = new AtomicReference<>(Optional.empty());
        HttpOutcome outcome = exchange.perform(
                () -> {
                    Response response = call.get();
                    retryAfter.set(seconds(response.getHeaderString(HttpHeaders.RETRY_AFTER)));
                    return response;
                },
                attempt);
        return switch (outcome) {
            case HttpOutcome.Failed(String reason, boolean _) -> new Receipt.Later(reason, Optional.empty());
            case HttpOutcome.Replied(int status, byte[] _) when status / 100 == 2 -> new Receipt.Accepted();
            case HttpOutcome.Replied(int status, byte[] body)
            when status >= 500 || PATIENCE.contains(status) -> new Receipt.Later("status " + status, retryAfter.get());
            case HttpOutcome.Replied(int status, byte[] body) ->
                new Receipt.Refused("status " + status
                        + remedy.apply(body).map(": "::concat).orElse(""));
        };
    }

    /** A date is left to the back-off. */
    private static Optional<Duration> seconds(String retryAfter) {
        return Optional.ofNullable(retryAfter)
                .filter(text -> text.matches("\\d{1,6}"))
                .map(text -> Duration.ofSeconds(Long.parseLong(text)));
    }

    private static String authorization(SinkAccess access) {
        return access.authorization().map(Secret::text).orElse(null);
    }

    private static byte[] bytes(JsonNode body) {
        return body.toString().getBytes(StandardCharsets.UTF_8);
    }
}
