package dev.siaga.quorum;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.siaga.rules.failover.model.Divergence;
import dev.siaga.rules.failover.model.LastPrimary;
import dev.siaga.rules.failover.model.Loss;
import dev.siaga.rules.failover.model.PrimaryChange;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.words.City;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;

/** One change of holder, kept at the quorum so that every city tells the same history. Times are RFC 3339 text.
 * {@code lastCommit}: when the last transaction that both sides have was committed; {@code divergedBytes} and {@code divergedUntil}
 * say what only the old primary had after it. Both times are by the old primary's clock. {@code lostBytes} is there when it is certain.
 * {@code rtoSeconds} is there with {@code completedAt}, also for an adoption, where it is no outage.
 */
@RegisterForReflection
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
record MoveDocument(
        long epoch,
        String from,
        String to,
        String reason,
        String startedAt,
        String completedAt,
        Double rtoSeconds,
        Long lostBytes,
        String lastCommit,
        Long divergedBytes,
        String divergedUntil,
        LossBound lossBound,
        Long lostTransactions,
        String lostRows,
        PrimariesDocument primaries) {
    /** A city that goes on with its old primary has lost nothing. */
    MoveDocument promoted(LastPrimary member, Instant at) {
        PrimaryChange.Primaries now = members().promoted(member, at);
        MoveDocument named = with(lostTransactions, lostRows, PrimariesDocument.of(now));
        return now.intact() ? named.with(completedAt, rtoSeconds, 0L, null, null, null) : named;
    }

    boolean promoted() {
        return completedAt != null || members().promotedAt().isPresent();
    }

    MoveDocument completed(Instant at) {
        double seconds = Duration.between(Instant.parse(startedAt), at).toMillis() / 1000.0;
        return with(at.toString(), seconds, lostBytes, divergedBytes, divergedUntil, lossBound);
    }

    /** The move as its old primary tells it when it comes back. */
    MoveDocument diverged(Divergence told) {
        Long bytes = told.exact() ? (Long) told.atLeast() : null;
        String until = told.lastCommit().map(Instant::toString).orElse(divergedUntil);
        return with(completedAt, rtoSeconds, bytes, bytes, until, LossBound.of(told, lossBound));
    }

    /** The same when its city has only other members to show: the old primary may have had more. */
    MoveDocument divergedAtLeast(long bytes) {
        LossBound bound = lossBound == null
                ? new LossBound(bytes, null, null, true)
                : new LossBound(Math.max(bytes, lossBound.atLeast()), null, lossBound.millis(), true);
        return with(completedAt, rtoSeconds, null, null, divergedUntil, bound);
    }

    private MoveDocument with(
            String completed, Double seconds, Long lost, Long diverged, String until, LossBound bound) {
        return new MoveDocument(
                epoch,
                from,
                to,
                reason,
                startedAt,
                completed,
                seconds,
                lost,
                lastCommit,
                diverged,
                until,
                bound,
                lostTransactions,
                lostRows,
                primaries);
    }

    MoveDocument listed(PrimaryChange.Transactions lost) {
        return with(lost.count(), lost.rows(), primaries);
    }

    private MoveDocument with(Long transactions, String rows, PrimariesDocument members) {
        return new MoveDocument(
                epoch,
                from,
                to,
                reason,
                startedAt,
                completedAt,
                rtoSeconds,
                lostBytes,
                lastCommit,
                divergedBytes,
                divergedUntil,
                lossBound,
                transactions,
                rows,
                members);
    }

    private PrimaryChange.Primaries members() {
        return primaries == null ? PrimaryChange.Primaries.UNKNOWN : primaries.parse();
    }

    boolean planned() {
        return Reason.SWITCHED_OVER.word().equals(reason);
    }

    /** Whether its old primary has told what it alone had. */
    boolean toldByOldPrimary() {
        return divergedBytes != null || lossBound != null && lossBound.told();
    }

    /** A planned move waits until all is there, and a city that goes on without a bound has its old primary. Else only the old primary can tell what it alone had. */
    private Loss loss() {
        if (divergedBytes != null) {
            return new Loss.Known(divergedBytes);
        }
        if (lossBound != null) {
            return lossBound.parse();
        }
        long seen = lostBytes == null ? 0 : lostBytes;
        return from == null || from.equals(to) || planned()
                ? new Loss.Known(seen)
                : new Loss.Unknown(seen, OptionalLong.empty(), Optional.empty());
    }

    /** A move says at least who took over, why and when; a finished one says how long it took, too. */
    PrimaryChange parse() {
        if (completedAt != null) {
            Objects.requireNonNull(rtoSeconds, "rtoSeconds");
        }
        return new PrimaryChange(
                epoch,
                Optional.ofNullable(from).map(City::new),
                new City(to),
                Objects.requireNonNull(reason, "reason"),
                Instant.parse(startedAt),
                instant(completedAt),
                loss(),
                instant(lastCommit),
                toldByOldPrimary(),
                instant(divergedUntil),
                Optional.ofNullable(lostTransactions)
                        .map(count -> new PrimaryChange.Transactions(count, Objects.requireNonNullElse(lostRows, ""))),
                !Reason.ADOPTED.word().equals(reason),
                members());
    }

    private static Optional<Instant> instant(String text) {
        return Optional.ofNullable(text).map(Instant::parse);
    }
}
