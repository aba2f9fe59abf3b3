package dev.siaga.traffic;

import dev.siaga.rules.words.City;
import java.util.Optional;

/** Where this replica has led {@code <policy>-rw} last. */
public sealed interface WriterRoute {
    /** No primary is known, or the EndpointSlice isn't written. The Service leads where it led. */
    record Unknown() implements WriterRoute {}

    /** The primary is lost, and the Service refuses clients. */
    record Closed() implements WriterRoute {}

    /** @param member the primary, or the member that is being promoted. All members of another city have one address */
    record To(City city, Optional<String> member) implements WriterRoute {}
}
