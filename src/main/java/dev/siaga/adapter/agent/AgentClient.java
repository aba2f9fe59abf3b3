package dev.siaga.adapter.agent;

import dev.siaga.adapter.wire.BoundedExchange;
import dev.siaga.adapter.wire.Fields;
import dev.siaga.adapter.wire.HttpOutcome;
import dev.siaga.adapter.wire.KeptClients;
import dev.siaga.adapter.wire.MalformedAnswer;
import dev.siaga.adapter.wire.Reach;
import dev.siaga.adapter.wire.RestClients;
import io.fabric8.kubernetes.api.model.Pod;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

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
     * @throws IOException with the reason why this Pod's own agent hasn't answered
     */
    public AgentStatus status(Pod pod, boolean recheck) throws IOException {
        return ask(pod, recheck ? "?recheck" : "", AgentStatus::parse);
    }

    /** @throws IOException with the reason why this Pod's own agent hasn't answered */
    public FenceStatus fence(Pod pod) throws IOException {
        return ask(pod, "", FenceStatus::parse);
    }

    public static boolean hasAgent(Pod pod) {
        return Stream.ofNullable(pod.getSpec())
                .flatMap(spec -> spec.getInitContainers().stream())
                .anyMatch(sidecar -> sidecar.getName().equals(AgentStatus.CONTAINER));
    }

    /** False if there is no Pod. */
    public static boolean haveAgents(List<Pod> pods) {
        return !pods.isEmpty() && pods.stream().allMatch(AgentClient::hasAgent);
    }

    private <T> T ask(Pod pod, String query, Function<Fields, T> parse) throws IOException {
        try {
            Fields answer = get(address(pod, query));
            if (!FenceStatus.parse(answer).podUid().equals(pod.getMetadata().getUid())) {
                throw new IOException("the agent of another Pod answers at its address");
            }
            return parse.apply(answer);
        } catch (MalformedAnswer e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private URI address(Pod pod, String query) throws IOException {
        String ip = pod.getStatus().getPodIP();
        if (!hasAgent(pod)) {
            throw new IOException("the Pod has no container " + AgentStatus.CONTAINER);
        }
        if (ip == null || ip.isBlank()) {
            throw new IOException("the Pod has no address yet");
        }
        if (reach.forbids(InetAddress.ofLiteral(ip))) {
            throw new IOException("siaga.reach.forbidden closes its address: open that network");
        }
        return URI.create(
                "http://%s:%d/status%s".formatted(ip.contains(":") ? "[" + ip + "]" : ip, AgentStatus.PORT, query));
    }

    private Fields get(URI address) throws IOException {
        AgentApi api = clients.by(
                TIMEOUT, within -> RestClients.to(address, within, within).build(AgentApi.class));
        return switch (exchange.perform(() -> api.get(address.toString()), TIMEOUT)) {
            case HttpOutcome.Failed failed -> throw new IOException(failed.reason());
            case HttpOutcome.Replied reply
            when reply.status() != OK -> throw new IOException("refused with " + reply.status());
            case HttpOutcome.Replied reply -> Fields.parse(reply.body());
        };
    }
}
