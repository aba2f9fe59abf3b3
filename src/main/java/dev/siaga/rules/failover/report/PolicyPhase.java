package dev.siaga.rules.failover.report;

import dev.siaga.rules.failover.CityState;
import dev.siaga.rules.failover.RuleResult;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import java.util.Optional;

/** What {@code status.phase} of a FailoverPolicy says. It follows from the state, unless the decision leaves that state. */
public final class PolicyPhase {
    private PolicyPhase() {}

    public static String of(Snapshot s, RuleResult result) {
        FailoverDecision decision = result.decision().intended();
        return enteredBy(decision).orElseGet(() -> of(s, result.state(), decision.reason()));
    }

    private static String of(Snapshot s, CityState state, Reason reason) {
        String byPermit =
                s.permit() instanceof Permit.Primary permit && !permit.endedAt(s.now()) ? "Primary" : "ReadOnly";
        return switch (state) {
            case CityState.Adopting _ ->
                switch (reason) {
                    case ADOPTION_AWAITS_CITIES, ADOPTION_AWAITS_PRIMARY, TWO_PRIMARIES -> "Adopting";
                    default -> byPermit;
                };
            case CityState.Primary _, CityState.PrimaryDown _ -> "Primary";
            case CityState.SwitchingOver _, CityState.HandingOver _ -> "Switching";
            case CityState.Fencing _, CityState.Superseded _ -> "Fencing";
            case CityState.AwaitingFence _ -> "AwaitingFence";
            case CityState.Rejoining _, CityState.BecomingStandby _ -> reason == Reason.FORKED ? byPermit : "Rejoining";
            case CityState.Standby _ -> "Standby";
            case CityState.NoQuorum _, CityState.QuorumOutdated _, CityState.Detached _ -> byPermit;
            case CityState.PrimarySuspected _, CityState.Electing _ -> byPermit;
            case CityState.EpochAcquired _, CityState.Promoting _ -> byPermit;
        };
    }

    private static Optional<String> enteredBy(FailoverDecision decision) {
        return switch (decision) {
            case FailoverDecision.Serve _ -> Optional.of("Primary");
            case FailoverDecision.AcquireEpoch _, FailoverDecision.Promote _ -> Optional.of("Promoting");
            case FailoverDecision.StepDown _, FailoverDecision.DeleteUnfencedPods _, FailoverDecision.Release _ ->
                Optional.of("Fencing");
            case FailoverDecision.Demote _, FailoverDecision.AbortSwitchover _ -> Optional.of("Switching");
            case FailoverDecision.Follow _, FailoverDecision.MarkStandby _ -> Optional.of("Rejoining");
            case FailoverDecision.Reclone _, FailoverDecision.BootstrapStandby _ -> Optional.of("Recloning");
            default ->
                switch (decision.reason()) {
                    case PAUSED, DRY_RUN -> Optional.of("Paused");
                    case SWITCHING, CATCHING_UP -> Optional.of("Switching");
                    case FENCING -> Optional.of("Fencing");
                    case AWAITING_NEW_PRIMARY -> Optional.of("Rejoining");
                    case UPSTREAM_DOWN -> Optional.of("Standby");
                    default -> Optional.empty();
                };
        };
    }
}
