package dev.siaga.incident.cause;

import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateView;
import dev.siaga.incident.desk.CauseReporter;
import dev.siaga.rules.failover.model.LastPrimary;
import dev.siaga.rules.failover.model.LogicalSlots;
import dev.siaga.rules.failover.model.Loss;
import dev.siaga.rules.failover.model.PrimaryChange;
import dev.siaga.rules.incident.Affected;
import dev.siaga.rules.incident.Cause;
import dev.siaga.rules.incident.Situation;
import dev.siaga.rules.words.City;
import dev.siaga.rules.words.Severity;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Declares an incident for each failover that ended in this city, and tells it what the old primary brings back. Off the path of decisions: an API
 * server that doesn't answer may delay an incident and never a failover.
 */
@Singleton
public class FailoverIncidents {
    /** A policy that was applied anew has no status, and so no record of incidents that were closed and removed long ago. */
    private static final Duration NEWS = Duration.ofHours(1);

    private static final String INEXACT = "for its members show only in which segment that ended";

    private final CauseReporter reporter;
    private final Map<EstateKey, List<PrimaryChange>> known = new ConcurrentHashMap<>();

    FailoverIncidents(CauseReporter reporter) {
        this.reporter = reporter;
    }

    /**
     * @param newest of how many moves there is a record: an older one may have had its incident
     * @param recorded the incident that a move has had already: somebody may have deleted it since
     */
    public void declare(
            EstateView estate,
            int newest,
            Function<PrimaryChange, Optional<String>> recorded,
            Function<PrimaryChange, Optional<String>> traceOf,
            Duration recoveryTime,
            Instant now) {
        Function<PrimaryChange, Optional<Cause>> causeOf = move -> cause(
                estate.key(), estate.self(), move, traceOf.apply(move).filter(_ -> !move.local()), recoveryTime, now);
        estate.memory()
                .untilTheEnd(this, () -> tell(estate, newest, recorded, causeOf, now), () -> forget(estate.key()));
    }

    private void tell(
            EstateView estate,
            int newest,
            Function<PrimaryChange, Optional<String>> recorded,
            Function<PrimaryChange, Optional<Cause>> causeOf,
            Instant now) {
        List<PrimaryChange> moves = estate.reading().history(Integer.MAX_VALUE).stream()
                .filter(move -> failover(estate.self(), move))
                .toList();
        List<PrimaryChange> before = known.put(estate.key(), moves);
        // Only time makes an incident of a new primary whose commits still wait.
        Optional<PrimaryChange> waiting = estate.reading()
                .heldBy(estate.self())
                .flatMap(held -> estate.reading().move(held.epoch()))
                .filter(move -> move.completedAt().isEmpty());
        List<LogicalSlots.Lost> lostSlots = estate.reading().slots().lost();
        if (moves.equals(before) && waiting.isEmpty() && lostSlots.isEmpty()) {
            return;
        }
        forget(estate.key(), before, moves);
        String namespace = estate.key().namespace();
        List<PrimaryChange> due = estate.reading().history(newest).stream()
                .filter(moves::contains)
                .filter(move -> move.completedAt().isPresent() || waiting.equals(Optional.of(move)))
                .toList();
        for (PrimaryChange move : due) {
            String key = causeKey(estate.key(), move);
            recorded.apply(move)
                    .ifPresentOrElse(
                            name -> reporter.recall(namespace, key, name),
                            () -> causeOf.apply(move).ifPresent(cause -> reporter.declare(namespace, cause)));
        }
        for (PrimaryChange move : moves) {
            // Only the latest text of an incident is retried, so it has both.
            Stream.concat(observation(estate.self(), move).stream(), LostSlots.of(move, moves, lostSlots).stream())
                    .reduce((first, second) -> first + ". " + second)
                    .ifPresent(text -> reporter.observe(namespace, causeKey(estate.key(), move), text, now));
        }
    }

    /** The incident of a move, as soon as it is declared. */
    public Optional<String> nameOf(EstateKey estate, PrimaryChange move) {
        return among(known.getOrDefault(estate, List.of()), move)
                ? reporter.incidentOf(estate.namespace(), causeKey(estate, move))
                : Optional.empty();
    }

    public void forget(EstateKey estate) {
        forget(estate, known.remove(estate), List.of());
    }

    /** A quorum that was set back, or emptied, gives an epoch again: that is another failover, which has no incident yet. */
    private void forget(EstateKey estate, List<PrimaryChange> before, List<PrimaryChange> now) {
        Objects.requireNonNullElse(before, List.<PrimaryChange>of()).stream()
                .filter(old -> !among(now, old))
                .forEach(gone -> reporter.forget(estate.namespace(), causeKey(estate, gone)));
    }

    private static boolean among(List<PrimaryChange> moves, PrimaryChange move) {
        return moves.stream()
                .anyMatch(other -> move.is(other.epoch(), other.startedAt().toString()));
    }

    /** What a move means, if it is a failover to this city that ended a moment ago. A planned move is no incident. */
    static Optional<Cause> cause(
            EstateKey estate,
            City self,
            PrimaryChange move,
            Optional<String> trace,
            Duration recoveryTime,
            Instant now) {
        if (!failover(self, move) || move.promotedAt().orElseThrow().plus(NEWS).isBefore(now)) {
            return Optional.empty();
        }
        boolean late = move.completedAt().isEmpty()
                ? move.startedAt().plus(recoveryTime).isBefore(now)
                : move.took().filter(time -> time.compareTo(recoveryTime) > 0).isPresent();
        if (move.completedAt().isEmpty() && !late) {
            return Optional.empty();
        }
        return Optional.of(new Cause(
                        causeKey(estate, move),
                        move.sameCity()
                                ? "The primary of %s failed over inside %s".formatted(estate.policy(), move.to())
                                : "The primary of %s moved from %s to %s"
                                        .formatted(estate.policy(), from(move), move.to()),
                        summary(move, recoveryTime, late)
                                + trace.map(id -> "; trace " + id).orElse(""),
                        late ? Severity.SEV1 : Severity.SEV2,
                        // The city that was lost is no primary any more: what is left is the row of a standby city.
                        late || move.sameCity() ? Optional.empty() : Optional.of(Situation.ONE_STANDBY_CITY_DOWN),
                        new Affected(List.of(from(move)), List.of(), List.of(estate.policy())),
                        move.startedAt())
                .traced(trace));
    }

