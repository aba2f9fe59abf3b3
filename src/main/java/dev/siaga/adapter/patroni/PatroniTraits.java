package dev.siaga.adapter.patroni;

import dev.siaga.rules.failover.model.EngineTraits;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Member.State;
import java.time.Duration;
import java.util.Optional;

/** Patroni in the terms of the rules. */
public final class PatroniTraits implements EngineTraits {
    public static final EngineTraits TRAITS = new PatroniTraits();

    private PatroniTraits() {}

    @Override
    public String name() {
        return "Patroni";
    }

    @Override
    public Duration demotionTimeout() {
        return Duration.ofSeconds(20);
    }

    @Override
    public Duration configurationTimeout() {
        return Duration.ofSeconds(10);
    }

    /** It restarts no primary unless it is asked to. */
    @Override
    public Duration restartTimeout() {
        return Duration.ZERO;
    }

    @Override
    public Duration promotionTimeout() {
        return Duration.ofSeconds(10);
    }

    @Override
    public boolean overwritesSyncStandbyNames(String operator) {
        return Maker.of(operator)
                .filter(maker -> maker.moves() != Maker.Moves.BY_PATRONI)
                .isPresent();
    }

    @Override
    public String ownSyncReplication() {
        return "Patroni's own synchronous_mode is on in this city and names other standbys: patronictl edit-config --set synchronous_mode=false";
    }

    @Override
    public boolean rewinds() {
        return true;
    }

    @Override
    public boolean restartsFencedPrimary() {
        return true;
    }

    @Override
    public boolean closesWrites() {
        return true;
    }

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
