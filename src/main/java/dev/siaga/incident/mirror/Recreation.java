package dev.siaga.incident.mirror;

import dev.siaga.api.v1alpha1.Incident;
import dev.siaga.incident.resource.Origin;
import dev.siaga.operator.Refusals;
import dev.siaga.quorum.MirrorDocuments.Body;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import jakarta.inject.Singleton;
import java.net.HttpURLConnection;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Makes an incident from the quorum's record, without its course: that the reconciler restores, who alone writes a status. */
@Singleton
class Recreation {
    private static final int LONGEST_NAME = 253;

    private final KubernetesClient client;
    private final Refusals refusals;

    Recreation(KubernetesClient client, Refusals refusals) {
        this.client = client;
        this.refusals = refusals;
    }

    /** Under the first of its {@link #names} that is free. To be called again it does nothing. Answers its name. */
    String make(String namespace, Origin origin, Body body) {
        return names(origin)
                .filter(name -> create(incident(namespace, name, origin, body)) || isThere(namespace, name, origin))
                .findFirst()
                .orElseThrow();
    }

    /**
     * Its own, then with its home before it, then with a number as well. Another incident may have one, and each time
     * that this one went on in another city it left a copy here.
     */
    static Stream<String> names(Origin origin) {
        return Stream.iterate(0, n -> n + 1).map(n -> switch (n) {
            case 0 -> origin.name();
            case 1 -> fitting(origin.home() + "-" + origin.name());
            default -> fitting(origin.home() + "-" + n + "-" + origin.name());
        });
    }

    private static String fitting(String name) {
        return name.substring(0, Math.min(name.length(), LONGEST_NAME)).replaceFirst("[-.]+$", "");
    }

    private static Incident incident(String namespace, String name, Origin origin, Body body) {
        Incident incident = new Incident();
        incident.getMetadata().setName(name);
        incident.getMetadata().setNamespace(namespace);
        origin.mark(incident, Optional.ofNullable(body.labels()).orElse(Map.of()));
        incident.setSpec(body.spec());
        return incident;
    }

    private boolean create(Incident incident) {
        try {
            client.resource(incident).create();
            refusals.taken(whose(incident), what(incident));
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_CONFLICT) {
                return false;
            }
            refusals.refused(whose(incident), what(incident), e);
            throw e;
        }
    }

    private static Refusals.Whose whose(Incident incident) {
        return Refusals.Whose.all(incident.getMetadata().getNamespace());
    }

    private static String what(Incident incident) {
        return "the Incident " + incident.getMetadata().getName();
    }

    private boolean isThere(String namespace, String name, Origin origin) {
        return Optional.ofNullable(client.resources(Incident.class)
                        .inNamespace(namespace)
                        .withName(name)
                        .get())
                .filter(existing -> Origin.uid(existing).equals(origin.uid()))
                .filter(existing -> !Origin.handedOver(existing))
                .isPresent();
    }
}