    /**
     * An unplanned move to this city whose primary was seen. Inside an epoch every drain and rolling restart changes the
     * member, so there it takes a loss.
     */
    public static boolean failover(City self, PrimaryChange move) {
        return move.failover()
                && move.promotedAt().isPresent()
                && self.equals(move.to())
                && (!move.local() || move.lostSomething());
    }

    /** What wrote before: a city, or a member if the city is the same. */
    private static String old(PrimaryChange move) {
        return move.sameCity()
                ? move.primaries().before().map(LastPrimary::member).orElse("the old primary")
                : from(move);
    }

    private static String from(PrimaryChange move) {
        return move.from().map(City::name).orElseThrow();
    }

    static String causeKey(EstateKey estate, PrimaryChange move) {
        String ofEpoch = "failover/%s/%d".formatted(estate.policy(), move.epoch());
        return move.local() ? ofEpoch + "/" + move.startedAt().getEpochSecond() : ofEpoch;
    }

    /** What the old primary alone had, once it has come back and told; one move always tells it in the same words. */
    static Optional<String> observation(City self, PrimaryChange move) {
        if (failover(self, move)
                && move.transactions().filter(lost -> lost.count() > 0).isPresent()) {
            PrimaryChange.Transactions lost = move.transactions().get();
            return Optional.of(
                    "%s alone had committed %d transactions%s: %s. Its WAL is kept; kubectl siaga lost --epoch %d lists them there"
                            .formatted(old(move), lost.count(), whose(move), lost.rows(), move.epoch()));
        }
        if (!failover(self, move) || !move.reported()) {
            return Optional.empty();
        }
        return Optional.of(
                switch (move.loss()) {
                    case Loss.Known(long bytes)
                    when bytes == 0 ->
                        "%s came back: its WAL has nothing that the new primary lacks".formatted(old(move));
                    case Loss.Known(long bytes) ->
                        "%s came back with %d bytes of WAL that only it had%s; they are lost: %s"
                                .formatted(old(move), bytes, whose(move), committed(move));
                    case Loss.Unknown unknown
                    when unknown.atMost().isEmpty() ->
                        "%s came back, but its last primary could not be measured: what was lost stays unknown%s"
                                .formatted(old(move), atLeast(unknown));
                    case Loss.Unknown unknown
                    when unknown.atLeast() == 0 ->
                        "%s came back, perhaps with WAL that only it had%s, at most %d bytes, %s; any such WAL is lost: %s"
                                .formatted(old(move), whose(move), most(unknown), INEXACT, committed(move));
                    case Loss.Unknown unknown ->
                        "%s came back with WAL that only it had%s, at least %d bytes and at most %d, %s; it is lost: %s"
                                .formatted(
                                        old(move),
                                        whose(move),
                                        unknown.atLeast(),
                                        most(unknown),
                                        INEXACT,
                                        committed(move));
                });
    }

    private static String whose(PrimaryChange move) {
        return move.synchronous() ? " (acknowledged only if their commits did not wait for other cities)" : "";
    }

    private static String committed(PrimaryChange move) {
        String from = move.lastCommit().map(Instant::toString).orElse("an unknown time");
        String until = move.divergedUntil().map(Instant::toString).orElse("an unknown time");
        return "what it committed after %s until %s, by its own clock".formatted(from, until);
    }

    private static long most(Loss.Unknown unknown) {
        return unknown.atMost().orElse(unknown.atLeast());
    }

    private static String summary(PrimaryChange move, Duration recoveryTime, boolean late) {
        String outage = move.tookSeconds()
                .map(took -> "writes were possible again after %.1f s, %s the objective of %d s"
                        .formatted(took, late ? "beyond" : "within", recoveryTime.toSeconds()))
                .orElseGet(() -> late
                        ? "the new primary runs, but clients could not commit within the objective of %d s"
                                .formatted(recoveryTime.toSeconds())
                        : "for how long writes stopped is unknown");
        return "%s; %s; %s; epoch %d".formatted(move.reason(), outage, lost(move), move.epoch());
    }

    private static String lost(PrimaryChange move) {
        if (move.synchronous() && !move.reported() && move.loss().known().isEmpty()) {
            return "what was lost isn't known until %s is back: no acknowledged write, if replication was synchronous until the end"
                    .formatted(old(move));
        }
        return switch (move.loss()) {
            case Loss.Known(long bytes) -> "%d bytes were lost".formatted(bytes);
            case Loss.Unknown unknown ->
                "what was lost isn't known until %s is back%s%s%s"
                        .formatted(
                                old(move),
                                unknown.within()
                                        .map(time -> ": at most what it acknowledged in its last %d s"
                                                .formatted(time.toSeconds()))
                                        .orElse(""),
                                unknown.atMost().isPresent()
                                        ? ", some %d bytes at the rate of before"
                                                .formatted(unknown.atMost().getAsLong())
                                        : "",
                                atLeast(unknown));
        };
    }

    private static String atLeast(Loss.Unknown unknown) {
        return unknown.atLeast() > 0 ? " (at least %d bytes)".formatted(unknown.atLeast()) : "";
    }
}
