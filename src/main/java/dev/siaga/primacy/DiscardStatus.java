package dev.siaga.primacy;

import dev.siaga.api.v1alpha1.KeptCopy;
import dev.siaga.api.v1alpha1.PendingDiscard;
import dev.siaga.estate.EstateView;
import dev.siaga.operator.Conditions;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.FailoverDecision.AwaitDiscard;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.model.Storage;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Optional;

/** What a policy's status says of data that would be destroyed, and of the copies. */
final class DiscardStatus {
    private DiscardStatus() {}

    static Optional<PendingDiscard> pending(Snapshot s, FailoverDecision decision) {
        return waiting(decision)
                .map(waiting -> new PendingDiscard(
                        waiting.reason() == Reason.AWAITING_APPROVAL
                                ? waiting.discard().id()
                                : null,
                        waiting.discard().members(),
                        Optional.ofNullable(s.storage()
                                        .inspections()
                                        .get(waiting.discard().kind()))
                                .map(Storage.Inspection::claims)
                                .filter(claims -> !claims.isEmpty())
                                .orElse(null),
                        waiting.message()));
    }

    static Optional<Condition> condition(Conditions conditions, FailoverDecision decision) {
        return waiting(decision)
                .map(waiting ->
                        conditions.of("DiscardPending", true, waiting.reason().word(), waiting.message()));
    }

    static Optional<Condition> archive(Conditions conditions, EstateView estate) {
        return estate.health()
                .archiveGap()
                .map(message -> conditions.of("ArchiveContinuous", false, "CityCloned", message));
    }

    static Optional<List<KeptCopy>> copies(EstateView estate) {
        return Optional.of(estate.keptCopies()).filter(all -> !all.isEmpty());
    }

    private static Optional<AwaitDiscard> waiting(FailoverDecision decision) {
        return decision instanceof AwaitDiscard waiting ? Optional.of(waiting) : Optional.empty();
    }
}
