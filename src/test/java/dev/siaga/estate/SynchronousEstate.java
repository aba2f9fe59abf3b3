package dev.siaga.estate;

import static dev.siaga.estate.GivenEstate.JAKARTA;
import static dev.siaga.estate.GivenEstate.KEY;

import dev.siaga.api.v1alpha1.CityCluster;
import dev.siaga.api.v1alpha1.CityClusterSpec;
import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.operator.OperatorClock;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.model.Streams;
import dev.siaga.rules.failover.model.Timing;
import dev.siaga.simulation.Altered;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The sample estate with a policy that has commits wait for another city, as Jakarta sees it. */
public final class SynchronousEstate {
    private SynchronousEstate() {}

    /** One whose commits wait for another city, on a clock of the test's. */
    public static EstateState on(OperatorClock clock) {
        return new EstateState(KEY, JAKARTA, manifests("10.0.%d.1"), clock);
    }

    /** The same, with a policy that lets commits wait for nobody while too few cities receive them. */
    public static EstateState degrading() {
        FailoverPolicy policy =
                GivenEstate.policy("3m", List.of("jakarta", "bandung", "surabaya"), "Synchronous", "Degrade");
        return new EstateState(
                KEY,
                JAKARTA,
                (EstateMapping.Mapped.Usable) EstateMapping.map(policy, GivenEstate.cities(), JAKARTA),
                OperatorClock.SYSTEM);
    }

    /** Its manifests, with the cities' streaming addresses: jakarta's has the number 1. */
    public static EstateMapping.Mapped.Usable manifests(String addresses) {
        List<CityCluster> cities = GivenEstate.cities();
        for (int i = 0; i < cities.size(); i++) {
            CityClusterSpec spec = cities.get(i).getSpec();
            var streaming = new CityClusterSpec.Streaming(addresses.formatted(i + 1), null, null, null, null);
            cities.get(i)
                    .setSpec(new CityClusterSpec(
                            spec.patroni(),
                            null,
                            streaming,
                            spec.nearest(),
                            null,
                            null,
                            null,
                            null,
                            null,
                            null,
                            null,
                            null));
        }
        FailoverPolicy policy =
                GivenEstate.policy("3m", List.of("jakarta", "bandung", "surabaya"), "Synchronous", "Wait");
        return (EstateMapping.Mapped.Usable) EstateMapping.map(policy, cities, JAKARTA);
    }

    /**
     * What it sees when too few other cities have received the primary's log for so long.
     *
     * @param names for whom commits wait by Patroni's configuration
     */
    public static Snapshot lacking(EstateState estate, Duration time, Optional<String> names) {
        Snapshot s = estate.snapshot(estate.clock().now());
        var settings = awaiting(s.estate().timing().lock(), names);
        var streams = new Streams(
                Map.of(),
                time,
                Set.of(),
                Optional.empty(),
                time,
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty());
        return new Altered(s)
                .with(new Observation.Observed(s.now(), List.of(), Optional.of(settings), Duration.ZERO))
                .with(streams)
                .snapshot();
    }

    /** A primary city's configuration in which Siaga has commits wait for these. */
    static Observation.Settings awaiting(Timing.LockTiming timing, Optional<String> names) {
        return new Observation.Settings(
                timing,
                false,
                false,
                Optional.empty(),
                Duration.ZERO,
                Optional.empty(),
                Observation.Writes.OPEN,
                new Observation.SyncStandbyNames(names, names.isPresent(), false, Optional.empty()));
    }
}
