package dev.siaga.primacy;

import dev.siaga.api.v1alpha1.FailoverPolicyStatus;
import dev.siaga.estate.QuorumReading;
import dev.siaga.rules.failover.model.Loss;
import dev.siaga.rules.failover.model.PrimaryChange;
import dev.siaga.rules.words.City;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/** The history as a policy's status tells it. */
final class MoveHistory {
    /** Of the moves. The outages inside epochs have their own limit, so that they displace none. */
    static final int KEPT = 10;

    /** Where more is told of a move. */
    record Links(Optional<String> trace, Optional<String> incident) {}

    private MoveHistory() {}

    /** What the quorum says; while it says nothing, what was known before. */
    static List<FailoverPolicyStatus.Move> of(
            Optional<FailoverPolicyStatus> before, QuorumReading reading, Function<PrimaryChange, Links> linksOf) {
        return reading.moves().isEmpty()
                ? before.map(FailoverPolicyStatus::history).orElse(null)
                : reading.history(KEPT).stream()
                        .map(move -> move(move, linksOf.apply(move), incidentOf(before, move)))
                        .toList();
    }

    /** The incident that was declared for a move, by this replica or an earlier one. */
    static Optional<String> incidentOf(Optional<FailoverPolicyStatus> status, PrimaryChange move) {
        return status.map(FailoverPolicyStatus::history).stream()
                .flatMap(List::stream)
                .filter(told -> move.is(told.epoch(), told.startedAt()))
                .findFirst()
                .map(FailoverPolicyStatus.Move::incident);
    }

    private static FailoverPolicyStatus.Move move(PrimaryChange m, Links links, Optional<String> incidentBefore) {
        Loss loss = m.loss();
        Optional<Loss.Unknown> unknown = loss instanceof Loss.Unknown bounds ? Optional.of(bounds) : Optional.empty();
        boolean diverged = m.divergedBytes().orElse(0) > 0 && m.divergedUntil().isPresent();
        return new FailoverPolicyStatus.Move(
                m.epoch(),
                m.from().map(City::name).orElse(null),
                m.to().name(),
                m.reason(),
                m.startedAt().toString(),
                m.completedAt().map(Instant::toString).orElse(null),
                m.tookSeconds().orElse(null),
                nullable(loss.known()),
                unknown.map(Loss.Unknown::atLeast).filter(bytes -> bytes > 0).orElse(null),
                nullable(unknown.map(Loss.Unknown::atMost).orElse(OptionalLong.empty())),
                unknown.flatMap(Loss.Unknown::within)
                        .map(time -> time.toMillis() / 1000.0)
                        .orElse(null),
                nullable(m.divergedBytes()),
                m.lastCommit().filter(_ -> diverged).map(Instant::toString).orElse(null),
                m.divergedUntil().filter(_ -> diverged).map(Instant::toString).orElse(null),
                m.transactions().map(PrimaryChange.Transactions::count).orElse(null),
                links.trace().filter(_ -> !m.local()).orElse(null),
                links.incident().or(() -> incidentBefore).orElse(null));
    }

    private static Long nullable(OptionalLong value) {
        return value.isPresent() ? (Long) value.getAsLong() : null;
    }
}
