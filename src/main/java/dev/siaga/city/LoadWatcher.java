package dev.siaga.city;

import dev.siaga.api.v1alpha1.CityCapacity;
import dev.siaga.api.v1alpha1.CityClusterSpec;
import dev.siaga.estate.CapacityMapping;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.PerEstate;
import dev.siaga.operator.DurationText;
import dev.siaga.rules.traffic.Quantiles;
import dev.siaga.rules.watch.Capacity;
import dev.siaga.rules.watch.Finding;
import dev.siaga.rules.watch.Latency;
import dev.siaga.rules.watch.Measured;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.atomic.AtomicReference;

/** Measures the city's requests, and how fast they are answered. */
@Singleton
class LoadWatcher implements Watcher {
    /** An average of a day changes slowly and is dear to ask for. */
    private static final Duration USUAL_FOR = Duration.ofMinutes(5);

    /** Without the last minutes, or a spike would soon be usual. */
    private static final String AVERAGE_OF_A_DAY = "avg_over_time((%s)[1d:5m] offset 10m)";

    private record Usual(String query, Measured level, Instant at) {
        boolean answers(String asked, Instant now) {
            return query.equals(asked)
                    && level instanceof Measured.Value
                    && at.plus(USUAL_FOR).isAfter(now);
        }
    }

    private final CityValues values;
    private final PerEstate<AtomicReference<Usual>> usual = new PerEstate<>(_ -> new AtomicReference<>());

    LoadWatcher(CityValues values) {
        this.values = values;
    }

    @Override
    public void look(EstateState estate, CityClusterSpec city) {
        CityCapacity wanted = city.capacity();
        if (wanted == null) {
            estate.health().loaded(OptionalDouble.empty(), OptionalDouble.empty());
            estate.health().answered(Quantiles.UNKNOWN);
            estate.health().judged(Optional.empty(), Optional.empty());
            return;
        }
        Instant now = Instant.now();
        Capacity capacity = CapacityMapping.of(wanted, estate.health().traffic());
        Measured requests = ask(estate, wanted, wanted.query(), now).atLeastZero();
        Optional<Measured> p95 = Optional.ofNullable(wanted.p95Query())
                .map(query -> ask(estate, wanted, query, now).atLeastZero());
        Optional<Finding> latency = p95.map(answered -> new Latency(
                        DurationText.parse("spec.capacity.latencyBound", wanted.latencyBound()), wanted.spikePercent())
                .judge(answered, requests, usual(estate, wanted, now)));
        estate.health().loaded(requests.known(), capacity.spare(requests));
        estate.health()
                .answered(new Quantiles(
                        shown(estate, wanted, wanted.p50Query(), now),
                        p95.map(Measured::known).orElse(OptionalDouble.empty()),
                        shown(estate, wanted, wanted.p99Query(), now)));
        estate.health().judged(Optional.of(capacity.judge(requests)), latency);
    }

    private OptionalDouble shown(EstateState estate, CityCapacity wanted, String query, Instant now) {
        return query == null
                ? OptionalDouble.empty()
                : ask(estate, wanted, query, now).atLeastZero().known();
    }

    /** What isn't known is asked again by the next look. */
    private Measured usual(EstateState estate, CityCapacity wanted, Instant now) {
        String query =
                Optional.ofNullable(wanted.usualQuery()).orElseGet(() -> AVERAGE_OF_A_DAY.formatted(wanted.query()));
        Usual known = usual.of(estate).get();
        if (known == null || !known.answers(query, now)) {
            known = new Usual(query, ask(estate, wanted, query, now), now);
            usual.of(estate).set(known);
        }
        return known.level();
    }

    private Measured ask(EstateState estate, CityCapacity wanted, String query, Instant now) {
        return values.of(estate.key().namespace(), wanted.prometheus(), query, now);
    }
}
