package dev.siaga.city;

import dev.siaga.adapter.cloudnativepg.ClusterState;
import dev.siaga.adapter.patroni.MemberRecord;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Which of the Pods that carry the scope's label are members of Patroni. Operators give that label to poolers and backups too. Patroni notes on a Pod what it runs
 * there before that may ever accept a write, so one without a note is a member that has hardly begun, or none.
 */
public final class Membership {
    /** Of Deployments and Jobs. */
    private static final Set<String> WITHOUT_DATA = Set.of("ReplicaSet", "Job");

    private Membership() {}

    /** Not so if Patroni has noted nothing on it, and it belongs to what never holds a database. */
    public static boolean possible(Pod pod) {
        return owners(pod).stream().map(OwnerReference::getKind).noneMatch(WITHOUT_DATA::contains) || noted(pod);
    }

    /** A label is anybody's to give; this is Patroni's own word, or the owner reference of a Cluster of CloudNativePG. */
    public static boolean noted(Pod pod) {
        return MemberRecord.written(pod.getMetadata().getAnnotations())
                || owners(pod).stream()
                        .anyMatch(owner -> owner.getKind().equals("Cluster")
                                && owner.getName()
                                        .equals(PodSelection.labels(pod).get(ClusterState.LABEL)));
    }

    private static List<OwnerReference> owners(Pod pod) {
        return Objects.requireNonNullElse(pod.getMetadata().getOwnerReferences(), List.of());
    }
}
