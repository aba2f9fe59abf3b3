package dev.siaga.pooler;

import dev.siaga.adapter.postgres.PostgresProbe;
import dev.siaga.estate.Entrances;
import dev.siaga.estate.EstateView;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.switchover.PoolerPause;
import dev.siaga.traffic.TrafficSlices;
import dev.siaga.traffic.WriterRoute;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Whether {@code <policy>-rw} of this city accepts writes again after a switchover. One thread uses it. */
final class WriterCheck {
    private static final Duration PROBE_TIMEOUT = Duration.ofMillis(250);

    /** A NetworkPolicy may let the poolers through, and not the operator. */
    private static final Duration PROBE_FOR = Duration.ofSeconds(5);

    private final EstateView estate;
    private final PostgresProbe probe;
    private Optional<Instant> probedSince = Optional.empty();

    WriterCheck(EstateView estate, PostgresProbe probe) {
        this.estate = estate;
        this.probe = probe;
    }

    /** The Service is probed too: after one refused connection, PgBouncer turns its clients away for {@code server_login_retry}. */
    boolean writable(Quorum quorum, WriterRoute route) {
        if (!(quorum instanceof Quorum.Reachable q && route instanceof WriterRoute.To to && writes(q, to))) {
            reset();
            return false;
        }
        Instant now = estate.clock().now();
        probedSince = probedSince.or(() -> Optional.of(now));
        return answers() || now.isAfter(probedSince.get().plus(PROBE_FOR));
    }

    void reset() {
        probedSince = Optional.empty();
    }

    private boolean writes(Quorum.Reachable q, WriterRoute.To to) {
        if (!q.holds(to.city())) {
            return false;
        }
        return to.city().equals(estate.self())
                ? estate.observation().running(Member.Role.PRIMARY).isPresent()
                : PoolerPause.holderWrites(
                        q, estate.reading().move(q.holder().orElseThrow().epoch()));
    }

    private boolean answers() {
        String service = "%s.%s.svc"
                .formatted(
                        Entrances.name(estate.key(), Entrances.WRITERS),
                        estate.key().namespace());
        return probe.roundTrip(service, TrafficSlices.POSTGRESQL, PROBE_TIMEOUT).isPresent();
    }
}
