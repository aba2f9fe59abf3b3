package dev.siaga.quorum;

import dev.siaga.adapter.etcd.EtcdClient;
import dev.siaga.estate.EstateFollower;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.LocalCity;
import dev.siaga.rules.slo.CityCounts;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Hears what the cities of each estate count. It may wait for the quorum, within limits, and belongs on a thread that may. */
@Singleton
public class CountsHearing implements EstateFollower {

    /** What the cities told of one ServiceSLO, by city, or why nothing can be heard. */
    public sealed interface Heard {
        record Told(Map<String, CityCounts> cities) implements Heard {}

        record Deaf(String why) implements Heard {}
    }

    private final EtcdClient etcd;
    private final Map<EstateKey, CityCountsReader> ears = new ConcurrentHashMap<>();

    public CountsHearing(EtcdClient etcd) {
        this.etcd = etcd;
    }

    public Heard hear(EstateKey estate, String slo, List<String> cities) {
        return ears.computeIfAbsent(estate, key -> new CityCountsReader(etcd, CityCountsWriter.prefix(key)))
                .hear(slo, cities);
    }

    @Override
    public void leave(EstateKey estate, LocalCity city) {
        ears.remove(estate);
    }
}
