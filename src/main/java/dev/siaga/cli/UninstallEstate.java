package dev.siaga.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.siaga.estate.EstateKey;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * One estate whose FailoverPolicies are to be deleted.
 *
 * @param copies of the cities that still have the policy
 */
record UninstallEstate(EstateKey key, List<UninstallEstate.Copy> copies) {
    private static final Set<String> MOVING =
            Set.of("Fencing", "AwaitingFence", "Promoting", "Switching", "Rejoining", "Recloning");

    record Copy(Site site, JsonNode policy) {
        Optional<String> status(String field) {
            return Optional.ofNullable(policy.at("/status/" + field).textValue());
        }

        boolean beingDeleted() {
            return policy.path("metadata").has("deletionTimestamp");
        }
    }

    /** A cluster's name is what the installation has noted, or what its operator writes into a permit. */
    static String city(Cluster cluster, String operators) {
        return StoredPlace.in(cluster, operators)
                .city()
                .or(() -> ObjectKind.POLICY.everywhere(cluster).stream()
                        .map(UninstallEstate::key)
                        .flatMap(key -> cluster.find(Lease.class, key.namespace(), key.permitName()).stream())
                        .flatMap(permit -> Stream.ofNullable(permit.getSpec().getHolderIdentity()))
                        .findFirst())
                .orElse(cluster.context());
    }

    static List<UninstallEstate> all(List<Site> sites) {
        Map<EstateKey, List<Copy>> byKey = new LinkedHashMap<>();
        sites.forEach(site -> ObjectKind.POLICY
                .everywhere(site.cluster())
                .forEach(policy -> byKey.computeIfAbsent(key(policy), _ -> new ArrayList<>())
                        .add(new Copy(site, policy))));
        return byKey.entrySet().stream()
                .map(estate -> new UninstallEstate(estate.getKey(), estate.getValue()))
                .toList();
    }

    private static EstateKey key(JsonNode policy) {
        return new EstateKey(policy.at("/metadata/namespace").asText(), ObjectKind.nameOf(policy));
    }

    /** @param named the cities of all contexts */
    void check(Set<String> named) {
        List<String> missing = copies.stream()
                .flatMap(copy -> copy.policy().at("/spec/cities").valueStream())
                .map(JsonNode::asText)
                .filter(city -> !named.contains(city))
                .distinct()
                .toList();
        if (!missing.isEmpty()) {
            throw new Problem(
                    "the estate %s also has %s, whose primary would stop without the quorum: name every city's context with --context, or with --city CITY=CONTEXT"
                            .formatted(key, String.join(" and ", missing)));
        }
        failover().ifPresent(why -> {
            throw new Problem(
                    "a failover or a switchover of the estate %s is under way, because %s: wait until kubectl siaga status shows one primary, and run uninstall again"
                            .formatted(key, why));
        });
    }

    /** Once the primary city's policy is deleted, the others see no primary, and promote nobody. That is an earlier run, and no failover. */
    private Optional<String> failover() {
        boolean managed = copies.stream().anyMatch(copy -> wasPrimary(copy) && !copy.beingDeleted());
        List<Copy> live = copies.stream().filter(copy -> !copy.beingDeleted()).toList();
        Optional<String> moving = live.stream()
                .flatMap(copy -> copy.status("phase").stream()
                        .filter(phase -> managed ? MOVING.contains(phase) : phase.equals("Promoting"))
                        .map(phase ->
                                "%s is in the phase %s".formatted(copy.site().city(), phase)))
                .findFirst();
        List<Optional<String>> holders =
                live.stream().map(copy -> copy.status("holder")).distinct().toList();
        return moving.or(() -> Optional.of("the cities don't all see the same primary")
                .filter(_ ->
                        managed && (holders.size() > 1 || holders.getFirst().isEmpty())));
    }

    /** Each deletion waits for an operator, so several estates go at a time. The cities of each go in their order. */
    static void deleteAll(List<UninstallEstate> estates, Waiting waiting, Consumer<Change> run) {
        Concurrently.forEach(estates, estate -> estate.deletions(waiting).forEach(run));
    }

    /** The primary city comes first: as long as it holds the role, no other city may be without its fence. */
    List<Change> deletions(Waiting waiting) {
        return copies.stream()
                .sorted(Comparator.comparing(copy -> !wasPrimary(copy)))
                .map(Copy::site)
                .map(site -> new Change(site, "delete the FailoverPolicy " + key, () -> {
                    Cluster cluster = site.cluster().in(key.namespace());
                    ObjectKind.POLICY.delete(cluster, key.policy());
                    waiting.until(
                            "the operator in %s to hand the database back".formatted(site.city()),
                            () -> ObjectKind.POLICY.find(cluster, key.policy()).map(UninstallEstate::why));
                }))
                .toList();
    }

    private boolean wasPrimary(Copy own) {
        return copies.stream()
                .max(Comparator.comparingLong(
                        copy -> copy.policy().at("/status/epoch").asLong()))
                .flatMap(newest -> newest.status("holder").or(() -> newest.status("lastHolder")))
                .filter(own.site().city()::equals)
                .isPresent();
    }

    private static String why(JsonNode policy) {
        return policy.at("/status/conditions")
                .valueStream()
                .filter(condition -> condition.path("type").asText().equals("Applied")
                        && condition.path("status").asText().equals("False"))
                .map(condition -> condition.path("message").asText())
                .findFirst()
                .orElse("the FailoverPolicy is still there. If no operator runs, see docs/operations.md#break-glass");
    }
}
