package dev.siaga.adapter.patroni;

import dev.siaga.rules.failover.EngineTraits;
import dev.siaga.rules.failover.Member;
import dev.siaga.rules.failover.Member.State;
import java.time.Duration;
import java.util.Optional;

/** Patroni in the terms of the rules. */
public final class PatroniTraits {
    /** A WAL sender that doesn't end can hold up a demotion, so that gets the most time. */
    public static final EngineTraits TRAITS = new EngineTraits("Patroni", Duration.ofSeconds(20), Duration.ofSeconds(10), Duration.ofSeconds(10));

    private PatroniTraits() {}

    /** A member for which Patroni reports another state than "running". */
    public static Member.Stopped stopped(String name, String reported, Optional<Member.Role> role, boolean writes) {
        State state = switch (reported) {
            case "starting" -> State.STARTING;
            case "stopping" -> State.STOPPING;
            case "stopped" -> State.STOPPED;
            case "restarting" -> State.RESTARTING;
            case "crashed" -> State.CRASHED;
            case "start failed" -> State.START_FAILED;
            case "creating replica" -> State.CLONING;
            case "initializing new cluster" -> State.INITIALIZING;
            case "initdb failed" -> State.INIT_FAILED;
            case "unknown" -> State.UNRESPONSIVE;
            default -> State.OTHER;
        };
        return new Member.Stopped(name, state, reported, role, writes);
    }
}
