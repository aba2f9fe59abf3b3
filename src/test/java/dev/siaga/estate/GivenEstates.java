package dev.siaga.estate;

import dev.siaga.operator.OperatorClock;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Jakarta's estates, as a test puts them into a map. */
public final class GivenEstates extends EstateRegistry {
    private final Map<EstateKey, EstateState> given;

    public GivenEstates(Map<EstateKey, EstateState> given, OperatorClock clock) {
        super(null, List.of(), GivenShards.onlyDefault(), clock, "jakarta");
        this.given = given;
    }

    public static GivenEstates only(EstateState estate) {
        return new GivenEstates(Map.of(estate.key(), estate), estate.clock());
    }

    @Override
    public Collection<EstateState> all() {
        return given.values();
    }

    @Override
    public Optional<EstateState> find(EstateKey key) {
        return Optional.ofNullable(given.get(key));
    }
}
