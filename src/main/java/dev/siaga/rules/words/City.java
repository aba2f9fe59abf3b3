package dev.siaga.rules.words;

import java.util.Objects;

/** The name of a city, as its CityCluster and the operator's {@code siaga.city} have it. */
public record City(String name) {
    public City {
        Objects.requireNonNull(name, "a city has a name");
    }

    /** Cities are compared in every decision, and the method that a record gets by itself is much slower. */
    @Override
    public boolean equals(Object other) {
        return other instanceof City city && name.equals(city.name);
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }

    @Override
    public String toString() {
        return name;
    }
}
