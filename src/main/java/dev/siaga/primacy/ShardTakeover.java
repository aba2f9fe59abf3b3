package dev.siaga.primacy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateRegistry;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.Shards;
import dev.siaga.fence.Permits;
import dev.siaga.operator.Announcer;
import dev.siaga.operator.Conditions;
import dev.siaga.operator.Lead;
import dev.siaga.operator.Refusals;
import dev.siaga.operator.SameObject;
import dev.siaga.operator.Scheduler;
import dev.siaga.operator.Shard;
import dev.siaga.operator.WorkQueue;
import dev.siaga.rules.failover.model.Permit;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.runtime.StartupEvent;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * Brings the estates into this shard that their namespaces assign to it, up to its limit. Only the leading replica does
 * that. It also starts those that had to wait for room.
 */
@Singleton
class ShardTakeover {
    static final String LIMIT_REACHED = "EstateLimitReached";

    private static final Logger LOG = Logger.getLogger(ShardTakeover.class);
    private static final Duration EVERY = Duration.ofSeconds(1);

    /** After the estates are listed. */
    private static final int LAST = 3000;

    private final KubernetesClient client;
    private final EstateRegistry estates;
    private final Shards shards;
    private final Lead lead;
    private final Refusals refusals;
    private final Announcer announcer;
    private final Permits permits;
    /** By uid. Only the thread of the takeover uses it. */
    private final Set<String> withoutPermit = new HashSet<>();

    private volatile Set<EstateKey> overLimit = Set.of();

    ShardTakeover(
            KubernetesClient client,
            EstateRegistry estates,
            Lead lead,
            Refusals refusals,
            Announcer announcer,
            MeterRegistry registry) {
        this.client = client;
        this.estates = estates;
        this.shards = estates.shards();
        this.lead = lead;
        this.permits = new Permits(client);
        this.refusals = refusals;
        this.announcer = announcer;
        Gauge.builder("siaga.shard.estates", () -> estates.all().size())
                .description("Estates that this replica runs")
                .tag("shard", shards.own().name())
                .register(registry);
        Gauge.builder("siaga.shard.estates.refused", () -> overLimit.size())
                .description("Estates that this shard doesn't take, because it has reached siaga.max-estates")
                .tag("shard", shards.own().name())
                .register(registry);
    }

    void start(@Observes @Priority(LAST) StartupEvent started, Scheduler scheduler) {
        scheduler.every("shard-finder", EVERY, WorkQueue.Priority.FAILOVER, shards::findOthers);
        scheduler.every("shard-takeover", EVERY, WorkQueue.Priority.FAILOVER, this::turn);
    }

    /** Why this shard doesn't run an estate, if its limit is the reason. */
    Optional<String> refusal(EstateKey key) {
        if (overLimit.contains(key)) {
            return Optional.of(limitMessage());
        }
        return shards.label(key.namespace())
                .or(() -> Optional.of(Shard.DEFAULT))
                .filter(wanted -> estates.isRefused(key) && !wanted.equals(shards.own()))
                .map(wanted ->
                        "the policy's annotation %s names the shard %s, but its namespace belongs to the shard '%s', which hasn't taken it: check that shard's Pods and its siaga.max-estates"
                                .formatted(Shard.KEY, shards.own(), wanted));
    }

    private String limitMessage() {
        return "the shard %s doesn't take this estate, because it has reached siaga.max-estates (%d): raise that setting, or name another shard in the label %s of the namespace"
                .formatted(shards.own(), shards.maxEstates(), Shard.KEY);
    }

    private void turn() {
        List<FailoverPolicy> policies = estates.policiesOfAllShards();
        policies.stream()
                .filter(policy -> !lead.held() || !isWanted(policy))
                .forEach(policy -> estates.incoming(policy, false));
        if (!lead.held()) {
            return;
        }
        long room = estates.room();
        withoutPermit.retainAll(
                policies.stream().map(policy -> policy.getMetadata().getUid()).collect(Collectors.toSet()));
        Set<EstateKey> refused = new HashSet<>();
        for (FailoverPolicy policy : oldestFirst(policies.stream().filter(this::isWanted))) {
            // One that has only lost its annotation still runs here, and the limit never stops an estate.
            if (shards.isIncoming(policy)
                    || room-- > 0
                    || estates.find(EstateKey.of(policy)).isPresent()
                    || hasPermit(policy)) {
                takeOver(policy);
            } else if (refused.add(EstateKey.of(policy)) && !overLimit.contains(EstateKey.of(policy))) {
                LOG.warnf("estate=%s %s", EstateKey.of(policy), limitMessage());
                announcer.warning(policy, LIMIT_REACHED, limitMessage());
            }
        }
        overLimit = refused;
    }

