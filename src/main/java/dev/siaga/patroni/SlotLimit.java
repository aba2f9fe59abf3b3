package dev.siaga.patroni;

import dev.siaga.estate.LocalCity;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/** How much WAL a replication slot may hold, where nobody has said so: a fifth of the smallest volume that the WAL may be on. */
record SlotLimit(KubernetesClient client, PatroniMembers members) {
    private static final Logger LOG = Logger.getLogger(SlotLimit.class);
    private static final int SHARE = 5;

    /** For members without a PersistentVolumeClaim, whose disk has no known size. */
    private static final long WITHOUT_CLAIMS = 4L << 30;

    /** In bytes. Empty while it can't be read, because a guess would stay in the configuration. */
    Optional<Long> of(LocalCity city) {
        List<Pod> pods = members.pods(city).orElse(List.of());
        List<String> claims = pods.stream().flatMap(pod -> claims(city, pod)).toList();
        if (claims.isEmpty()) {
            return Optional.of(WITHOUT_CLAIMS).filter(_ -> !pods.isEmpty());
        }
        try {
            return claims.stream()
                    .flatMap(name -> Stream.ofNullable(client.persistentVolumeClaims()
                            .inNamespace(city.namespace())
                            .withName(name)
                            .get()))
                    .map(claim -> size(claim) / SHARE)
                    .min(Comparator.naturalOrder());
        } catch (KubernetesClientException e) {
            LOG.warnf(
                    "namespace=%s max_slot_wal_keep_size isn't set, because the PVCs can't be read: %s",
                    city.namespace(), e.getMessage());
            return Optional.empty();
        }
    }

    /** Operators that use no claim templates give their claims other names. Then each one counts. */
    private static Stream<String> claims(LocalCity city, Pod pod) {
        List<Volume> all = pod.getSpec().getVolumes().stream()
                .filter(volume -> volume.getPersistentVolumeClaim() != null)
                .toList();
        List<Volume> data = all.stream()
                .filter(volume -> DataClaims.holdsData(volume, pod.getMetadata().getName(), city.dataClaims()))
                .toList();
        return (data.isEmpty() ? all : data)
                .stream().map(volume -> volume.getPersistentVolumeClaim().getClaimName());
    }

    private static long size(PersistentVolumeClaim claim) {
        Quantity size = Optional.ofNullable(claim.getStatus())
                .map(PersistentVolumeClaimStatus::getCapacity)
                .map(capacity -> capacity.get("storage"))
                .orElseGet(() -> claim.getSpec().getResources().getRequests().get("storage"));
        return size.getNumericalAmount().longValue();
    }
}
