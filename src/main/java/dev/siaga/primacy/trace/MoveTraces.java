package dev.siaga.primacy.trace;

import dev.siaga.adapter.tracing.MoveTrace;
import dev.siaga.adapter.tracing.MoveTracer;
import dev.siaga.adapter.tracing.Passage;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateView;
import dev.siaga.estate.PerEstate;
import dev.siaga.incident.cause.FailoverIncidents;
import dev.siaga.rules.failover.RuleResult;
import dev.siaga.rules.failover.model.PrimaryChange;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.report.TraceStage;
import dev.siaga.rules.words.City;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jboss.logging.Logger;

/** Traces moves of the primary, where somebody collects traces. Whatever goes wrong here is logged, and nobody's trouble. */
@Singleton
public class MoveTraces {
    private static final Logger LOG = Logger.getLogger(MoveTraces.class);

    private final MoveTracer tracer;
    private final PerEstate<MoveCourse> courses = new PerEstate<>(estate -> new MoveCourse(estate.self()));

    MoveTraces(MoveTracer tracer) {
        this.tracer = tracer;
    }

    /** Where a move is to be found; empty where nobody collects. */
    public Optional<String> idOf(EstateKey estate, PrimaryChange move) {
        return tracer.on() ? Optional.of(trace(estate, move).traceId()) : Optional.empty();
    }

    /** The same of the move that is under way. */
    public Optional<String> underway(EstateView estate) {
        return tracer.on()
                ? courses.of(estate).underway(estate.reading().moves()).flatMap(move -> idOf(estate.key(), move))
                : Optional.empty();
    }

    public void follow(EstateView estate, Snapshot seen, RuleResult result, FailoverIncidents incidents) {
        if (!tracer.on()) {
            return;
        }
        try {
            MoveCourse course = courses.of(estate);
            synchronized (course) {
                course.follow(sight(estate, seen, result), context(estate, seen, incidents))
                        .forEach(told -> tell(estate.key(), told));
            }
        } catch (RuntimeException e) {
            LOG.warnf("estate=%s not traced: %s", estate.key(), e);
        }
    }

    /** This city's writers are led to that city. */
    public void led(EstateView estate, City to) {
        if (tracer.on()) {
            MoveCourse course = courses.of(estate);
            synchronized (course) {
                course.led(to, estate.clock().now());
            }
        }
    }

    private static MoveCourse.Sight sight(EstateView estate, Snapshot seen, RuleResult result) {
        boolean won = estate.reading().moves().stream()
                .anyMatch(move -> move.epoch() == seen.permit().epoch()
                        && move.promotedAt().isEmpty()
                        && move.to().equals(seen.self()));
        Optional<Instant> vacant = seen.quorum() instanceof Quorum.Reachable q
                        && q.holder().isEmpty()
                        && q.epoch().isPresent()
                ? Optional.of(seen.now().minus(q.holderGoneFor()))
                : Optional.empty();
        return new MoveCourse.Sight(
                seen.now(), TraceStage.of(result, won), vacant, estate.reading().moves());
    }

    private static MoveCourse.Context context(EstateView estate, Snapshot seen, FailoverIncidents incidents) {
        return new MoveCourse.Context() {
            @Override
            public boolean expectsIncident(PrimaryChange move) {
                return FailoverIncidents.failover(estate.self(), move);
            }

            @Override
            public Optional<String> incident(PrimaryChange move) {
                return incidents.nameOf(estate.key(), move);
            }

            @Override
            public Duration recoveryTime() {
                return seen.estate().timing().recoveryTime();
            }
        };
    }

    private void tell(EstateKey estate, MoveCourse.Told told) {
        MoveTrace trace = trace(estate, told.move());
        Passage plain = told.passage();
        Map<String, Object> facts = new HashMap<>(plain.facts());
        facts.put("k8s.namespace.name", estate.namespace());
        facts.put("siaga.estate", estate.policy());
        facts.put("siaga.epoch", told.move().epoch());
        Passage passage = new Passage(plain.name(), plain.begun(), plain.ended(), facts, plain.failure());
        if (told.whole()) {
            tracer.tell(trace, passage);
            LOG.infof("estate=%s epoch=%d trace=%s told", estate, told.move().epoch(), trace.traceId());
        } else {
            tracer.tellPart(trace, passage);
        }
    }

    private static MoveTrace trace(EstateKey estate, PrimaryChange move) {
        return new MoveTrace(
                estate.namespace(),
                estate.policy(),
                move.epoch(),
                move.startedAt().toString());
    }
}
