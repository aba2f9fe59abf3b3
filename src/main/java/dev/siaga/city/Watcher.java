package dev.siaga.city;

import dev.siaga.api.v1alpha1.CityClusterSpec;
import dev.siaga.estate.EstateState;

/** Looks at one thing in the own city and notes what it found. Blocks for a bounded time. */
public interface Watcher {
    void look(EstateState estate, CityClusterSpec city);
}
