package dev.siaga.adapter.agent;

import dev.siaga.adapter.wire.BoundedExchange;
import dev.siaga.adapter.wire.Fields;
import dev.siaga.adapter.wire.HttpOutcome;
import dev.siaga.adapter.wire.KeptClients;
import dev.siaga.adapter.wire.MalformedAnswer;
import dev.siaga.adapter.wire.Reach;
import dev.siaga.adapter.wire.RestClients;
import dev.siaga.rules.failover.slots.SlotReport;
import dev.siaga.rules.failover.slots.SlotSettings;
import dev.siaga.rules.watch.comparison.MemberFacts;
import io.fabric8.kubernetes.api.model.Pod;
import jakarta.inject.Singleton;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Asks the fencing agent of a member. Each failure has the reason why this Pod's own agent hasn't done what was asked. */
@Singleton
public class AgentClient {
    public static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final Duration INSPECTION_TIMEOUT = Duration.ofSeconds(25);
    private static final int LONGEST_ANSWER = 262_144;

    private final KeptClients<Duration, AgentApi> clients = new KeptClients<>();
    private final BoundedExchange exchange = new BoundedExchange(LONGEST_ANSWER);
    private final Reach reach;

    private final AgentTokens tokens;

    public AgentClient(Reach reach, AgentTokens tokens) {
        this.reach = reach;
        this.tokens = tokens;
    }

    /** @param recheck has an agent that was refused ask the API server again first, because the city has a new permit */
    public AgentStatus status(Pod pod, boolean recheck) throws IOException {
        return ask(pod, recheck ? "/status?recheck" : "/status", AgentStatus::parse);
    }

    public FenceStatus fence(Pod pod) throws IOException {
        return ask(pod, "/status", FenceStatus::parse);
    }

    public DatabaseStatus database(Pod pod) throws IOException {
        return ask(
                pod,
                "/database",
                answer -> DatabaseStatus.parse(
                        answer.object("database").orElseThrow(() -> new MalformedAnswer("no database"))));
    }

    /** Returns when the checkpoint has ended. */
    public void checkpoint(Pod pod, Duration timeout) throws IOException {
        send(pod, AgentApi::post, "/checkpoint", timeout);
    }

    /** From now on the agent ends each logical walsender, until the shutdown or for {@link AgentStatus#ENDS_CONSUMERS_FOR}. */
    public void endConsumers(Pod pod) throws IOException {
        send(pod, AgentApi::post, "/end-consumers", TIMEOUT);
    }

    /** If PostgreSQL has hardly a connection left, the agent ends the sessions whose commits wait for a standby. */
    public void freeConnections(Pod pod) throws IOException {
        send(pod, AgentApi::post, "/free-connections", TIMEOUT);
    }

    public SlotReport slots(Pod pod) throws IOException {
        return ask(
                pod,
                "/slots",
                answer -> SlotAnswer.parse(answer.object("slots").orElseThrow(() -> new MalformedAnswer("no slots"))));
    }

    public void set(Pod pod, SlotSettings settings) throws IOException {
        send(pod, AgentApi::post, "/slot-settings/" + settings.text(), TIMEOUT);
    }

    /** Has a primary drop the failover slots that it had copied as a standby, and end their consumers. */
    public void dropCopiedSlots(Pod pod) throws IOException {
        send(pod, AgentApi::post, "/drop-copied-slots", TIMEOUT);
    }

    /** Has a standby drop the failover slots that were made while it was primary. */
    public void dropStaleSlots(Pod pod) throws IOException {
        send(pod, AgentApi::post, "/drop-stale-slots", TIMEOUT);
    }

    /** Has a standby of CloudNativePG that is still on this timeline stopped, and rewound once its city follows. */
    public void rewind(Pod pod, long timeline) throws IOException {
        send(pod, AgentApi::post, "/rewind/" + timeline, TIMEOUT);
    }

    /** Lets a rewind that waits go on without its copy. */
    public void allowRewind(Pod pod, String id) throws IOException {
        send(pod, AgentApi::post, "/allow-rewind/" + id, TIMEOUT);
    }

    public LostList lostList(Pod pod, String name) throws IOException {
        return ask(pod, "/lost/" + name, LostList::parse);
    }

    /** It takes seconds, because the member tries a replication login, and each of its databases is read. */
    public MemberFacts inspect(Pod pod) throws IOException {
        return ask(
                pod,
                "/inspection",
                INSPECTION_TIMEOUT,
                answer -> InspectionAnswer.parse(
                        answer.object("facts").orElseThrow(() -> new MalformedAnswer("no facts"))));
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

    private interface Method {
        Response call(AgentApi api, String address, String authorization);
    }

    private <T> T ask(Pod pod, String target, Function<Fields, T> parse) throws IOException {
        return ask(pod, target, TIMEOUT, parse);
    }

    private <T> T ask(Pod pod, String target, Duration timeout, Function<Fields, T> parse) throws IOException {
        try {
            return parse.apply(send(pod, AgentApi::get, target, timeout));
        } catch (MalformedAnswer e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private URI address(Pod pod, String target) throws IOException {
        String ip = pod.getStatus().getPodIP();
        if (!hasAgent(pod)) {
            throw new IOException("the Pod has no container " + AgentStatus.CONTAINER);
        }
        if (ip == null || ip.isBlank()) {
            throw new IOException("the Pod has no address yet");
        }
        Optional<String> opening = reach.forbids(InetAddress.ofLiteral(ip));
        if (opening.isPresent()) {
            throw new IOException("siaga.reach.forbidden closes its address: " + opening.get());
        }
        return URI.create("http://%s:%d%s".formatted(ip.contains(":") ? "[" + ip + "]" : ip, AgentStatus.PORT, target));
    }

    private Fields send(Pod pod, Method method, String target, Duration timeout) throws IOException {
        URI address = address(pod, target);
        String namespace = pod.getMetadata().getNamespace();
        String authorization = "Bearer " + tokens.of(namespace);
        AgentApi api = clients.by(
                timeout, within -> RestClients.to(address, TIMEOUT, within).build(AgentApi.class));
        return switch (exchange.perform(() -> method.call(api, address.toString(), authorization), timeout)) {
            case HttpOutcome.Failed failed -> throw new IOException(failed.reason());
            case HttpOutcome.Replied reply
            when reply.status() == HttpURLConnection.HTTP_UNAUTHORIZED -> {
                tokens.refused(namespace);
                throw new IOException("it refuses the operator's token: read its log, and check its variable "
                        + AgentContainer.OPERATOR_NAMESPACE);
            }
            case HttpOutcome.Replied reply
            when reply.status() != HttpURLConnection.HTTP_OK -> throw new IOException("refused with " + reply.status());
            case HttpOutcome.Replied reply -> own(pod, reply.body());
        };
    }

    private static Fields own(Pod pod, byte[] body) throws IOException {
        try {
            Fields answer = Fields.parse(body);
            if (!answer.text("podUid").equals(Optional.of(pod.getMetadata().getUid()))) {
                throw new IOException("the agent of another Pod answers at its address");
            }
            if (answer.has("failure")) {
                throw new IOException("%.300s".formatted(answer.text("failure").orElse("")));
            }
            return answer;
        } catch (MalformedAnswer e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
