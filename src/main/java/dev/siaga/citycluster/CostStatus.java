package dev.siaga.citycluster;

import dev.siaga.api.v1alpha1.CityClusterStatus;
import dev.siaga.api.v1alpha1.CityClusterStatus.ServiceCost;
import dev.siaga.estate.EstateView;
import dev.siaga.rules.watch.Costs;
import dev.siaga.rules.watch.DayCosts;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;

/** A city's costs as its status shows them. */
final class CostStatus {
    private CostStatus() {}

    /** Null while nobody knows them. */
    static CityClusterStatus.Costs of(Optional<Costs> told, EstateView estate) {
        return told.flatMap(Costs::day).map(day -> of(day, estate)).orElse(null);
    }

    private static CityClusterStatus.Costs of(DayCosts day, EstateView estate) {
        int others = estate.estate().cities().size() - 1;
        return new CityClusterStatus.Costs(
                day.currency(),
                cents(day.all()),
                cents(day.database()),
                new TreeMap<>(day.services())
                        .entrySet().stream()
                                .map(one -> new ServiceCost(one.getKey(), cents(one.getValue())))
                                .toList(),
                cents(day.leading(estate.quorum().arrivals().bytesPerSecond(), others)));
    }

    private static Double cents(OptionalDouble amount) {
        return amount.isPresent() ? (Double) cents(amount.getAsDouble()) : null;
    }

    private static double cents(double amount) {
        return BigDecimal.valueOf(amount).setScale(2, RoundingMode.HALF_UP).doubleValue();
    }
}
