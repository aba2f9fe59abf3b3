package dev.siaga.patroni;

import dev.siaga.adapter.agent.AgentClient;
import dev.siaga.adapter.agent.GuardReport;
import dev.siaga.adapter.patroni.GuardSettings;
import dev.siaga.adapter.patroni.MemberRecord;
import dev.siaga.adapter.patroni.Retention;
import dev.siaga.engine.RewindCopies;
import dev.siaga.engine.VolumeCopies;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.LocalCity;
import dev.siaga.rules.failover.model.Discard;
import dev.siaga.rules.failover.model.Storage.Copy;
import dev.siaga.rules.failover.model.Storage.Inspection;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds out what a discard would destroy, and whether a copy outlives it. */
@Singleton
public class StorageInspector {
    private final PatroniMembers members;
    private final PatroniAnnotations notes;
    private final DataClaims claims;
    private final VolumeCopies volumes;

    public StorageInspector(KubernetesClient client, PatroniMembers members, PatroniAnnotations notes) {
        this.members = members;
        this.notes = notes;
        this.claims = new DataClaims(client, members);
        this.volumes = new VolumeCopies(client);
    }

    /** @param make whether the copies are to be made now */
    public Inspection inspect(EstateState estate, Discard discard, boolean make) {
        LocalCity city = estate.local();
        List<Pod> all = members.pods(city).orElse(List.of());
        List<Pod> named = all.stream()
                .filter(pod -> discard.members().contains(name(pod)))
                .toList();
        return switch (discard.kind()) {
            case REWIND -> Inspection.of(orSnapshots(estate, discard, named, guarded(city, named), make));
            case REWIND_WITHOUT_COPY ->
                Inspection.of(orSnapshots(estate, discard, named, RewindCopies.backedUp(estate, discard), make));
            case DELETE_CLAIMS -> {
                DataClaims.Found found = claims.of(city, all, discard.olderThan());
                yield new Inspection(
                        names(found),
                        spared(
                                city,
                                found.members().stream()
                                        .map(DataClaims.OfMember::pod)
                                        .toList()),
                        found.refusal(),
                        copy(estate, found, make));
            }
            case REINITIALIZE -> {
                // Patroni can empty a replica where Siaga can't delete its claims.
                DataClaims.Found found = claims.of(city, named, discard.olderThan());
                yield new Inspection(
                        names(found),
                        spared(city, named),
                        Optional.empty(),
                        found.refusal()
                                .<Copy>map(Copy.Impossible::new)
                                .orElseGet(() -> copy(estate, found, make && discard.needsCopy())));
            }
        };
    }

    /** A guard either makes a copy from which rows can be read, or waits. A Pod has the annotation only after the guards have really run in it. */
    private Copy guarded(LocalCity city, List<Pod> pods) {
        Optional<byte[]> config = notes.configuration(city);
        // The agent's patch names the script in the Pod itself.
        if (config.filter(known -> GuardSettings.configured(known) || AgentClient.haveAgents(pods))
                .isEmpty()) {
            return new Copy.Impossible(
                    "postgresql.bin_name.pg_rewind in Patroni's dynamic configuration isn't guard-rewind.sh. kubectl siaga doctor says how to install the guard scripts");
        }
        if (GuardSettings.deletesUnguarded(config.get())) {
            return new Copy.Impossible(
                    "Patroni may delete the data without running the guard scripts. Remove postgresql.remove_data_directory_on_diverged_timelines from its dynamic configuration");
        }
        List<String> unguarded = pods.stream()
                .filter(pod -> !GuardReport.keepsCopy(pod.getMetadata().getAnnotations()))
                .map(StorageInspector::name)
                .toList();
        return unguarded.isEmpty()
                ? Copy.ASSURED
                : new Copy.Impossible(
                        "the guard scripts of this version haven't run in %s. kubectl siaga doctor says how to install them"
                                .formatted(String.join(", ", unguarded)));
    }

    private Copy orSnapshots(EstateState estate, Discard discard, List<Pod> pods, Copy byGuard, boolean make) {
        return RewindCopies.orSnapshots(byGuard, () -> {
            DataClaims.Found found = claims.of(estate.local(), pods, Instant.MAX);
            if (found.members().size() < discard.members().size()
                    || found.members().stream()
                            .anyMatch(member -> member.claims().isEmpty())) {
                return byGuard;
            }
            return VolumeCopies.all(found.members().stream()
                    .flatMap(member -> member.claims().stream()
                            .map(claim -> volumes.snapshot(estate, member.name(), claim, discard.id(), make)))
                    .toList());
        });
    }

    private List<String> spared(LocalCity city, List<Pod> pods) {
        boolean delayed = notes.configuration(city)
                .flatMap(config -> Retention.of(config, Optional.empty(), ""))
                .filter(Retention::delayed)
                .isPresent();
        return pods.stream()
                .filter(pod ->
                        delayed || !MemberRecord.promotable(pod.getMetadata().getAnnotations()))
                .map(StorageInspector::name)
                .toList();
    }

    /** The worst of all claims. */
    private Copy copy(EstateState estate, DataClaims.Found found, boolean make) {
        List<Copy> all = found.members().stream()
                .flatMap(member -> member.claims().isEmpty()
                        ? Stream.<Copy>of(
                                new Copy.Impossible(member.name() + " has its data on no PersistentVolumeClaim"))
                        : member.claims().stream().map(claim -> volumes.of(estate, member.name(), claim, make)))
                .toList();
        return VolumeCopies.all(all);
    }

    public void expire(EstateState estate) {
        volumes.expire(estate);
    }

    private static List<String> names(DataClaims.Found found) {
        return found.members().stream()
                .flatMap(member -> member.claims().stream())
                .map(claim -> claim.getMetadata().getName())
                .toList();
    }

    private static String name(Pod pod) {
        return pod.getMetadata().getName();
    }
}
