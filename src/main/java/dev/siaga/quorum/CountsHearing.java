package dev.siaga.quorum;

import dev.siaga.adapter.etcd.EtcdClient;
import dev.siaga.estate.EstateView;
import dev.siaga.estate.PerEstate;
import dev.siaga.rules.slo.CityCounts;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;

/** Hears what the cities of each estate count. It may wait for the quorum, within limits, and belongs on a thread that may. */
@Singleton
public class CountsHearing {

    /** What the cities told of one ServiceSLO, by city, or why nothing can be heard. */
    public sealed interface Heard {
        record Told(Map<String, CityCounts> cities) implements Heard {}

        record Deaf(String why) implements Heard {}
    }

    private final PerEstate<CityCountsReader> ears;

    public CountsHearing(EtcdClient etcd) {
        ears = new PerEstate<>(estate -> new CityCountsReader(etcd, CityCountsWriter.prefix(estate.key())));
    }

    public Heard hear(EstateView estate, String slo, List<String> cities) {
        return ears.of(estate).hear(slo, cities);
    }
}
