package dev.siaga.engine;

import dev.siaga.api.v1alpha1.KeptCopy;
import dev.siaga.estate.EstateState;
import dev.siaga.operator.Refusal;
import dev.siaga.operator.SameObject;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Storage.Copy;
import dev.siaga.rules.words.Shortened;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceBuilder;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Keeps the data of a claim that is to be deleted or overwritten: in its volume if that is retained, and else in a VolumeSnapshot. */
public final class VolumeCopies {
    private static final Duration KEPT = Duration.ofDays(7);

    /** A storage driver begins a new VolumeSnapshot long before this. */
    private static final Duration UNANSWERED = Duration.ofMinutes(5);

    /** The upload of a large volume can take longer. But its city can't take over meanwhile, so a human must know. */
    private static final Duration UNFINISHED = Duration.ofHours(1);

    private static final String GROUP = "snapshot.storage.k8s.io";
    private static final String PLURAL = "volumesnapshots";
    private static final String LABEL = "siaga.dev/copy-of";

    private final KubernetesClient client;

    public VolumeCopies(KubernetesClient client) {
        this.client = client;
    }

    /** @param make whether a VolumeSnapshot may be created, and the copy be put into the status */
    public Copy of(EstateState estate, String member, PersistentVolumeClaim claim, boolean make) {
        String name = claim.getMetadata().getName();
        if (claim.getSpec().getVolumeName() == null || claim.isMarkedForDeletion()) {
            return Copy.ASSURED; // it has never had data, or its deletion can't be taken back
        }
        if (retained(claim)) {
            String volume = claim.getSpec().getVolumeName();
            if (make
                    && estate.keptCopies().stream()
                            .noneMatch(copy -> copy.name().equals(volume))) {
                note(estate, KeptCopy.VOLUME, volume, member, estate.clock().now(), Optional.empty());
            }
            return Copy.ASSURED;
        }
        Copy copy = snapshot(estate, member, claim, Long.toString(epoch(estate)), make);
        return copy instanceof Copy.Impossible(String why)
                ? new Copy.Impossible(
                        "the volume of %s isn't retained, and %s. To keep it, set its persistentVolumeReclaimPolicy to Retain"
                                .formatted(name, why))
                : copy;
    }

    /**
     * The only copy that outlives an act which overwrites the volume.
     *
     * @param occasion part of the snapshot's name, so that an earlier snapshot of the claim isn't taken for this one
     */
    public Copy snapshot(
            EstateState estate, String member, PersistentVolumeClaim claim, String occasion, boolean make) {
        try {
            return named(
                    estate,
                    member,
                    claim,
                    "siaga-%s-%s".formatted(occasion, claim.getMetadata().getUid()),
                    make);
        } catch (KubernetesClientException e) {
            return new Copy.Impossible(
                    e.getCode() == HttpURLConnection.HTTP_NOT_FOUND
                            ? "this cluster has no VolumeSnapshots"
                            : "its VolumeSnapshot is refused (%s)".formatted(Refusal.words(e)));
        }
    }

    private boolean retained(PersistentVolumeClaim claim) {
        return Optional.ofNullable(client.persistentVolumes()
                        .withName(claim.getSpec().getVolumeName())
                        .get())
                .map(PersistentVolume::getSpec)
                .filter(spec -> "Retain".equals(spec.getPersistentVolumeReclaimPolicy()))
                .isPresent();
    }

    private Copy named(EstateState estate, String member, PersistentVolumeClaim claim, String name, boolean make) {
        String claimName = claim.getMetadata().getName();
        String what = "a VolumeSnapshot of " + claimName;
        GenericKubernetesResource snapshot = snapshots(estate).withName(name).get();
        if (snapshot == null && !make) {
            return new Copy.Pending(what);
        }
        if (snapshot == null) {
            snapshot =
                    snapshots(estate).resource(wanted(estate, name, claimName)).create();
        }
        Instant created = Instant.parse(snapshot.getMetadata().getCreationTimestamp());
        note(estate, KeptCopy.SNAPSHOT, name, member, created, Optional.of(created.plus(KEPT)));
        if (snapshot.isMarkedForDeletion()
                || !claimName.equals(snapshot.get("spec", "source", "persistentVolumeClaimName"))) {
            return new Copy.Impossible("the VolumeSnapshot %s is being deleted, or is of another PVC".formatted(name));
        }
        if (ready(snapshot)) {
            return Copy.ASSURED;
        }
        // The controller tries again after each error, so only the time decides.
        String error = Optional.ofNullable(snapshot.<Object>get("status", "error", "message"))
                .map(text ->
                        " (the last attempt failed, and is repeated: %s)".formatted(Shortened.to(300, text.toString())))
                .orElse("");
        if (unanswered(estate, snapshot)) {
            return new Copy.Impossible("no controller or storage driver has begun its VolumeSnapshot" + error);
        }
        return older(estate, snapshot, UNFINISHED)
                ? new Copy.Impossible("its VolumeSnapshot %s was begun, but still isn't ready%s".formatted(name, error))
                : new Copy.Pending(what + error);
    }

    /** The controller writes a status also if the driver makes no snapshots. Only the driver gives the time. */
    private static boolean unanswered(EstateState estate, GenericKubernetesResource snapshot) {
        return snapshot.get("status", "creationTime") == null
                && !ready(snapshot)
                && older(estate, snapshot, UNANSWERED);
    }

