package dev.siaga.estate;

import dev.siaga.rules.failover.model.Observation;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;

/**
 * A look at all members of a city, which a look at its leader alone can go by.
 *
 * @param began by the clock that only counts
 * @param pods of the members, as they were shown then
 * @param configured Patroni's configuration, without what was measured beside it
 */
public record FullPoll(long began, List<Pod> pods, Observation.Settings configured) {
    public FullPoll showing(List<Pod> now) {
        return new FullPoll(began, now, configured);
    }
}
