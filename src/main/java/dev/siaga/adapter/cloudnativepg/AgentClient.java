package dev.siaga.adapter.cloudnativepg;

import dev.siaga.adapter.wire.BoundedExchange;
import dev.siaga.adapter.wire.Fields;
import dev.siaga.adapter.wire.HttpOutcome;
import dev.siaga.adapter.wire.KeptClients;
import dev.siaga.adapter.wire.MalformedAnswer;
import dev.siaga.adapter.wire.Reach;
import dev.siaga.adapter.wire.RestClients;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;

/** Asks the fencing agent of an instance. */
@Singleton
public class AgentClient {
    public static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final int LONGEST_ANSWER = 262_144;
    private static final int OK = 200;

    private final KeptClients<Duration, AgentApi> clients = new KeptClients<>();
    private final BoundedExchange exchange = new BoundedExchange(LONGEST_ANSWER);
    private final Reach reach;

    public AgentClient(Reach reach) {
        this.reach = reach;
    }

    /**
     * @param recheck has an agent that was refused ask the API server again first, because the city has a new permit
     * @throws IOException with the reason why there is no usable answer
     */
    public AgentStatus status(String podIp, boolean recheck) throws IOException {
        if (reach.forbids(InetAddress.ofLiteral(podIp))) {
            throw new IOException("siaga.reach.forbidden closes its address: open that network");
        }
        URI address = URI.create("http://%s:%d/status%s"
                .formatted(
                        podIp.contains(":") ? "[" + podIp + "]" : podIp, AgentStatus.PORT, recheck ? "?recheck" : ""));
        AgentApi api = clients.by(
                TIMEOUT, within -> RestClients.to(address, within, within).build(AgentApi.class));
        try {
            return switch (exchange.perform(() -> api.get(address.toString()), TIMEOUT)) {
                case HttpOutcome.Failed failed -> throw new IOException(failed.reason());
                case HttpOutcome.Replied reply
                when reply.status() != OK -> throw new IOException("refused with " + reply.status());
                case HttpOutcome.Replied reply -> AgentStatus.parse(Fields.parse(reply.body()));
            };
        } catch (MalformedAnswer e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
