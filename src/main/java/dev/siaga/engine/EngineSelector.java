package dev.siaga.engine;

import dev.siaga.estate.EstateState;
import dev.siaga.estate.LocalCity;
import dev.siaga.estate.TrafficPlan.Check;
import dev.siaga.rules.failover.model.Discard;
import dev.siaga.rules.failover.model.Divergence;
import dev.siaga.rules.failover.model.Storage;
import dev.siaga.rules.failover.model.TimelineHistory;
import io.fabric8.kubernetes.api.model.Pod;
import io.smallrye.common.annotation.Identifier;
import jakarta.inject.Singleton;
import java.security.cert.Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Hands each call to the engine that runs that estate's database. */
@Singleton
public class EngineSelector implements Engine {
    private final Engine patroni;
    private final Engine cloudNativePg;

    public EngineSelector(@Identifier("patroni") Engine patroni, @Identifier("cloudnativepg") Engine cloudNativePg) {
        this.patroni = patroni;
        this.cloudNativePg = cloudNativePg;
    }

    private Engine of(LocalCity city) {
        return city.cloudNativePg() ? cloudNativePg : patroni;
    }

    @Override
    public List<Check> checks() {
        return Stream.of(patroni, cloudNativePg)
                .flatMap(engine -> engine.checks().stream()
                        .map(check -> new Check(
                                check.what(),
                                estate -> of(estate.local()) == engine
                                        && check.due().test(estate),
                                check.run())))
                .toList();
    }

    @Override
    public void poll(EstateState estate) {
        of(estate.local()).poll(estate);
    }

    @Override
    public boolean leaderIsEnough(EstateState estate) {
        return of(estate.local()).leaderIsEnough(estate);
    }

    @Override
    public Optional<String> execute(EstateState estate, Order order) {
        return of(estate.local()).execute(estate, order);
    }

    @Override
    public Optional<List<Pod>> pods(LocalCity city) {
        return of(city).pods(city);
    }

    @Override
    public Map<String, String> selector(LocalCity city) {
        return of(city).selector(city);
    }

    @Override
    public boolean configuredAsStandby(LocalCity city) {
        return of(city).configuredAsStandby(city);
    }

    @Override
    public boolean configuredAsPrimary(LocalCity city) {
        return of(city).configuredAsPrimary(city);
    }

    @Override
    public Storage.Inspection inspect(EstateState estate, Discard discard, boolean copy) {
        return of(estate.local()).inspect(estate, discard, copy);
    }

    @Override
    public void readCopies(EstateState estate) {
        of(estate.local()).readCopies(estate);
    }

    @Override
    public void expireCopies(EstateState estate) {
        of(estate.local()).expireCopies(estate);
    }

    @Override
    public Divergence refine(EstateState estate, Divergence shown) {
        return of(estate.local()).refine(estate, shown);
    }

    @Override
    public Optional<Divergence> divergenceAt(EstateState estate, TimelineHistory.Branch fork, Set<String> names) {
        return of(estate.local()).divergenceAt(estate, fork, names);
    }

    @Override
    public List<Certificate> certificates(LocalCity city) {
        return of(city).certificates(city);
    }
}
