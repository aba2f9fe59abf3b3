package dev.siaga.city;

import dev.siaga.api.v1alpha1.CityClusterSpec;
import dev.siaga.estate.EstateRuntime;

/** Looks at one thing in the own city and notes what it found. Blocks for a bounded time. */
public interface Watcher {
    void look(EstateRuntime estate, CityClusterSpec city);
}
