package dev.siaga.primacy.trace;

import dev.siaga.adapter.tracing.Passage;
import dev.siaga.rules.failover.model.Loss;
import dev.siaga.rules.failover.model.PrimaryChange;
import dev.siaga.rules.failover.report.TraceStage;
import dev.siaga.rules.failover.report.TraceStage.Part;
import dev.siaga.rules.words.City;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * What one city goes through while primacy moves, and how it is told: the stages it was in, when its writers were led to the new primary and, by the
 * city that took over, the whole. A replica tells only what it saw: one that came to lead in the middle leaves out what was before.
 */
final class MoveCourse {
    /** How long the whole waits for the name of its incident. */
    private static final Duration FOR_A_NAME = Duration.ofSeconds(30);

    /**
     * What is seen at one step.
     *
     * @param vacant since when no city has held primacy, where none does
     * @param moves the estate's history, newest first
     */
    record Sight(Instant now, Optional<TraceStage> stage, Optional<Instant> vacant, List<PrimaryChange> moves) {
        Optional<PrimaryChange> latest() {
            return MoveCourse.latest(moves);
        }
    }

    /**
     * What is to be told of a move.
     *
     * @param whole whether it is the span that the others hang on
     */
    record Told(PrimaryChange move, Passage passage, boolean whole) {}

    /** What the whole tells beside what the quorum has of it. */
    interface Context {
        boolean expectsIncident(PrimaryChange move);

        Optional<String> incident(PrimaryChange move);

        Duration recoveryTime();
    }

    private record Leg(TraceStage stage, Instant from, Instant to) {}

    private record Led(City to, Instant at) {}

    private final City self;
    private final List<Leg> legs = new ArrayList<>();
    private Optional<Leg> underway = Optional.empty();
    private Optional<Instant> vacant = Optional.empty();
    private Optional<Led> led = Optional.empty();
    private Optional<Long> settled = Optional.empty();
    private Instant stageChangedAt = Instant.MIN;
    private boolean trafficTold;

    MoveCourse(City self) {
        this.self = self;
    }

    /** This city's writers are led to that city, as of now. */
    void led(City to, Instant now) {
        if (led.filter(before -> before.to().equals(to)).isEmpty()) {
            led = Optional.of(new Led(to, now));
        }
    }

    /** The move that is under way, as far as the quorum knows of it. */
    Optional<PrimaryChange> underway(List<PrimaryChange> moves) {
        return latest(moves)
                .filter(move -> settled.filter(epoch -> move.epoch() > epoch).isPresent());
    }

    /** An adoption comes from nowhere, and moves nothing. */
    private static Optional<PrimaryChange> latest(List<PrimaryChange> moves) {
        return moves.stream()
                .filter(move -> move.from().isPresent() && !move.adoption())
                .findFirst();
    }

    List<Told> follow(Sight sight, Context context) {
        // What was over before this replica looked was told by another, or never will be.
        settled = settled.or(() -> Optional.of(sight.latest()
                .map(move -> move.completedAt().isEmpty() ? move.epoch() - 1 : move.epoch())
                .orElse(0L)));
        enter(sight);
        Optional<PrimaryChange> move = underway(sight.moves());
        if (move.isEmpty()) {
            if (sight.stage().isEmpty()) {
                settle(settled.get());
            }
            return List.of();
        }
        List<Told> told = new ArrayList<>(stages(move.get()));
        if (move.get().completedAt().isPresent()) {
            told.addAll(part(move.get()) == Part.NEW ? whole(move.get(), sight, context) : traffic(move.get(), sight));
        }
        return told;
    }

    private void enter(Sight sight) {
        vacant = vacant.or(sight::vacant);
        Optional<TraceStage> before = underway.map(Leg::stage);
        if (!before.equals(sight.stage())) {
            stageChangedAt = sight.now();
            underway.ifPresent(leg -> legs.add(new Leg(leg.stage(), leg.from(), sight.now())));
            underway = sight.stage().map(stage -> new Leg(stage, sight.now(), sight.now()));
        }
    }