    private static boolean ready(GenericKubernetesResource snapshot) {
        return Boolean.TRUE.equals(snapshot.get("status", "readyToUse"));
    }

    private static boolean older(EstateState estate, GenericKubernetesResource snapshot, Duration age) {
        return Instant.parse(snapshot.getMetadata().getCreationTimestamp())
                .plus(age)
                .isBefore(estate.clock().now());
    }

    private static GenericKubernetesResource wanted(EstateState estate, String name, String claim) {
        return new GenericKubernetesResourceBuilder()
                .withApiVersion(GROUP + "/v1")
                .withKind(KeptCopy.SNAPSHOT)
                .withNewMetadata()
                .withName(name)
                .addToLabels(LABEL, estate.key().policy())
                .endMetadata()
                .addToAdditionalProperties("spec", Map.of("source", Map.of("persistentVolumeClaimName", claim)))
                .build();
    }

    private static void note(
            EstateState estate, String kind, String name, String member, Instant created, Optional<Instant> expires) {
        estate.health()
                .storage()
                .kept(new KeptCopy(
                        kind,
                        name,
                        member,
                        created.truncatedTo(ChronoUnit.SECONDS).toString(),
                        expires.map(Instant::toString).orElse(null),
                        epoch(estate),
                        null,
                        null,
                        null));
    }

    private static long epoch(EstateState estate) {
        return estate.permit() instanceof Permit.Recloning begun ? begun.epoch() : estate.highestEpoch();
    }

    /** Deletes the snapshots that have expired, and forgets each copy that is gone. The guards remove their WAL themselves. */
    public void expire(EstateState estate) {
        for (KeptCopy copy : estate.keptCopies()) {
            boolean expired = copy.expiresAt() != null
                    && Instant.parse(copy.expiresAt()).isBefore(estate.clock().now());
            if (expired && copy.kind().equals(KeptCopy.SNAPSHOT)) {
                own(estate, copy.name()).ifPresent(snapshot -> new SameObject<>(client, snapshot, PLURAL).delete());
            }
            if (expired || !copy.kind().equals(KeptCopy.WAL) && !exists(estate, copy)) {
                estate.health().storage().removed(copy);
            }
        }
    }

    /**
     * Kubernetes keeps a deleted PVC until each of its VolumeSnapshots is ready, and its member can't start meanwhile. So
     * this deletes those that nobody makes. One that a driver has begun holds data, and stays.
     */
    public void releaseClaims(EstateState estate) {
        if (estate.estate().paused()) {
            return;
        }
        estate.keptCopies().stream()
                .filter(copy -> copy.kind().equals(KeptCopy.SNAPSHOT))
                .flatMap(copy -> own(estate, copy.name()).stream())
                .filter(snapshot -> !snapshot.isMarkedForDeletion()
                        && unanswered(estate, snapshot)
                        && ofDeletedClaim(estate, snapshot))
                .forEach(snapshot -> new SameObject<>(client, snapshot, PLURAL).deleteIfUnchanged());
    }

    /** The worst of them. */
    public static Copy all(List<Copy> copies) {
        return copies.stream()
                .filter(Copy.Impossible.class::isInstance)
                .findFirst()
                .or(() -> copies.stream().filter(Copy.Pending.class::isInstance).findFirst())
                .orElse(Copy.ASSURED);
    }

    /** A VolumeSnapshot that Siaga may delete. One whose label somebody has taken off stays. */
    private Optional<GenericKubernetesResource> own(EstateState estate, String name) {
        return Optional.ofNullable(snapshots(estate).withName(name).get())
                .filter(snapshot -> estate.key()
                        .policy()
                        .equals(snapshot.getMetadata().getLabels().get(LABEL)));
    }

    private boolean ofDeletedClaim(EstateState estate, GenericKubernetesResource snapshot) {
        return Optional.ofNullable(snapshot.<String>get("spec", "source", "persistentVolumeClaimName"))
                .map(name -> client.persistentVolumeClaims()
                        .inNamespace(estate.key().namespace())
                        .withName(name)
                        .get())
                .filter(PersistentVolumeClaim::isMarkedForDeletion)
                .isPresent();
    }

    private boolean exists(EstateState estate, KeptCopy copy) {
        if (!copy.kind().equals(KeptCopy.SNAPSHOT)) {
            return client.persistentVolumes().withName(copy.name()).get() != null;
        }
        // Without a driver, a deleted VolumeSnapshot keeps its finalizer for ever.
        return Optional.ofNullable(snapshots(estate).withName(copy.name()).get())
                .filter(snapshot -> !snapshot.isMarkedForDeletion())
                .isPresent();
    }

    private NonNamespaceOperation<
                    GenericKubernetesResource, GenericKubernetesResourceList, Resource<GenericKubernetesResource>>
            snapshots(EstateState estate) {
        return client.genericKubernetesResources(new ResourceDefinitionContext.Builder()
                        .withGroup(GROUP)
                        .withVersion("v1")
                        .withPlural(PLURAL)
                        .withNamespaced(true)
                        .build())
                .inNamespace(estate.key().namespace());
    }
}
