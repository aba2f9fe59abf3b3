package dev.siaga.city;

import io.fabric8.kubernetes.api.model.Node;
import java.util.List;
import java.util.Optional;

/** A city whose Nodes nobody knows: for tests and the simulation, which have none. */
public final class NoNodes extends CityNodes {
    public NoNodes() {
        super(null);
    }

    @Override
    public Optional<List<Node>> all() {
        return Optional.empty();
    }
}
