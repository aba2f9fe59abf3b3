package dev.siaga.estate;

import io.fabric8.kubernetes.api.model.Service;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The Services by which Siaga leads an estate's clients. Users may make them first, so one of such a name may be there for another purpose. */
public final class Entrances {
    public static final String WRITERS = "rw";
    public static final String READERS = "ro";

    private Entrances() {}

    /** What stands after the policy's name in that of the Service for a gateway. */
    public static String local(String service) {
        return service + "-local";
    }

    public static String name(EstateKey estate, String suffix) {
        return estate.policy() + "-" + suffix;
    }

    public static List<String> names(EstateKey estate, TrafficPlan plan) {
        return Stream.concat(
                        Stream.of(WRITERS, READERS),
                        plan.services().stream().flatMap(service -> Stream.of(service.name(), local(service.name()))))
                .map(suffix -> name(estate, suffix))
                .toList();
    }

    /** Why clients of this Service don't go where Siaga leads them, and after a colon the remedy. */
    public static Optional<String> hindrance(Service found) {
        if ("ExternalName".equals(found.getSpec().getType())) {
            return Optional.of(
                    "it is of the type ExternalName, so clients go to that name and not where Siaga routes them: "
                            + "make it a ClusterIP, or give yours another name");
        }
        Map<String, String> selector = found.getSpec().getSelector();
        return selector == null || selector.isEmpty()
                ? Optional.empty()
                : Optional.of("it has a selector, so clients go to those Pods and not where Siaga routes them: "
                        + "remove spec.selector and the Endpoints of this name, or give yours another name");
    }
}
