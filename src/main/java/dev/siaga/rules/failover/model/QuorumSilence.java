package dev.siaga.rules.failover.model;

import java.time.Duration;
import java.util.List;

/**
 * What a city knows while the quorum leaves its questions unanswered.
 *
 * @param time since the first of those questions, without the time in which the operator itself stalled
 * @param standbyLeaders the members that led the other cities at the last answer
 */
public record QuorumSilence(Duration time, List<String> standbyLeaders) {
    public static final QuorumSilence NONE = new QuorumSilence(Duration.ZERO, List.of());

    public QuorumSilence {
        standbyLeaders = List.copyOf(standbyLeaders);
    }
}