    /** A policy that was restored from a backup has no status, and its permit needs renewals all the same. */
    private boolean hasPermit(FailoverPolicy policy) {
        String uid = policy.getMetadata().getUid();
        boolean elsewhere = Shards.owner(policy)
                .filter(owner -> !owner.equals(shards.own()))
                .isPresent();
        if (elsewhere || withoutPermit.contains(uid)) {
            return false;
        }
        try {
            if (permits.stored(EstateKey.of(policy)) != null) {
                return true;
            }
            withoutPermit.add(uid);
        } catch (KubernetesClientException e) {
            LOG.debugf(e, "estate=%s its permit can't be read now", EstateKey.of(policy));
        }
        return false;
    }

    private boolean isWanted(FailoverPolicy policy) {
        return shards.isAssigned(policy)
                && (!shards.owns(policy) || estates.isRefused(EstateKey.of(policy)))
                && !estates.isSecond(policy);
    }

    private static List<FailoverPolicy> oldestFirst(Stream<FailoverPolicy> policies) {
        return policies.sorted(Comparator.comparing(
                                (FailoverPolicy policy) -> policy.getMetadata().getCreationTimestamp())
                        .thenComparing(policy -> policy.getMetadata().getNamespace()))
                .toList();
    }

    private void takeOver(FailoverPolicy policy) {
        estates.incoming(policy, true);
        EstateKey key = EstateKey.of(policy);
        if (Shards.owner(policy).isEmpty()
                || policy.isMarkedForDeletion()
                || estates.find(key).filter(ShardTakeover::isReady).isPresent()) {
            WorkQueue.SHARED.submitIfIdle(
                    WorkQueue.Priority.FAILOVER,
                    this,
                    key,
                    () -> refusals.guard(key.whose(), "its annotation " + Shard.KEY, () -> claim(policy)));
        }
    }

    /**
     * Whether this replica has seen the database and the quorum, and has renewed the permit if one runs. It must have
     * followed the estate for a while: without earlier WAL positions it would report a replication lag that isn't there.
     */
    private static boolean isReady(EstateState estate) {
        Duration permit = estate.estate().timing().permit();
        boolean needsRenewal = estate.permit() instanceof Permit.Primary held
                && !held.endedAt(estate.clock().now());
        return !estate.quorum().isNew()
                && estate.permitSight().known()
                && estate.members().polledWithin(permit)
                && estate.quorum().readWithin(permit).isPresent()
                && (!needsRenewal || estate.permitSight().renewedWithin(permit));
    }

    private void claim(FailoverPolicy policy) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.putObject("metadata")
                .putObject("annotations")
                .put(Shard.KEY, shards.own().name());
        if (new SameObject<>(client, policy).merge(patch)) {
            LOG.infof("estate=%s is now in the shard %s", EstateKey.of(policy), shards.own());
        }
    }

    /** Empty where nobody uses shards. */
    Optional<Condition> condition(Conditions conditions, EstateKey key) {
        Shard wanted = shards.label(key.namespace()).orElse(Shard.DEFAULT);
        if (wanted.isDefault() && shards.own().isDefault()) {
            return Optional.empty();
        }
        return Optional.of(
                wanted.equals(shards.own())
                        ? conditions.of(
                                "ShardAssigned", true, "Assigned", "the shard %s runs this estate".formatted(wanted))
                        : conditions.of(
                                "ShardAssigned",
                                false,
                                "WaitingForShard",
                                "the shard %s runs this estate until the shard '%s' takes it over: if this lasts, check that shard's name, its Pods and its siaga.max-estates"
                                        .formatted(shards.own(), wanted)));
    }
}
