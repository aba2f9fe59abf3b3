package dev.siaga.lab.estate;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.api.v1alpha1.FailoverPolicySpec;
import dev.siaga.api.v1alpha1.FailoverPolicyStatus;
import dev.siaga.lab.City;
import dev.siaga.lab.Lab;
import dev.siaga.quorum.QuorumDocuments;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.SyncStandbySet;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** What Siaga is told and what it reports: the estate's FailoverPolicy in each city. */
public final class Policies {
    /** The lease that users have by default, which a busy machine can keep, as the value of {@code spec.lease}. */
    public static final String LEASE_OF_USERS = """
            {"duration": "15s", "renewEvery": "3s", "margin": "2s"}""";

    /** The change that takes a request for a planned move out of the policy. */
    public static final String NO_MOVE = "{\"spec\": {\"switchover\": null}}";

    private static final String NAME = "orders";

    private final Lab lab;

    /** Looks at the policies of a lab. */
    public Policies(Lab lab) {
        this.lab = lab;
    }

    /** The policy's status in one city; empty while that city's API doesn't answer or nothing was reported. */
    public Optional<FailoverPolicyStatus> status(City city) {
        if (!lab.city(city.name()).hasPower()) {
            return Optional.empty(); // nobody would refuse the connection: the question would hang
        }
        try {
            return Optional.ofNullable(policy(city).get()).map(FailoverPolicy::getStatus);
        } catch (KubernetesClientException unreachable) {
            return Optional.empty();
        }
    }

    /** The condition of this type in that status. */
    public Optional<Condition> condition(City city, String type) {
        return status(city).stream()
                .flatMap(status -> status.conditions().stream())
                .filter(condition -> condition.getType().equals(type))
                .findFirst();
    }

    /** Changes the policy alike in every city with power, as GitOps does. Fails when a city's API server refuses it. */
    public void change(String mergePatch) {
        lab.powered().forEach(city -> change(city, mergePatch));
    }

    /** Changes the policy in one city, the others being yet to follow. */
    public void change(City city, String mergePatch) {
        policy(city).patch(PatchContext.of(PatchType.JSON_MERGE), mergePatch);
    }

    /** The change that asks for a planned move. Siaga carries out each {@code id} only once. */
    public static String move(City to, String id) {
        return """
                {"spec": {"switchover": {"to": "%s", "id": "%s"}}}""".formatted(to, id);
    }

    /** Asks for a planned move in every city with power. */
    void askToMove(City to, String id) {
        change(move(to, id));
    }

    void askToMoveWithSlotLoss(City to, String id) {
        change("""
                {"spec": {"switchover": {"to": "%s", "id": "%s", "acceptSlotLoss": true}}}""".formatted(to, id));
    }

    void withdrawMove() {
        change(NO_MOVE);
    }

    /** What each city's policy asks for. */
    Map<City, FailoverPolicySpec> specs() {
        return lab.everyCity().stream()
                .collect(Collectors.toMap(
                        Function.identity(), city -> policy(city).get().getSpec()));
    }

    /** Each city's policy asks for this again, and for nothing else. */
    void restore(Map<City, FailoverPolicySpec> specs) {
        specs.forEach((city, spec) -> Specs.replace(policy(city), spec));
    }

    /** Each city's policy asks for this, and for nothing else. */
    void replace(Object spec) {
        lab.everyCity().forEach(city -> Specs.replace(policy(city), spec));
    }

    private Resource<FailoverPolicy> policy(City city) {
        return lab.city(city.name())
                .client()
                .resources(FailoverPolicy.class)
                .inNamespace(Estate.NAMESPACE)
                .withName(NAME);
    }

    /**
     * Whether a failover counts on what other cities have of each commit, and on every one of them, by the quorum's record of the epoch; or on none.
     *
     * @param wanted which of the two
     */
    boolean commitsWait(boolean wanted) {
        return lab.powered().stream()
                .findFirst()
                .map(city -> record(city).map(EpochRecord::syncStandbys).orElse(SyncStandbySet.NONE))
                .filter(now -> now.waits() == wanted)
                .filter(now -> now.members().values().stream()
                                .filter(members -> !members.isEmpty())
                                .count()
                        == (wanted ? lab.everyCity().size() : 0))
                .isPresent();
    }

    /** The last epoch, as a city's member of the quorum has it. */
    Optional<EpochRecord> record(City asked) {
        var text = lab.quorum().etcdctl(asked.name(), "get", "--print-value-only", "/siaga/orders/orders/epoch");
        try {
            return text.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new ObjectMapper()
                            .readValue(text, QuorumDocuments.EpochDocument.class)
                            .parse());
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The holder as a city sees it. */
    public Optional<String> holder(City city) {
        return status(city).map(FailoverPolicyStatus::holder);
    }

    /** The highest epoch that any city reports. */
    public long epoch() {
        return lab.everyCity().stream()
                .flatMap(city -> status(city).stream())
                .map(FailoverPolicyStatus::epoch)
                .filter(epoch -> epoch != null)
                .mapToLong(Long::longValue)
                .max()
                .orElse(0);
    }

    /** Whether every city with power reports this holder. */
    public boolean isSettled(City holder) {
        return lab.powered().stream()
                .allMatch(city -> holder(city).filter(holder.name()::equals).isPresent());
    }

    /** What each city decided last and why, for a human. */
    public String summary() {
        Map<String, String> lines = new TreeMap<>();
        lab.everyCity()
                .forEach(city -> lines.put(
                        city.name(),
                        status(city)
                                .map(status ->
                                        "%s, epoch %s, %s".formatted(status.phase(), status.epoch(), reason(status)))
                                .orElse("no answer")));
        return lines.entrySet().stream()
                .map(line -> line.getKey() + ": " + line.getValue())
                .collect(Collectors.joining("; "));
    }

    private static String reason(FailoverPolicyStatus status) {
        return Optional.ofNullable(status.lastDecision())
                .map(decision -> decision.action() + " (" + decision.reason() + ")")
                .orElse("no decision");
    }

    List<City> cities() {
        return lab.everyCity();
    }
}
