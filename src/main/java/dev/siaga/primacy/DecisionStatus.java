package dev.siaga.primacy;

import dev.siaga.api.v1alpha1.FailoverPolicyStatus.Decision;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.words.Counts;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** What the status says was decided last. */
final class DecisionStatus {
    private DecisionStatus() {}

    /** Since when stays as long as act and reason do, unless something stands in the way. */
    static Decision of(Optional<Decision> before, FailoverDecision decision, Optional<String> obstacle, Instant now) {
        String action = decision.action();
        String reason = decision.reason().word();
        String message = obstacle.map(o -> decision.message() + " (" + o + ")").orElse(decision.message());
        Optional<Decision> last = before.filter(b -> action.equals(b.action()) && reason.equals(b.reason()));
        return last.filter(l -> Counts.alike(message, l.message()))
                .orElseGet(() -> new Decision(
                        action,
                        reason,
                        message,
                        last.filter(_ -> obstacle.isEmpty())
                                .map(Decision::since)
                                .orElseGet(() ->
                                        now.truncatedTo(ChronoUnit.SECONDS).toString())));
    }
}
