package dev.siaga.lab.estate;

import dev.siaga.api.v1alpha1.FailoverPolicyStatus;
import dev.siaga.rules.failover.model.OutageCause;
import java.util.List;
import java.util.Optional;

/** Reads the history in a city's status. */
final class History {
    private History() {}

    /** The rows that began an epoch, newest first. A busy machine can add outages between them at any time. */
    static List<FailoverPolicyStatus.Move> moves(Optional<FailoverPolicyStatus> status) {
        return status.orElseThrow().history().stream()
                .filter(row -> OutageCause.of(row.reason()).isEmpty())
                .toList();
    }
}