    private Part part(PrimaryChange move) {
        return self.equals(move.to()) ? Part.NEW : move.from().equals(Optional.of(self)) ? Part.OLD : Part.OTHER;
    }

    private List<Told> stages(PrimaryChange move) {
        List<Told> told = legs.stream()
                .filter(leg -> leg.stage().toldBy(part(move)))
                .map(leg -> told(move, leg.stage().word(), leg.from(), leg.to()))
                .toList();
        legs.clear();
        return told;
    }

    private List<Told> traffic(PrimaryChange move, Sight sight) {
        Optional<Led> there = led.filter(l -> l.to().equals(move.to()) && !trafficTold);
        trafficTold |= there.isPresent();
        if (trafficTold && sight.stage().isEmpty()) {
            settle(move.epoch());
        }
        return there.map(l -> told(move, "traffic", move.promotedAt().orElseThrow(), l.at())).stream()
                .toList();
    }

    /** Told when nothing of it is missing any more, or enough time was given. */
    private List<Told> whole(PrimaryChange move, Sight sight, Context context) {
        Instant completed = move.completedAt().orElseThrow();
        Optional<String> incident = context.incident(move);
        boolean named = !context.expectsIncident(move) || incident.isPresent();
        boolean leads = led.filter(l -> l.to().equals(self)).isPresent();
        // Among many estates the last stage ends long after the first write, and the Incident opens only then.
        boolean late =
                Stream.of(completed, stageChangedAt).allMatch(at -> sight.now().isAfter(at.plus(FOR_A_NAME)));
        if (sight.stage().isPresent() || !(leads && named) && !late) {
            return List.of();
        }
        Instant begun = move.startedAt();
        Instant ended =
                led.filter(_ -> leads).map(Led::at).filter(completed::isBefore).orElse(completed);
        Stream<Told> parts = Stream.concat(
                vacant.filter(begun::isBefore).map(at -> told(move, "detect", begun, at)).stream(),
                leads ? Stream.of(told(move, "traffic", completed, ended)) : Stream.empty());
        settle(move.epoch());
        return Stream.concat(parts, Stream.of(new Told(move, entire(move, begun, ended, incident, context), true)))
                .toList();
    }

    private void settle(long epoch) {
        settled = Optional.of(epoch);
        legs.clear();
        vacant = Optional.empty();
        trafficTold = false;
    }

    /** The city that was primary tells what it alone had with the stages in which it comes back. */
    private Told told(PrimaryChange move, String name, Instant from, Instant to) {
        Map<String, Object> facts = new HashMap<>(Map.of("siaga.city", self.name()));
        if (part(move) == Part.OLD && move.reported()) {
            facts.putAll(loss(move));
        }
        return new Told(move, new Passage(name, from, to, facts), false);
    }

    private static Map<String, Object> loss(PrimaryChange move) {
        return switch (move.loss()) {
            case Loss.Known(long bytes) -> Map.of("siaga.lost_bytes", bytes);
            case Loss.Unknown(long _, OptionalLong _, Optional<Duration> within) ->
                within.<Map<String, Object>>map(time -> Map.of("siaga.lost_seconds_at_most", time.toMillis() / 1000.0))
                        .orElse(Map.of());
        };
    }

    private Passage entire(
            PrimaryChange move, Instant begun, Instant ended, Optional<String> incident, Context context) {
        boolean planned = move.planned();
        double took = move.tookSeconds().orElseThrow();
        double objective = context.recoveryTime().toMillis() / 1000.0;
        Map<String, Object> facts = new HashMap<>(Map.of(
                "siaga.city", self.name(),
                "siaga.from", move.from().map(City::name).orElseThrow(),
                "siaga.to", move.to().name(),
                "siaga.cause", move.reason(),
                "siaga.planned", planned,
                "siaga.rto_seconds", took,
                "siaga.rto_objective_seconds", objective));
        facts.putAll(loss(move));
        incident.ifPresent(name -> facts.put("siaga.incident", name));
        Optional<String> failure = took > objective
                ? Optional.of("beyond the objective of %.0f s".formatted(objective))
                : Optional.empty();
        return new Passage(planned ? "switchover" : "failover", begun, ended, facts, failure);
    }
}
