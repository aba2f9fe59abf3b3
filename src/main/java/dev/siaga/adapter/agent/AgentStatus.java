package dev.siaga.adapter.agent;

import dev.siaga.adapter.wire.Fields;
import dev.siaga.adapter.wire.MalformedAnswer;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;

/**
 * What the fencing agent reports of an instance of CloudNativePG.
 *
 * @param standby whether the data directory has {@code standby.signal}
 * @param promoting whether PostgreSQL was told to promote, and is still in recovery
 * @param permitted whether the agent lets the instance be primary now
 * @param unguarded whether PostgreSQL runs without the launcher's watcher, so that no deadline would stop it
 * @param database the last answer of PostgreSQL. It is current only in the state {@link State#RUNNING}
 * @param rewind empty if the agent can't rewind
 */
public record AgentStatus(
        FenceStatus fence,
        State state,
        boolean standby,
        boolean promoting,
        boolean permitted,

        boolean unguarded,
        Duration retryTimeout,
        Instant clock,
        Optional<DatabaseStatus> database,
        Optional<RewindStatus> rewind) {
    public static final int PORT = 8018;
    public static final String CONTAINER = "siaga-agent";

    /** How a line of an agent's log begins while its primary has a deadline. {@code kubectl siaga uninstall} reads it, and the next one. */
    public static final String MANAGED = "This instance may";

    public static final String UNMANAGED = "Siaga doesn't manage this database, so its primary has no deadline.";

    /** The only ServiceAccount that an agent answers. */
    public static final String OPERATOR_ACCOUNT = "siaga";

    /** As long as Patroni's clean shutdown may take in a switchover. */
    public static final Duration ENDS_CONSUMERS_FOR = Duration.ofSeconds(20);

    public enum State {
        NO_DATA,
        STOPPED,
        STARTING,
        RUNNING,
        UNRESPONSIVE,
        STOPPING
    }

    /** A token has one for each namespace, so that a Pod can't use it against the agents of another. */
    public static String audience(String namespace) {
        return CONTAINER + "/" + namespace;
    }

    public static AgentStatus parse(Fields answer) {
        String state = answer.text("state").orElse("");
        return new AgentStatus(
                FenceStatus.parse(answer),
                Arrays.stream(State.values())
                        .filter(known -> known.name().equals(state))
                        .findFirst()
                        .orElseThrow(() -> new MalformedAnswer("no known state")),
                answer.flag("standby"),
                answer.flag("promoting"),
                answer.flag("permitted"),
                answer.flag("unguarded"),
                Duration.ofMillis(required(answer, "retryTimeoutMillis")),
                Instant.ofEpochMilli(required(answer, "clockMillis")),
                answer.object("database").map(DatabaseStatus::parse),
                answer.object("rewind").map(RewindStatus::parse));
    }

    static long required(Fields answer, String name) {
        return answer.number(name).stream()
                .filter(number -> number >= 0)
                .findFirst()
                .orElseThrow(() -> new MalformedAnswer("no " + name));
    }

    /** Empty unless PostgreSQL has answered just now. */
    public Optional<DatabaseStatus> running() {
        return database.filter(_ -> state == State.RUNNING);
    }
}
