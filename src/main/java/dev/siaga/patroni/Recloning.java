package dev.siaga.patroni;

import dev.siaga.estate.EstateView;
import dev.siaga.estate.LocalCity;
import dev.siaga.operator.SameObject;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Has members cloned again on new volumes. Patroni refuses to reinitialize a standby leader, and it would empty a volume
 * that is to be retained. So their claims and Pods are deleted, and their StatefulSet makes them again.
 */
@Singleton
public class Recloning {
    private final KubernetesClient client;
    private final PatroniMembers members;
    private final PatroniAnnotations notes;
    private final DataClaims claims;

    public Recloning(KubernetesClient client, PatroniMembers members, PatroniAnnotations notes) {
        this.client = client;
        this.members = members;
        this.notes = notes;
        this.claims = new DataClaims(client, members);
    }

    /** Deletes the city's members that are older than the instant. Answers what is in the way, and nothing once only new ones are left. */
    public Optional<String> deleteOld(EstateView estate, Instant olderThan) {
        List<Pod> pods = members.pods(estate.local()).orElse(List.of());
        if (pods.isEmpty()) {
            return Optional.of("waiting for the members of " + estate.local().scope());
        }
        DataClaims.Found old = claims.of(estate.local(), pods, olderThan);
        old.members().forEach(this::delete);
        List<String> leaving = Stream.concat(
                        old.members().stream().map(DataClaims.OfMember::pod),
                        pods.stream().filter(DataClaims::going))
                .map(pod -> pod.getMetadata().getName())
                .toList();
        return old.refusal()
                .or(() -> Optional.of("waiting for " + leaving + " to end").filter(_ -> !leaving.isEmpty()));
    }

    /** Deletes one replica, which then clones its leader. Answers what is in the way. */
    public Optional<String> replace(EstateView estate, String member) {
        DataClaims.Found old = claims.of(
                estate.local(), members.pod(estate.local(), member).stream().toList(), Instant.MAX);
        old.members().forEach(this::delete);
        return old.refusal();
    }

    /** The claims first: once their deletion is asked for, nothing brings the data back, and the Pod is all that holds it. */
    private void delete(DataClaims.OfMember member) {
        Stream.<HasMetadata>concat(member.claims().stream(), Stream.of(member.pod()))
                .filter(object -> !DataClaims.going(object))
                .forEach(object -> new SameObject<>(client, object).delete());
    }

    /** Has the first member of a city without data clone the primary. Answers what is in the way. */
    public Optional<String> cloneFirst(LocalCity city) {
        Optional<String> refusal = claims.neverCloned(city);
        if (refusal.isEmpty()) {
            notes.forgetCluster(city);
        }
        return refusal;
    }
}
