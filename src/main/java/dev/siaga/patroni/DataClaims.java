package dev.siaga.patroni;

import dev.siaga.adapter.patroni.Maker;
import dev.siaga.city.Membership;
import dev.siaga.estate.LocalCity;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Which PersistentVolumeClaims hold the data of some members, and whether Siaga may delete them. */
final class DataClaims {
    /** A member's Pod, and those of its claims that are to go. */
    record OfMember(Pod pod, List<PersistentVolumeClaim> claims) {
        String name() {
            return pod.getMetadata().getName();
        }
    }

    /** @param refusal why nothing at all is deleted, with the remedy */
    record Found(List<OfMember> members, Optional<String> refusal) {}

    private final KubernetesClient client;
    private final PatroniMembers members;

    DataClaims(KubernetesClient client, PatroniMembers members) {
        this.client = client;
        this.members = members;
    }

    /** Looks at all of these Pods before anything is deleted. What is younger than the instant belongs to new members. */
    Found of(LocalCity city, List<Pod> pods, Instant olderThan) {
        Optional<String> neverCloned = neverCloned(city);
        if (neverCloned.isPresent()) {
            return refused(neverCloned.get());
        }
        List<OfMember> old = new ArrayList<>();
        for (Pod pod : pods.stream().filter(pod -> !going(pod)).toList()) {
            String name = pod.getMetadata().getName();
            if (!Membership.noted(pod) && createdBefore(pod, olderThan)) {
                return refused(
                        "%s carries the label %s, and Patroni has noted nothing on it: take the label off if it is no member, else delete it and its PVCs"
                                .formatted(name, city.members()));
            }
            List<Volume> volumes = pod.getSpec().getVolumes().stream()
                    .filter(volume -> volume.getPersistentVolumeClaim() != null)
                    .toList();
            List<String> data = volumes.stream()
                    .filter(volume -> holdsData(volume, name, city.dataClaims()))
                    .map(volume -> volume.getPersistentVolumeClaim().getClaimName())
                    .toList();
            if (data.isEmpty() && !volumes.isEmpty()) {
                return refused(
                        "%s has none of the PVCs that the CityCluster's spec.patroni.dataClaims names, %s: name the volume claim templates that hold the database"
                                .formatted(name, city.dataClaims()));
            }
            List<PersistentVolumeClaim> claims = data.stream()
                    .map(claim -> client.persistentVolumeClaims()
                            .inNamespace(city.namespace())
                            .withName(claim)
                            .get())
                    .filter(claim -> claim != null && createdBefore(claim, olderThan))
                    .toList();
            if (data.isEmpty() ? createdBefore(pod, olderThan) : !claims.isEmpty()) {
                old.add(new OfMember(pod, claims));
            }
        }
        return new Found(old, Optional.empty());
    }

    /** These operators remove the section bootstrap from Patroni's files after the first start. Without it, Patroni waits for ever. */
    Optional<String> neverCloned(LocalCity city) {
        return members.maker(city)
                .filter(maker -> maker.moves() != Maker.Moves.BY_PATRONI)
                .map(maker ->
                        "the operator of %s doesn't clone a city whose PVCs are deleted: make this city's resource again, as a standby"
                                .formatted(maker.word()));
    }

    private static Found refused(String why) {
        return new Found(List.of(), Optional.of(why));
    }

    /** A StatefulSet names the volume after the template, and the claim after both the template and the Pod. */
    static boolean holdsData(Volume volume, String pod, List<String> templates) {
        return templates.contains(volume.getName())
                && volume.getPersistentVolumeClaim().getClaimName().equals(volume.getName() + "-" + pod);
    }

    static boolean going(HasMetadata object) {
        return object.getMetadata().getDeletionTimestamp() != null;
    }

    private static boolean createdBefore(HasMetadata object, Instant instant) {
        return Instant.parse(object.getMetadata().getCreationTimestamp()).isBefore(instant);
    }
}
