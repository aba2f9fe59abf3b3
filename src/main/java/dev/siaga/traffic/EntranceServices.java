package dev.siaga.traffic;

import dev.siaga.estate.Entrances;
import dev.siaga.operator.Declined;
import dev.siaga.operator.Refusal;
import dev.siaga.operator.WrittenObjects;
import dev.siaga.traffic.Slices.Entrance;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Optional;

/** The Services in front of the slices. What somebody else has made of one stays, if a change could cut off its clients. */
record EntranceServices(WrittenObjects written) {
    void keep(Entrance entrance) {
        Service wanted = SliceManifest.service(entrance);
        Optional<Service> found = written.read(wanted);
        Optional<String> hindrance = found.flatMap(Entrances::hindrance);
        if (hindrance.isPresent()) {
            throw new Declined(hindrance.get());
        }
        if (found.isPresent() && SliceManifest.holds(found.get(), entrance)) {
            written.keep(entrance.key(), found.get());
            return;
        }
        try {
            written.apply(entrance.key(), wanted);
        } catch (KubernetesClientException e) {
            Optional<String> why = found.filter(_ -> duplicate(e)).flatMap(service -> otherPort(service, entrance));
            throw why.isPresent() ? new Declined(why.get()) : e;
        }
    }

    /** Whether it was as it should be after its slices were last written. */
    boolean kept(Entrance entrance) {
        return written.has(entrance.key(), Service.class);
    }

    /** An apply removes only Siaga's own port. After a restore or an edit by hand, two would have the same name. */
    private static boolean duplicate(KubernetesClientException e) {
        return Refusal.causes(e).anyMatch(cause -> "FieldValueDuplicate".equals(cause.getReason()));
    }

    private static Optional<String> otherPort(Service found, Entrance entrance) {
        return found.getSpec().getPorts().stream()
                .filter(port -> entrance.portName().equals(port.getName()))
                .map(ServicePort::getPort)
                .filter(number -> number != entrance.port())
                .findFirst()
                .map(number ->
                        "somebody else has set its port %s to %d, which clients may use: set it to %d in spec.ports"
                                .formatted(entrance.portName(), number, entrance.port()));
    }
}
