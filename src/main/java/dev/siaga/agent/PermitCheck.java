package dev.siaga.agent;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.siaga.adapter.agent.AgentStatus;
import dev.siaga.adapter.wire.Fields;
import dev.siaga.adapter.wire.MalformedAnswer;
import dev.siaga.rules.words.Longer;
import dev.siaga.rules.words.Shorter;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Learns from the API server until when this member may be primary, and sets the {@link Deadline} to that.
 *
 * <p>It asks by a dry run for a renewal of the engine's own lock, so it needs no right that the member lacks. The renewal
 * is a year ahead, and no permit lasts that long. So the admission policy refuses it, and names the permit's end. The
 * request is admitted only if the policy isn't bound to the database, which means that Siaga doesn't manage it.
 */
final class PermitCheck {
    /** The words by which the admission policies refuse a lock. Other errors are no verdict. */
    private static final Pattern REFUSAL = Pattern.compile(
            "this instance may not be primary|the primacy of this city ended|this city has no permit to hold a leader lock");

    private static final Pattern PERMIT_END = Pattern.compile("(?:ended|ends) at (\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z)");

    private static final DateTimeFormatter MICRO_TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSS'Z'").withZone(ZoneOffset.UTC);

    /** CloudNativePG renews its Lease too, and a write over an older version is a conflict. */
    private static final int TRIES = 3;

    private static final Duration BEYOND_EVERY_PERMIT = Duration.ofDays(365);
    private static final Duration SHORTEST_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration LONGEST_TIMEOUT = Duration.ofSeconds(5);

    /** An answer of the API server that is neither a yes nor the admission policy's no. */
    private static final class NoVerdict extends IOException {
        private static final long serialVersionUID = 1;
        private final int status;

        NoVerdict(int status) {
            super("the API server answers HTTP " + status);
            this.status = status;
        }
    }

    private final AgentSettings settings;
    private final Deadline deadline;
    private final ApiServer api;

    PermitCheck(AgentSettings settings, ApiServer api, Deadline deadline) {
        this.settings = settings;
        this.deadline = deadline;
        this.api = api;
    }

    /** Updates the deadline by the verdict. Without a verdict it leaves the deadline alone, and returns why. */
    Optional<String> ask() throws InterruptedException {
        for (int tried = 1; ; tried++) {
            try {
                switch (settings.engine()) {
                    case AgentSettings.Patroni patroni -> askForLeaderLock(patroni);
                    case AgentSettings.CloudNativePg cloudNativePg -> askForLease(cloudNativePg);
                }
                return Optional.empty();
            } catch (NoVerdict e) {
                if (e.status != HttpURLConnection.HTTP_CONFLICT || tried == TRIES) {
                    return Optional.of(e.getMessage());
                }
            } catch (IOException | MalformedAnswer | DateTimeParseException e) {
                return Optional.of(e.toString());
            }
        }
    }

    private void askForLeaderLock(AgentSettings.Patroni patroni) throws IOException, InterruptedException {
        String name = settings.cluster() + (patroni.endpoints() ? "" : "-leader");
        ObjectNode lock = JsonNodeFactory.instance
                .objectNode()
                .put("apiVersion", "v1")
                .put("kind", patroni.endpoints() ? "Endpoints" : "ConfigMap");
        ObjectNode metadata = lock.putObject("metadata").put("name", name);
        metadata.putObject("labels").put(patroni.scopeLabel(), settings.cluster());
        // In a standby city any other name may hold the lock without a time limit.
        metadata.putObject("annotations").put("leader", AgentStatus.CONTAINER).put("renewTime", farAhead());
        URI address = api.address("api/v1", patroni.endpoints() ? "endpoints" : "configmaps", name);
        follow(refusal(api.tryApply(address, lock, timeout())), Optional.empty());
    }

    /** The first renewal is for now, because only that shows whether another instance is the one that may be primary. */
    private void askForLease(AgentSettings.CloudNativePg engine) throws IOException, InterruptedException {
        URI address = api.address("apis/coordination.k8s.io/v1", "leases", settings.cluster());
        ApiServer.Reply read = api.get(address, timeout());
        if (!read.succeeded()) {
            throw new NoVerdict(read.status());
        }
        if (!(Fields.tree(read.body().getBytes(StandardCharsets.UTF_8)) instanceof ObjectNode lease)) {
            throw new MalformedAnswer("no Lease");
        }
        ObjectNode spec = lease.withObject("/spec").put("holderIdentity", settings.pod());
        // Counted from before the request, so that a late answer extends nothing.
        Duration latest = Deadline.now().plus(engine.retryTimeout());
        if (!mayHoldNow(address, lease)) {
            deadline.expire();
            return;
        }
        spec.put("renewTime", farAhead());
        Optional<String> refusal = refusal(api.tryUpdate(address, lease, timeout()));
        // A refusal without a time may mean that the permit was closed between the two requests.
        if (refusal.filter(words -> !PERMIT_END.matcher(words).find()).isPresent() && !mayHoldNow(address, lease)) {
            deadline.expire();
        } else {
            follow(refusal, Optional.of(latest));
        }
    }

    private boolean mayHoldNow(URI address, ObjectNode lease) throws IOException, InterruptedException {
        lease.withObject("/spec").put("renewTime", MICRO_TIME.format(Instant.now()));
        return refusal(api.tryUpdate(address, lease, timeout())).isEmpty();
    }

    /** The earliest of the known ends counts. If none is known, this member may not be primary. */
    private void follow(Optional<String> refusal, Optional<Duration> latest) throws IOException {
        if (refusal.isEmpty()) {
            deadline.lift();
            return;
        }
        // The uptime is read first: a pause between the two clocks then makes the deadline earlier, not later.
        Duration uptime = Deadline.now();
        Stream<Duration> permitEnd = PERMIT_END
                .matcher(refusal.get())
                .results()
                .map(end -> uptime.plus(Duration.between(Instant.now(), Instant.parse(end.group(1)))));
        deadline.set(Stream.concat(permitEnd, latest.stream())
                .min(Comparator.naturalOrder())
                .orElse(Duration.ZERO));
    }

    /** Empty if the request was admitted. */
    private static Optional<String> refusal(ApiServer.Reply reply) throws NoVerdict {
        if (!reply.succeeded() && !REFUSAL.matcher(reply.body()).find()) {
            throw new NoVerdict(reply.status());
        }
        return Optional.of(reply.body()).filter(_ -> !reply.succeeded());
    }

    private static String farAhead() {
        return MICRO_TIME.format(Instant.now().plus(BEYOND_EVERY_PERMIT));
    }

    /** Half of the time that is left, so that another API server can still be tried. */
    private Duration timeout() throws IOException {
        return deadline.remaining()
                .filter(Duration::isPositive)
                .map(left -> Shorter.of(LONGEST_TIMEOUT, Longer.of(SHORTEST_TIMEOUT, left.dividedBy(2))))
                .orElse(LONGEST_TIMEOUT);
    }
}
