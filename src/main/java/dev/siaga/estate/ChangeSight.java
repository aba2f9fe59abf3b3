package dev.siaga.estate;

import dev.siaga.operator.OperatorClock;
import dev.siaga.rules.failover.model.Observation;
import java.time.Instant;
import java.util.Optional;

/** The last change of Patroni's configuration that this replica has made in its city. */
public final class ChangeSight {
    private record Made(Object change, Instant at) {}

    private final OperatorClock clock;
    private volatile Optional<Made> last = Optional.empty();

    ChangeSight(OperatorClock clock) {
        this.clock = clock;
    }

    public void made(Object change) {
        last = Optional.of(new Made(change, clock.now()));
    }

    /** Whether this was the last one, and the look began before it: what that shows of the configuration is past. */
    public boolean madeSince(Observation look, Object change) {
        return look instanceof Observation.Observed seen
                && last.filter(made -> made.change().equals(change) && seen.at().isBefore(made.at()))
                        .isPresent();
    }
}
