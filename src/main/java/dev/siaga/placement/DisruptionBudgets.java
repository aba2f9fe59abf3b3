package dev.siaga.placement;

import dev.siaga.estate.EstateKey;
import dev.siaga.operator.Apply;
import dev.siaga.operator.Declined;
import dev.siaga.operator.SameObject;
import dev.siaga.operator.Watched;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetSpec;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetSpecBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The PodDisruptionBudgets of the own city. The Eviction API refuses everything while two budgets select one Pod, so Siaga's makes way for one that
 * somebody else has made. If two groups have the same Pods, the budget whose name comes first stays.
 */
@Singleton
class DisruptionBudgets {
    private final KubernetesClient client;
    private Watched<PodDisruptionBudget> watched;

    DisruptionBudgets(KubernetesClient client) {
        this.client = client;
    }

    /**
     * The budgets that hold for a group: Siaga's own, made if there is no other, or those of others. Empty while that
     * isn't known: they weren't listed yet, or the own one has gone since.
     */
    Optional<List<PodDisruptionBudget>> ensure(Group group, OwnerReference owner) {
        return in(group.estate()).flatMap(all -> ensure(group, owner, all));
    }

    private Optional<List<PodDisruptionBudget>> ensure(
            Group group, OwnerReference owner, List<PodDisruptionBudget> all) {
        Optional<PodDisruptionBudget> named = all.stream()
                .filter(budget -> budget.getMetadata().getName().equals(group.budgetName()))
                .findFirst();
        Optional<PodDisruptionBudget> own = named.filter(group.estate()::marks);
        List<PodDisruptionBudget> others = all.stream()
                .filter(budget -> own.filter(mine -> budget.equals(mine) || comesLater(budget, group))
                        .isEmpty())
                .filter(budget -> group.pods().stream()
                        .anyMatch(pod -> Labels.match(
                                budget.getSpec().getSelector(),
                                pod.getMetadata().getLabels())))
                .toList();
        if (!others.isEmpty()) {
            own.ifPresent(budget -> new SameObject<>(client, budget).delete());
            return Optional.of(others);
        }
        PodDisruptionBudgetSpec wanted = spec(group);
        if (own.isPresent() && same(own.get().getSpec(), wanted)) {
            return own.map(List::of);
        }
        boolean taken = named.isPresent() && own.isEmpty();
        if (!group.wantsBudget() || taken && group.pods().isEmpty()) {
            return Optional.of(own.stream().toList());
        }
        if (taken) {
            throw new Declined("somebody else's has this name, and selects none of these Pods: rename or delete it");
        }
        if (own.isEmpty()) {
            return Optional.of(
                    List.of(client.resource(budget(group, wanted, owner)).patch(Apply.AS_SIAGA)));
        }
        // An apply would keep what somebody has added, and a budget with both of its limits is refused.
        return new SameObject<>(client, own.get()).replaceSpec(wanted).map(List::of);
    }

    /** Deletes the own budgets of an estate that no group wants any longer. */
    void tidy(EstateKey estate, Set<String> wanted) {
        in(estate).stream()
                .flatMap(List::stream)
                .filter(budget -> estate.marks(budget)
                        && !wanted.contains(budget.getMetadata().getName()))
                .forEach(budget -> new SameObject<>(client, budget).delete());
    }

    private synchronized Optional<List<PodDisruptionBudget>> in(EstateKey estate) {
        if (watched == null) {
            watched = new Watched<>(client.policy().v1().podDisruptionBudget().inAnyNamespace());
        }
        return watched.in(estate.namespace());
    }

    /** Whether it is that of another group, which makes way for this one's. */
    private static boolean comesLater(PodDisruptionBudget budget, Group group) {
        return group.estate().marks(budget) && budget.getMetadata().getName().compareTo(group.budgetName()) > 0;
    }

    private static boolean same(PodDisruptionBudgetSpec live, PodDisruptionBudgetSpec wanted) {
        return Objects.equals(live.getMinAvailable(), wanted.getMinAvailable())
                && Objects.equals(live.getMaxUnavailable(), wanted.getMaxUnavailable())
                && Objects.equals(live.getUnhealthyPodEvictionPolicy(), wanted.getUnhealthyPodEvictionPolicy())
                && wanted.getSelector().equals(live.getSelector());
    }

    /** An instance of a service that doesn't work holds nothing, so a drain need not wait for it; a member may hold the data of the others. */
    private static PodDisruptionBudgetSpec spec(Group group) {
        PodDisruptionBudgetSpecBuilder spec = new PodDisruptionBudgetSpecBuilder()
                .withNewSelector()
                .withMatchLabels(group.selector())
                .endSelector();
        return group.minAvailable()
                .map(least -> spec.withMinAvailable(new IntOrString(least)))
                .orElseGet(
                        () -> spec.withMaxUnavailable(new IntOrString(1)).withUnhealthyPodEvictionPolicy("AlwaysAllow"))
                .build();
    }

    private static PodDisruptionBudget budget(Group group, PodDisruptionBudgetSpec spec, OwnerReference owner) {
        return new PodDisruptionBudgetBuilder()
                .withNewMetadata()
                .withName(group.budgetName())
                .withNamespace(group.estate().namespace())
                .withLabels(group.estate().labels())
                .withOwnerReferences(owner)
                .endMetadata()
                .withSpec(spec)
                .build();
    }
}
