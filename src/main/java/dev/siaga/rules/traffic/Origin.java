package dev.siaga.rules.traffic;

import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * Another city as one whose users of a service may come.
 *
 * @param serves whether its own instances serve them
 * @param sentTo the city to which they are sent now, if they are
 * @param load how many requests per second they make; empty when nobody knows
 * @param order the cities to which they go, the first choice first
 */
public record Origin(
        String city, boolean serves, Optional<String> sentTo, OptionalDouble load, List<Destination> order) {

    public Origin {
        order = List.copyOf(order);
    }

    /**
     * A city that could take them.
     *
     * @param bounded whether it declares a capacity: then it must say how much of it is left
     */
    public record Destination(String city, boolean serves, boolean bounded, OptionalDouble spare) {
        boolean takes(OptionalDouble requests) {
            return serves && (!bounded || spare.isPresent() && spare.getAsDouble() >= requests.orElse(0));
        }
    }

    /** Where they will be: where they are, or the first city that can take them. */
    public boolean comesTo(String place) {
        return isAt(place) || !serves && next().filter(place::equals).isPresent();
    }

    /** Whether they are sent there already. */
    public boolean isAt(String place) {
        return sentTo.filter(place::equals).isPresent();
    }

    /** The first city that can take them. */
    public Optional<String> next() {
        return order.stream().filter(to -> to.takes(load)).findFirst().map(Destination::city);
    }
}
