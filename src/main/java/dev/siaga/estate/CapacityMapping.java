package dev.siaga.estate;

import dev.siaga.api.v1alpha1.CityCapacity;
import dev.siaga.rules.traffic.CityTraffic;
import dev.siaga.rules.watch.Capacity;

/** How many requests a city takes. Its condition, its metric and the page go by this one line. */
public final class CapacityMapping {
    private CapacityMapping() {}

    public static Capacity of(CityCapacity spec, CityTraffic traffic) {
        return new Capacity(spec.peakRequestsPerSecond(), spec.headroomPercent()).scalableTo(traffic.scalable());
    }
}
