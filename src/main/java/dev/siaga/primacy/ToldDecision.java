package dev.siaga.primacy;

import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Reason;
import java.util.Optional;

/** What makes a decision news for humans. Its message is left out: that may count seconds. */
record ToldDecision(String action, Reason reason, Optional<String> obstacle) {
    static ToldDecision of(FailoverDecision decision, Optional<String> obstacle) {
        return new ToldDecision(decision.action(), decision.reason(), obstacle);
    }
}
