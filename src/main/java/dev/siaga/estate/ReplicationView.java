package dev.siaga.estate;

import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Timing;
import dev.siaga.rules.watch.Finding;
import dev.siaga.rules.watch.Lag;
import java.time.Duration;
import java.util.Optional;

/**
 * How a city's data stands to the primary's, as this city sees it.
 *
 * @param lag how old what its readers see may be; empty while that isn't known
 * @param streams how many streams of the log its line carries
 */
public record ReplicationView(Finding finding, Optional<Duration> lag, int streams) {

    public static ReplicationView of(EstateView estate, Heartbeat city, Optional<Boolean> streaming) {
        Optional<Quorum.Holder> holder = estate.reading().holder();
        Timing timing = estate.estate().timing();
        Duration resolution = timing.resolution();
        Optional<Lag> lag = estate.quorum().arrivals().lag(city.replayed());
        Optional<Duration> shown =
                lag.flatMap(l -> l.shown(timing.recoveryPoint().plus(resolution)));
        if (holder.filter(h -> h.city().equals(city.city())).isPresent()) {
            return new ReplicationView(
                    Lag.primary(),
                    city.unreplayed() == 0 ? Optional.of(Duration.ZERO) : shown,
                    estate.estate().cities().size() - 1);
        }
        Optional<Lag> received = estate.quorum().arrivals().lag(city.position());
        Finding finding = holder.isEmpty()
                ? Finding.notMeasured("no city has the primary role")
                : Lag.judge(received, lag, streaming, timing.recoveryPoint(), resolution);
        return new ReplicationView(finding, shown, 1);
    }
}
